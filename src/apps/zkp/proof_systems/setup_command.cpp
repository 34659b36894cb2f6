// The command `setup` of each proof system. Its arguments are in snarkjs' order.
#include <algorithm>
#include <bit>

#include "apps/zkp/project/circuit_names.h"
#include "apps/zkp/shared/ceremony.h"
#include "apps/zkp/shared/circuit_check.h"
#include "apps/zkp/shared/circuit_size.h"
#include "apps/zkp/shared/commands.h"
#include "apps/zkp/shared/curve_tools.h"
#include "apps/zkp/shared/key_warnings.h"
#include "base/os/resources.h"
#include "prover/engine/systems.h"

namespace zkp::apps {
namespace {

struct SetupArguments {
  std::string system, r1cs = "circuit.r1cs", ptau = "powersoftau.ptau", zkey;
  std::uint64_t memory_mb = 0;
  bool has_ceremony = false, allow_insecure_setup = false;

  [[nodiscard]] std::uint64_t memory_bytes() const {
    if (memory_mb != 0) return memory_mb << 20;
    return std::clamp(base::usable_resources().memory_bytes / 2, tools::kMinSetupMemoryBytes,
                      tools::kUsualSetupMemoryBytes);
  }
  [[nodiscard]] const tools::KeySetup& setup(const tools::CurveTools& tools) const {
    return tools.key_setup(prover::engine::system_named(tools.curve(), system));
  }
};

// Returns whether the last of two arguments is a development key to write, and not the powers of
// tau. A path that is named like a .ptau is never written, even if it is missing or another file.
bool is_path_of_new_key(const std::string& path) {
  const Kind named = cli::kind_by_name(path);
  if (named == Kind::ptau || path == "-") return false;
  if (named == Kind::zkey || path == "/dev/stdout") return true;
  std::error_code missing;
  if (std::filesystem::is_fifo(path, missing)) return false;
  const auto found = files::kind_of_file(path);
  return !found.ok() || *found == Kind::zkey || *found == Kind::empty || *found == Kind::unknown;
}

std::string sizes_text(const std::string& zkey, const prover::circom::R1csHeader& r1cs) {
  return fmt::format("{}: {} constraints, {} wires, {} public signals", zkey, r1cs.constraint_count,
                     r1cs.wire_count, r1cs.public_count());
}

base::Status set_up_for_development(const SetupArguments& arguments, const std::string& zkey,
                                    const cli::Environment& environment) {
  ZKP_TRY(auto out,
          cli::OutputFiles::open({{zkey, Kind::zkey}}, {arguments.r1cs}, environment.stop));
  ZKP_TRY(const auto r1cs, R1csFile::open(arguments.r1cs));
  cli::ProgressLine progress("setup");
  const tools::KeyCeremony& phase_2 = *arguments.setup(r1cs.tools).ceremony();
  ZKP_TRY(const auto key, about_inputs({{base::Subject::r1cs, arguments.r1cs}},
                                       phase_2.make_development_key(
                                           r1cs.bytes(), watched_job(environment, progress))));
  ZKP_CHECK(out.save({key}));
  progress.end();
  warn_of_circuit(arguments.r1cs, r1cs, environment);
  cli::say(out.messages(), {sizes_text(zkey, r1cs.header)});
  if (!cli::has_report()) cli::say_as_zkp(stderr, advice_on_size(r1cs));
  cli::say_warning(
      "zkp: ",
      "this is a development key: whoever made it could forge proofs. For production, pass "
      "the .ptau file of a ceremony",
      base::Reason::unsafe_key);
  return {};
}

// Prints the messages that scripts look for in snarkjs' log in order to choose another .ptau.
void say_why_powers_do_not_suit(const tools::KeySetup& setup, const R1csFile& r1cs,
                                base::ByteView ptau, std::FILE* stream) {
  if (cli::snarkjs_voice() == nullptr) return;
  const auto powers = r1cs.tools.powers_of_tau().read_header(ptau, /*needs_bases=*/false);
  const auto demand = setup.demand_of(r1cs.bytes());
  if (!powers.ok() || !demand.ok()) return;
  const auto refuse = [&](const std::string& line) {
    cli::say_as_snarkjs(stream, {line}, cli::EntryLevel::error);
  };
  const std::string_view system = setup.proof_system().name();
  if (demand->min_power <= powers->power) {
    if (system == "groth16" && !powers->has_bases) refuse("Powers of tau is not prepared.");
  } else if (system == "fflonk") {
    cli::say_as_snarkjs(stream, {"FFLONK SETUP STARTED"});
    refuse("Error: Powers of Tau is not big enough for this circuit size. Section 2 too small.");
  } else {
    if (system == "plonk") {
      cli::say_as_snarkjs(
          stream, {"Reading r1cs", fmt::format("Plonk constraints: {}", demand->gate_count)});
    }
    refuse(fmt::format("circuit too big for this power of tau ceremony. {}{} > 2**{}",
                       demand->gate_count, system == "groth16" ? "*2" : "", powers->power));
  }
}

cli::Entries universal_setup_entries(const std::string& system, const tools::SetupResult& result,
                                     const R1csFile& r1cs) {
  if (system != "fflonk") {
    return {"Reading r1cs", fmt::format("Plonk constraints: {}", result.gate_count),
            "Setup Finished"};
  }
  const prover::circom::R1csHeader& header = r1cs.header;
  const std::size_t additions = result.gate_count - header.constraint_count - header.public_count();
  return {"FFLONK SETUP STARTED",
          "----------------------------",
          "  FFLONK SETUP SETTINGS",
          fmt::format("  Curve:         {}", r1cs.tools.curve().name()),
          fmt::format("  Circuit power: {}", std::countr_zero(result.row_count)),
          fmt::format("  Domain size:   {}", result.row_count),
          fmt::format("  Vars:          {}", header.wire_count + additions),
          fmt::format("  Public vars:   {}", header.public_count()),
          fmt::format("  Constraints:   {}", result.gate_count),
          fmt::format("  Additions:     {}", additions),
          "----------------------------",
          "FFLONK SETUP FINISHED"};
}

// A key shows that its powers have no contribution, so verifiers refuse it. But it can hide their
// other flaws, and then this is the last command that knows of them.
base::Status refuse_hidden_flaws(base::ByteView ptau, std::string_view system) {
  namespace systems = prover::systems;
  auto flaws = prover::engine::find_flaws(tools::for_verdict({.system = system, .ptau = ptau}));
  if (!flaws.ok()) return {};  // The setup says what is wrong with the file.
  std::erase_if(*flaws,
                [](const auto& flaw) { return flaw.kind == systems::Flaw::Kind::no_phase_1; });
  return about(base::Subject::ptau, check_safe_for(systems::KeyUse::verdict, *flaws));
}

base::Status set_up(SetupArguments arguments, const cli::Environment& environment) {
  const std::string given = arguments.r1cs;
  ZKP_CHECK(resolve_name(arguments.r1cs, &project::BuiltFiles::r1cs, environment));
  if (arguments.has_ceremony && arguments.zkey.empty() && is_path_of_new_key(arguments.ptau)) {
    return set_up_for_development(arguments, arguments.ptau, environment);
  }
  const std::string zkey = arguments.zkey.empty() ? "circuit_0000.zkey" : arguments.zkey;
  std::vector inputs = {arguments.r1cs};
  if (!arguments.has_ceremony) inputs.push_back(arguments.ptau);
  ZKP_TRY(auto out, cli::OutputFiles::open({{zkey, Kind::zkey}}, inputs, environment.stop));
  ZKP_TRY(const auto r1cs, R1csFile::open(arguments.r1cs));
  ZKP_TRY(const auto ptau, UserFile::open(arguments.ptau, Kind::ptau));
  const tools::KeySetup& setup = arguments.setup(r1cs.tools);
  if (!arguments.allow_insecure_setup)
    ZKP_CHECK(about_file(arguments.ptau, refuse_hidden_flaws(ptau.bytes(), arguments.system)));
  base::MappedFile::evict(ptau.bytes());

  cli::ProgressLine progress("setup");
  const auto write = [&](const base::Append& append) {
    return setup.write_key({r1cs.bytes(), ptau.bytes(), base::MappedFile::evict},
                           arguments.memory_bytes(), append, watched_job(environment, progress));
  };
  auto saved = save_streamed(
      out, {{base::Subject::r1cs, arguments.r1cs}, {base::Subject::ptau, arguments.ptau}},
      environment, write);
  progress.end();
  if (!saved.ok()) say_why_powers_do_not_suit(setup, r1cs, ptau.bytes(), out.messages());
  ZKP_TRY(const tools::SetupResult result, std::move(saved));

  base::MappedFile::evict(ptau.bytes());
  warn_of_circuit(arguments.r1cs, r1cs, environment);
  if (!arguments.has_ceremony) {
    warn_of(zkey, flaws_of(zkey, {.verification_key_json = result.verification_key_json,
                                  .ptau = ptau.bytes()}));
    cli::say_as_zkp(out.messages(),
                    {fmt::format("{}: {} gates in {} rows, {} public signals", zkey,
                                 result.gate_count, result.row_count, r1cs.header.public_count())});
    cli::say_as_snarkjs(out.messages(), universal_setup_entries(arguments.system, result, r1cs));
    return {};
  }
  if (given != arguments.r1cs) ZKP_CHECK(note_setup(zkey, r1cs.bytes(), environment));
  warn_of(arguments.ptau, flaws_of(arguments.ptau, {.ptau = ptau.bytes()}));
  cli::say_warning(
      "zkp: ",
      "this key has no contributions yet, so anyone can forge proofs with it. Add one with "
      "`zkp zkey contribute` before you use it",
      base::Reason::unsafe_key);
  cli::report_hash("circuit", result.circuit_hash);
  if (!cli::has_report()) cli::say_as_zkp(stderr, advice_on_size(r1cs));
  cli::say_as_zkp(out.messages(), {sizes_text(zkey, r1cs.header),
                                   hash_text("Circuit Hash: ", result.circuit_hash)});
  cli::say_as_snarkjs(out.messages(), setup_entries(result.circuit_hash));
  return {};
}

}  // namespace

void add_setup_command(CLI::App& proof_system, cli::Chosen& chosen) {
  SetupArguments defaults{.system = proof_system.get_name(), .zkey = {}};
  defaults.has_ceremony =
      defaults.setup(tools_of(prover::engine::default_curve())).ceremony() != nullptr;
  const auto declare = [defaults](CLI::App& command, SetupArguments& arguments) {
    arguments = defaults;
    cli::add_file_argument(command, "r1cs", arguments.r1cs, "Constraint system (.r1cs)");
    add_insecure_setup_option(command, arguments.allow_insecure_setup);
    if (!defaults.has_ceremony) {
      arguments.zkey = "circuit.zkey";
      cli::add_file_argument(command, "ptau", arguments.ptau, "Powers of tau (.ptau)");
      cli::add_file_argument(command, "zkey", arguments.zkey, "Key to write (.zkey)");
      return;
    }
    cli::add_file_argument(command, "ptau", arguments.ptau, "Powers of tau, prepared (.ptau)");
    cli::add_file_argument(command, "zkey", arguments.zkey,
                           "Key to write (default: circuit_0000.zkey)");
    command
        .add_option("--memory-mb", arguments.memory_mb,
                    "Memory that a setup from powers of tau may take, in MiB (default: half of "
                    "the machine's, at most 1024)")
        ->check(CLI::Range(tools::kMinSetupMemoryBytes >> 20, std::uint64_t{1} << 24));
  };
  cli::add_command<SetupArguments>(
      proof_system, chosen, "setup",
      defaults.has_ceremony
          ? fmt::format("Make the first proving key of a ceremony, as snarkjs does.\n"
                        "`zkp {} setup CIRCUIT.r1cs KEY.zkey` makes a development key.",
                        defaults.system)
          : "Make a proving key from powers of tau, as snarkjs does",
      declare, set_up);
}

}  // namespace zkp::apps
