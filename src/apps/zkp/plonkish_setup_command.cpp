#include "apps/zkp/plonkish_setup_command.h"

#include <bit>

#include <fmt/format.h>

#include "apps/zkp/files.h"
#include "apps/zkp/key_warnings.h"
#include "apps/zkp/r1cs_file.h"
#include "apps/zkp/streamed_output.h"
#include "cli/output/voice.h"
#include "prover/formats/ptau_layout.h"
#include "prover/formats/r1cs.h"
#include "prover/systems/plonkish/fixed_values.h"

namespace zkp::apps {
namespace {

struct PlonkishSetupArguments {
  std::string r1cs = "circuit.r1cs", ptau = "powersoftau.ptau", zkey = "circuit.zkey";
};

Entries snarkjs_report(const prover::plonkish::System& system, const prover::plonkish::NewKey& made,
                       const prover::circuit::ConstraintSystem& constraints) {
  if (system.name() == "plonk") {
    return {"Reading r1cs", fmt::format("Plonk constraints: {}", made.gate_count),
            "Setup Finished"};
  }
  const std::size_t additions =
      made.gate_count - constraints.constraint_count() - constraints.public_count();
  return {"FFLONK SETUP STARTED",
          "----------------------------",
          "  FFLONK SETUP SETTINGS",
          "  Curve:         bn128",
          fmt::format("  Circuit power: {}", std::countr_zero(made.row_count)),
          fmt::format("  Domain size:   {}", made.row_count),
          fmt::format("  Vars:          {}", constraints.wire_count + additions),
          fmt::format("  Public vars:   {}", constraints.public_count()),
          fmt::format("  Constraints:   {}", made.gate_count),
          fmt::format("  Additions:     {}", additions),
          "----------------------------",
          "FFLONK SETUP FINISHED"};
}

// Scripts look for these lines to choose a larger file.
void say_if_powers_are_too_few(const prover::plonkish::System& system,
                               const prover::circuit::ConstraintSystem& constraints,
                               base::ByteView ptau, std::FILE* stream) {
  const auto powers = prover::formats::PtauLayout::parse_powers(ptau);
  if (snarkjs_voice() == nullptr || !powers.ok()) return;
  const auto circuit = prover::plonkish::FixedValues::of(constraints, system.dialect());
  const std::size_t count = powers->tau_g1.size() / sizeof(prover::curve::G1Affine);
  if (!circuit.ok() || system.dialect().power_count(circuit->table.size()) <= count) return;
  if (system.name() != "plonk") {
    say_as_snarkjs(stream, {"FFLONK SETUP STARTED"});
    return say_as_snarkjs(
        stream,
        {"Error: Powers of Tau is not big enough for this circuit size. Section 2 too small."},
        EntryLevel::error);
  }
  const std::size_t gates = circuit->gates.rows.size();
  say_as_snarkjs(stream, {"Reading r1cs", fmt::format("Plonk constraints: {}", gates)});
  say_as_snarkjs(stream,
                 {fmt::format("circuit too big for this power of tau ceremony. {} > 2**{}", gates,
                              powers->power)},
                 EntryLevel::error);
}

base::Status set_up_plonkish(const prover::plonkish::System& system,
                             const PlonkishSetupArguments& arguments,
                             const Environment& environment) {
  ZKP_TRY(auto out, OutputFiles::open({{arguments.zkey, Kind::zkey}},
                                      {arguments.r1cs, arguments.ptau}, environment.stop));
  ZKP_TRY(auto r1cs, open_r1cs(arguments.r1cs));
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
    say_if_powers_are_too_few(system, constraints, ptau.bytes(), out.messages());
    return about_inputs(
        {{base::Subject::r1cs, arguments.r1cs}, {base::Subject::ptau, arguments.ptau}},
        key.error());
  }));
  progress.end();
  warn_of(arguments.zkey,
          flaws_of(arguments.zkey,
                   {.verification_key_json = made.verification_key_json, .ptau = ptau.bytes()}));
  say_as_zkp(out.messages(),
             {fmt::format("{}: {} gates in {} rows, {} public signals", arguments.zkey,
                          made.gate_count, made.row_count, constraints.public_count())});
  say_as_snarkjs(out.messages(), snarkjs_report(system, made, constraints));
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
