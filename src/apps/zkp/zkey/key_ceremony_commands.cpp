// The commands `zkp zkey contribute`, `beacon`, `verify` and `verify init`, for phase 2 of a
// ceremony. Their arguments are in snarkjs' order.
#include <fmt/format.h>

#include "apps/zkp/project/circuit_names.h"
#include "apps/zkp/shared/ceremony.h"
#include "apps/zkp/shared/commands.h"
#include "apps/zkp/shared/curve_tools.h"
#include "apps/zkp/shared/key_warnings.h"
#include "cli/output/table.h"

namespace zkp::apps {
namespace {

namespace trusted_setup = prover::tools::trusted_setup;
using tools::KeyCeremony;

base::Status contribute(const ContributionArguments& arguments,
                        const cli::Environment& environment) {
  ZKP_TRY(const trusted_setup::ContributionInfo parameters, arguments.parameters());
  const bool is_beacon = parameters.beacon.has_value();
  // The new key may replace the old key, because it keeps all its contributions.
  const cli::Output output{.path = arguments.out, .kind = Kind::zkey, .continued = arguments.in};
  ZKP_TRY(auto out, cli::OutputFiles::open({output}, {}, environment.stop));
  ZKP_TRY(const auto zkey, UserFile::open(arguments.in, Kind::zkey));
  cli::ProgressLine progress("contribute");
  const prover::Job job = watched_job(environment, progress);
  ZKP_TRY(const trusted_setup::Seed seed, seed_for(parameters, arguments.entropy, job));
  const auto write = [&](const base::Append& append) {
    return about_file(
        arguments.in,
        ceremony_of(zkey.bytes()).contribute(zkey.bytes(), seed, parameters, append, job));
  };
  ZKP_TRY(const tools::ContributionHashes hashes, save_with(out, write));
  progress.end();
  warn_of(arguments.out, after_contribution(flaws_of(arguments.in, {.zkey = zkey.bytes()}),
                                            prover::systems::Phase::key, is_beacon));
  cli::report_hash("circuit", hashes.circuit_hash);
  cli::report_hash("contribution", hashes.contribution_hash);
  if (is_beacon) {
    cli::say_as_zkp(out.messages(), {hash_text("Circuit Hash: ", hashes.circuit_hash)});
  } else {
    cli::say(out.messages(), {hash_text("Circuit Hash: ", hashes.circuit_hash)});
  }
  cli::say(out.messages(), {hash_text("Contribution Hash: ", hashes.contribution_hash)});
  return {};
}

struct VerifyKeyArguments {
  // The path of the .r1cs or of the first key.
  std::string origin;
  std::string ptau = "powersoftau.ptau", zkey = "circuit_final.zkey";
  bool allow_first_key = false, allow_insecure_setup = false;
};

// Refuses an unsafe key, unless the arguments allow it. Returns whether it has no flaw.
base::Result<bool> accept_if_safe(const prover::systems::KeyEvidence& evidence,
                                  const VerifyKeyArguments& arguments) {
  ZKP_TRY(const prover::systems::Flaws flaws,
          prover::engine::find_flaws(tools::for_verdict(evidence)));
  prover::systems::Flaws refused = flaws;
  std::erase_if(refused, [&](const prover::systems::Flaw& flaw) {
    const bool is_first = flaw.kind == prover::systems::Flaw::Kind::no_phase_2;
    return arguments.allow_insecure_setup || (is_first && arguments.allow_first_key);
  });
  for (prover::systems::Flaw& flaw : refused) {
    if (flaw.kind == prover::systems::Flaw::Kind::no_phase_2)
      flaw.text +=
          ". To verify a ceremony's first key before you contribute, give --allow-first-key";
  }
  ZKP_CHECK(about(base::Subject::zkey, check_safe_for(prover::systems::KeyUse::verifier, refused)));
  warn_of(arguments.zkey, flaws);
  return flaws.empty();
}

std::string verdict_on_key(KeyCeremony::Origin origin, bool is_safe) {
  if (origin == KeyCeremony::Origin::first_key) {
    return fmt::format(
        "{}: the key follows from the first key{}. The first key was not checked against any "
        "circuit, nor were the powers of tau verified: `zkp audit` does both",
        is_safe ? "OK" : "OK for tests only", is_safe ? "" : ", but is not safe");
  }
  return is_safe ? "OK: the key is valid for this circuit and these powers of tau. The powers "
                   "themselves were not verified: `zkp powersoftau verify` does that"
                 : "OK for tests only: the key fits this circuit and these powers of tau, but is "
                   "not safe";
}

void report_contributions(const tools::KeyHistory& history) {
  constexpr const char* kRule = "-------------------------";
  cli::report_hash("circuit", history.circuit_hash);
  cli::say(stdout, {hash_text("Circuit Hash: ", history.circuit_hash)});
  for (std::size_t i = history.contributions.size(); i-- > 0;) {
    const auto& contribution = history.contributions[i];
    const std::string title =
        fmt::format("contribution #{} {}:", i + 1, cli::printable(contribution.parameters.name));
    cli::say(stdout, {kRule, hash_text(title, contribution.hash)});
    cli::say(stdout, beacon_lines(contribution.parameters));
  }
  cli::say(stdout, {kRule});
}

// Returns `result`. If that is a refusal of the key, prints snarkjs' message, which scripts expect.
template <class Value>
base::Result<Value> announce_refusal(base::Result<Value> result) {
  if (!result.ok() && result.error().code == base::ErrorCode::failed_precondition) {
    cli::say_as_snarkjs(stdout, {"INVALID:  The key must not be used"}, cli::EntryLevel::error);
  }
  return result;
}

base::Status verify_against(const KeyCeremony& phase_2, KeyCeremony::Origin origin,
                            base::ByteView origin_file, const VerifyKeyArguments& arguments,
                            const cli::Environment& environment) {
  ZKP_TRY(const auto ptau, UserFile::open(arguments.ptau, Kind::ptau));
  ZKP_TRY(const auto zkey, UserFile::open(arguments.zkey, Kind::zkey));
  if (origin == KeyCeremony::Origin::first_key) {
    ZKP_CHECK(about_inputs(
        {{base::Subject::zkey, arguments.origin}, {base::Subject::ptau, arguments.ptau}},
        announce_refusal(phase_2.check_first_key(origin_file, ptau.bytes()))));
  }
  cli::ProgressLine progress("verify");
  const auto verified = announce_refusal(
      phase_2.verify({origin, origin_file, ptau.bytes(), zkey.bytes(), /*accepts_first_key=*/true},
                     watched_job(environment, progress)));
  progress.end();
  ZKP_TRY(const auto history, about_inputs({{base::Subject::r1cs, arguments.origin},
                                            {base::Subject::ptau, arguments.ptau},
                                            {base::Subject::zkey, arguments.zkey}},
                                           verified));
  ZKP_TRY(const bool is_safe,
          about_inputs({{base::Subject::zkey, arguments.zkey}},
                       announce_refusal(accept_if_safe({.zkey = zkey.bytes(), .ptau = ptau.bytes()},
                                                       arguments))));
  if (history.is_before_snarkjs_0_7) {
    cli::warn({arguments.zkey,
               "snarkjs 0.6 or older made this key. That does no harm, but `zkey verify` of later "
               "versions refuses its circuit hash"});
  }
  if (origin == KeyCeremony::Origin::circuit) {
    cli::say_as_snarkjs(stdout, setup_entries(history.circuit_hash));
  }
  report_contributions(history);
  cli::say_as_zkp(stdout, {verdict_on_key(origin, is_safe)});
  cli::say_as_snarkjs(stdout, {"ZKey Ok!"});
  return {};
}

base::Status verify_key(VerifyKeyArguments arguments, const cli::Environment& environment) {
  const std::string given = arguments.origin;
  ZKP_CHECK(resolve_name(arguments.origin, &project::BuiltFiles::r1cs, environment));
  ZKP_TRY(const auto r1cs, R1csFile::open(arguments.origin));
  ZKP_CHECK(verify_against(ceremony_of(r1cs.tools), KeyCeremony::Origin::circuit, r1cs.bytes(),
                           arguments, environment));
  return given == arguments.origin ? base::Status()
                                   : note_setup(arguments.zkey, r1cs.bytes(), environment);
}

base::Status verify_key_from_first(const VerifyKeyArguments& arguments,
                                   const cli::Environment& environment) {
  ZKP_TRY(const auto first, CeremonyKey::open(arguments.origin));
  return verify_against(first.ceremony, KeyCeremony::Origin::first_key, first.bytes(), arguments,
                        environment);
}

}  // namespace

void add_key_ceremony_commands(CLI::App& zkey, cli::Chosen& chosen) {
  const auto declare_files = [](CLI::App& command, ContributionArguments& arguments) {
    command.add_option("in", arguments.in, "Key to contribute to (.zkey)")->required();
    command.add_option("out", arguments.out, "Key to write (.zkey)")->required();
    command.add_option("-n,--name", arguments.name,
                       "Name of the contributor; published in the key");
  };
  cli::add_command<ContributionArguments>(
      zkey, chosen, "contribute", "Add a contribution with a random secret, which is then deleted",
      [=](CLI::App& command, ContributionArguments& arguments) {
        declare_files(command, arguments);
        declare_entropy(command, arguments.entropy);
      },
      contribute);
  cli::add_command<ContributionArguments>(
      zkey, chosen, "beacon",
      "Add the last contribution, derived from a public random value that nobody could choose",
      [=](CLI::App& command, ContributionArguments& arguments) {
        declare_files(command, arguments);
        arguments.declare_beacon(command);
      },
      contribute);
  cli::add_command<VerifyKeyArguments>(
      zkey, chosen, "verify",
      "Verify that a key is the result of a ceremony for a circuit; exit status 0 if it is valid",
      [](CLI::App& command, VerifyKeyArguments& arguments) {
        arguments.origin = "circuit.r1cs";
        cli::add_file_argument(command, "r1cs", arguments.origin, "Constraint system (.r1cs)");
        cli::add_file_argument(command, "ptau", arguments.ptau, "Powers of tau, prepared (.ptau)");
        cli::add_file_argument(command, "zkey", arguments.zkey, "Proving key (.zkey)");
        command.add_flag("--allow-first-key", arguments.allow_first_key,
                         "Only warn if the key has no contribution yet. The aliases zkv, zkvr and "
                         "`zkey verify r1cs` imply this");
        add_insecure_setup_option(command, arguments.allow_insecure_setup);
      },
      verify_key);
  cli::add_command<VerifyKeyArguments>(
      *zkey.get_subcommand("verify"), chosen, "init",
      "Verify a key against its ceremony's first key, which is trusted",
      [](CLI::App& command, VerifyKeyArguments& arguments) {
        arguments.origin = "circuit_0000.zkey";
        arguments.allow_first_key = true;  // snarkjs accepts such a key too.
        add_insecure_setup_option(command, arguments.allow_insecure_setup);
        cli::add_file_argument(command, "first", arguments.origin,
                               "Key from `groth16 setup` (.zkey)");
        cli::add_file_argument(command, "ptau", arguments.ptau, "Powers of tau (.ptau)");
        cli::add_file_argument(command, "zkey", arguments.zkey, "Proving key (.zkey)");
      },
      verify_key_from_first);
}

}  // namespace zkp::apps
