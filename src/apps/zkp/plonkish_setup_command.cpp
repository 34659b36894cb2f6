#include "apps/zkp/plonkish_setup_command.h"

#include <fmt/format.h>

#include "apps/zkp/files.h"
#include "prover/formats/r1cs.h"

namespace zkp::apps {
namespace {

struct PlonkishSetupArguments {
  std::string r1cs = "circuit.r1cs", ptau = "powersoftau.ptau", zkey = "circuit.zkey";
};

base::Status set_up_plonkish(const prover::plonkish::System& system,
                             const PlonkishSetupArguments& arguments,
                             const Environment& environment) {
  ZKP_TRY(auto out, OutputFiles::open({{arguments.zkey, Kind::zkey}},
                                      {arguments.r1cs, arguments.ptau}, environment.stop));
  ZKP_TRY(auto r1cs, UserFile::open(arguments.r1cs, Kind::r1cs));
  ZKP_TRY_FILE(const auto constraints, arguments.r1cs, prover::formats::read_r1cs(r1cs.bytes()));
  r1cs.close();
  ZKP_TRY(const auto ptau, UserFile::open(arguments.ptau, Kind::ptau));
  ProgressLine progress("setup");
  const prover::Job job{.kernels = environment.kernels,
                        .random = environment.random,
                        .stop = environment.stop,
                        .progress = progress.listener()};
  prover::plonkish::NewKey made{};
  ZKP_CHECK(out.save_pieces([&](std::size_t /*index*/, const base::Append& append) -> base::Status {
    auto key = system.setup(constraints, ptau.bytes(), job, append);
    if (key.ok()) {
      made = *std::move(key);
      return {};
    }
    if (key.error().message.starts_with("r1cs: ")) return about_file(arguments.r1cs, key.error());
    if (key.error().message.starts_with("ptau: ")) return about_file(arguments.ptau, key.error());
    return key.error();
  }));
  progress.end();
  fmt::print(out.messages(), "{}: {} gates in {} rows, {} public signals\n", arguments.zkey,
             made.gate_count, made.row_count, constraints.public_count());
  if (!made.forgeable.empty()) fmt::print(stderr, "zkp: {}: {}\n", arguments.zkey, made.forgeable);
  return {};
}

}  // namespace

void add_plonkish_setup_command(CLI::App& group, Chosen& chosen,
                                const prover::plonkish::System& system) {
  add_command<PlonkishSetupArguments>(
      group, chosen, "setup", "Make a proving key from powers of tau, as snarkjs does",
      [](CLI::App& command, PlonkishSetupArguments& arguments) {
        add_file_argument(command, "r1cs", arguments.r1cs, "Constraint system (.r1cs)");
        add_file_argument(command, "ptau", arguments.ptau, "Powers of tau (.ptau)");
        add_file_argument(command, "zkey", arguments.zkey, "Key to write (.zkey)");
      },
      [&system](const PlonkishSetupArguments& arguments, const Environment& environment) {
        return set_up_plonkish(system, arguments, environment);
      });
}

}  // namespace zkp::apps
