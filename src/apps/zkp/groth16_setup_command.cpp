// zkp groth16 setup. Arguments are in the order of snarkjs.
#include <fmt/format.h>

#include "apps/zkp/commands.h"
#include "apps/zkp/files.h"
#include "prover/formats/ptau.h"
#include "prover/formats/r1cs.h"
#include "prover/systems/groth16/ceremony/new_key.h"
#include "prover/systems/groth16/setup.h"

namespace zkp::apps {
namespace {

namespace groth16 = prover::groth16;
namespace formats = prover::formats;

struct SetupArguments {
  std::string r1cs = "circuit.r1cs", ptau = "powersoftau.ptau", zkey;
};

// Whether the last of two arguments is a development key to write, and not the powers of tau. What
// is named like powers is never written, even if it is missing or something else.
bool names_new_key(const std::string& path) {
  const Kind named = kind_by_name(path);
  if (named == Kind::ptau || path == "-") return false;
  if (named == Kind::zkey || path == "/dev/stdout") return true;
  std::error_code missing;
  if (std::filesystem::is_fifo(path, missing)) return false;
  const auto found = files::kind_of_file(path);
  return !found.ok() || *found == Kind::zkey || *found == Kind::empty || *found == Kind::unknown;
}

base::Result<groth16::ProvingKey> key_from_ceremony(const prover::circuit::ConstraintSystem& system,
                                                    const std::string& ptau_path,
                                                    const prover::Job& options) {
  ZKP_TRY(const auto ptau, UserFile::open(ptau_path, Kind::ptau));
  ZKP_TRY(const std::uint32_t domain_log, groth16::domain_log_of(system));
  ZKP_TRY_FILE(const auto powers, ptau_path, formats::read_ptau(ptau.bytes(), domain_log));
  ZKP_TRY(auto key, groth16::setup_from_ptau(system, powers, options));
  ZKP_TRY_FILE(key.contributions, ptau_path, groth16::initial_contributions(key, ptau.bytes()));
  return key;
}

base::Status setup(const SetupArguments& arguments, const Environment& environment) {
  const bool ceremony = !arguments.zkey.empty() || !names_new_key(arguments.ptau);
  std::string zkey = ceremony ? arguments.zkey : arguments.ptau;
  if (zkey.empty()) zkey = "circuit_0000.zkey";
  ZKP_TRY(auto out, OutputFiles::open({{zkey, Kind::zkey}}, {arguments.r1cs}, environment.stop));
  ZKP_TRY(const auto r1cs, UserFile::open(arguments.r1cs, Kind::r1cs));
  ZKP_TRY_FILE(const auto system, arguments.r1cs, formats::read_r1cs(r1cs.bytes()));
  ProgressLine progress("setup");
  const prover::Job options{.kernels = environment.kernels,
                            .random = environment.random,
                            .stop = environment.stop,
                            .progress = progress.listener()};
  ZKP_TRY(const auto key, ceremony ? key_from_ceremony(system, arguments.ptau, options)
                                   : groth16::setup(system, options));
  ZKP_CHECK(out.save({groth16::write_zkey(key)}));
  progress.end();
  fmt::print(out.messages(), "{}: {} constraints, {} wires, {} public signals\n", zkey,
             system.constraint_count(), system.wire_count, system.public_count());
  if (ceremony) {
    fmt::print(
        stderr,
        "zkp: this key has no contributions yet, so anyone can forge proofs with it. Add one "
        "with `zkp zkey contribute` before you use it\n");
  } else {
    fmt::print(
        stderr,
        "zkp: this is a development key: whoever made it could forge proofs. For production, "
        "pass the .ptau file of a ceremony\n");
  }
  return {};
}

}  // namespace

void add_groth16_setup_command(CLI::App& groth16, Chosen& chosen) {
  add_command<SetupArguments>(
      groth16, chosen, "setup",
      "Make the first proving key of a ceremony, as snarkjs does.\n"
      "`zkp groth16 setup CIRCUIT.r1cs KEY.zkey` makes a development key.",
      [](CLI::App& command, SetupArguments& arguments) {
        add_file_argument(command, "r1cs", arguments.r1cs, "Constraint system (.r1cs)");
        add_file_argument(command, "ptau", arguments.ptau, "Powers of tau, prepared (.ptau)");
        add_file_argument(command, "zkey", arguments.zkey,
                          "Key to write (default: circuit_0000.zkey)");
      },
      setup);
}

}  // namespace zkp::apps
