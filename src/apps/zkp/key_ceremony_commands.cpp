// zkp zkey contribute | beacon | verify | verify init: phase 2 of a ceremony.
// Arguments are in the order of snarkjs.
#include <fmt/format.h>

#include "apps/zkp/ceremony_report.h"
#include "apps/zkp/commands.h"
#include "apps/zkp/streamed_output.h"
#include "base/hex.h"
#include "cli/output/table.h"
#include "prover/formats/r1cs.h"
#include "prover/systems/groth16/ceremony/contribute.h"
#include "prover/systems/groth16/ceremony/verify_key.h"

namespace zkp::apps {
namespace {

namespace ceremony = prover::ceremony;
namespace formats = prover::formats;

struct ContributeArguments {
  std::string in, out, name, entropy;
};

base::Status contribute(const ContributeArguments& arguments,
                        const std::optional<ceremony::Beacon>& beacon,
                        const Environment& environment) {
  const ceremony::Parameters parameters{.name = arguments.name, .beacon = beacon};
  ZKP_CHECK(ceremony::check_parameters(parameters));
  // The new key may replace the old one: it has all its contributions.
  ZKP_TRY(auto out, OutputFiles::open({{arguments.out, Kind::zkey}}, {}, environment.stop));
  ZKP_TRY(const auto zkey, UserFile::open(arguments.in, Kind::zkey));
  ProgressLine progress("contribute");
  const auto options = watched_job(environment, progress);
  ZKP_TRY(ceremony::ChaCha generator,
          beacon ? ceremony::generator_of(*beacon, options.stop, options.progress)
                 : ceremony::generator_of(environment.random, arguments.entropy));
  ceremony::ContributionHashes made;
  const auto write_key = [&](std::size_t, const base::Append& append) -> base::Status {
    ZKP_TRY_FILE(made, arguments.in,
                 ceremony::contribute(zkey.bytes(), generator, parameters, append, options));
    return {};
  };
  ZKP_CHECK(out.save_pieces(write_key));
  progress.end();
  fmt::print(out.messages(), "{}\n{}\n", hash_text("Circuit Hash: ", made.circuit_hash),
             hash_text("Contribution Hash: ", made.contribution_hash));
  return {};
}

base::Status contribute_randomness(const ContributeArguments& arguments,
                                   const Environment& environment) {
  return contribute(arguments, {}, environment);
}

struct BeaconArguments : ContributeArguments {
  std::string value;
  unsigned iterations_log = 0;
};

base::Status contribute_beacon(const BeaconArguments& arguments, const Environment& environment) {
  ZKP_TRY(base::Bytes value, base::from_hex(arguments.value));
  const ceremony::Beacon beacon = {std::move(value),
                                   static_cast<std::uint8_t>(arguments.iterations_log)};
  return contribute(arguments, beacon, environment);
}

struct VerifyKeyArguments {
  std::string origin;  // the circuit, or the first key
  std::string ptau = "powersoftau.ptau", zkey = "circuit_final.zkey";
  bool allow_insecure_setup = false;
};

base::Status report_valid_key(const ceremony::KeyContributions& contributions,
                              const VerifyKeyArguments& arguments) {
  if (contributions.list.empty()) {
    const std::string danger = "there is no contribution, so anyone can forge proofs with this key";
    if (!arguments.allow_insecure_setup) {
      return ceremony::invalid_key(
          danger +
          ". Add one with `zkp zkey contribute`, or accept it with --allow-insecure-setup");
    }
    warn({arguments.zkey, danger});
  }
  fmt::print("{}\n", hash_text("Circuit Hash: ", contributions.circuit_hash));
  for (std::size_t i = contributions.list.size(); i-- > 0;) {
    const ceremony::KeyContribution& contribution = contributions.list[i];
    const std::string title =
        fmt::format("contribution #{} {}:", i + 1, printable(contribution.parameters.name));
    fmt::print("-------------------------\n{}\n{}", hash_text(title, hash_of(contribution)),
               beacon_text(contribution.parameters));
  }
  fmt::print(
      "-------------------------\nOK: the key is valid for this circuit and these powers of tau\n");
  return {};
}

template <class Origin>
base::Status verify_against(const Origin& origin, const VerifyKeyArguments& arguments,
                            const Environment& environment) {
  ZKP_TRY(const auto ptau, UserFile::open(arguments.ptau, Kind::ptau));
  ZKP_TRY(const auto zkey, UserFile::open(arguments.zkey, Kind::zkey));
  ProgressLine progress("verify");
  ZKP_TRY(const auto contributions,
          ceremony::verify_key(origin, ptau.bytes(), zkey.bytes(),
                               watched_job(environment, progress), ceremony::FirstKey::accept));
  progress.end();
  return report_valid_key(contributions, arguments);
}

base::Status verify_key(const VerifyKeyArguments& arguments, const Environment& environment) {
  ZKP_TRY(const auto r1cs, UserFile::open(arguments.origin, Kind::r1cs));
  ZKP_TRY_FILE(const auto system, arguments.origin, formats::read_r1cs(r1cs.bytes()));
  return verify_against(system, arguments, environment);
}

base::Status verify_key_from_first(const VerifyKeyArguments& arguments,
                                   const Environment& environment) {
  ZKP_TRY(const auto first, UserFile::open(arguments.origin, Kind::zkey));
  ZKP_TRY_FILE(const auto layout, arguments.origin,
               prover::groth16::ZkeyLayout::parse(first.bytes()));
  return verify_against(layout, arguments, environment);
}

}  // namespace

void add_key_ceremony_commands(CLI::App& zkey, Chosen& chosen) {
  const auto declare_files = [](CLI::App& command, auto& arguments) {
    command.add_option("in", arguments.in, "Key to contribute to (.zkey)")->required();
    command.add_option("out", arguments.out, "Key to write (.zkey)")->required();
    command.add_option("-n,--name", arguments.name,
                       "Name of the contributor; published in the key");
  };
  add_command<ContributeArguments>(
      zkey, chosen, "contribute", "Add a contribution with a random secret, which is then deleted",
      [=](CLI::App& command, ContributeArguments& arguments) {
        declare_files(command, arguments);
        command
            .add_option("-e,--entropy", arguments.entropy,
                        "Any text; hashed together with random bytes of the operating system")
            ->envname("ZKP_ENTROPY");
      },
      contribute_randomness);
  add_command<BeaconArguments>(
      zkey, chosen, "beacon",
      "Add the last contribution, derived from a public random value that nobody could choose",
      [=](CLI::App& command, BeaconArguments& arguments) {
        declare_files(command, arguments);
        command.add_option("value", arguments.value, "Random value (hexadecimal)")->required();
        command.add_option("iterations", arguments.iterations_log, "log2 of the number of hashes")
            ->required()
            ->check(CLI::Range(ceremony::Beacon::kLeastIterationsLog,
                               ceremony::Beacon::kMostIterationsLog));
      },
      contribute_beacon);
  add_command<VerifyKeyArguments>(
      zkey, chosen, "verify",
      "Verify that a key is the result of a ceremony for a circuit; exit status 0 if it is valid",
      [](CLI::App& command, VerifyKeyArguments& arguments) {
        arguments.origin = "circuit.r1cs";
        add_file_argument(command, "r1cs", arguments.origin, "Constraint system (.r1cs)");
        add_file_argument(command, "ptau", arguments.ptau, "Powers of tau, prepared (.ptau)");
        add_file_argument(command, "zkey", arguments.zkey, "Proving key (.zkey)");
        command.add_flag("--allow-insecure-setup", arguments.allow_insecure_setup,
                         "Only warn if the key has no contribution yet. The aliases zkv, zkvr and "
                         "`zkey verify r1cs` imply this");
      },
      verify_key);
  add_command<VerifyKeyArguments>(
      *zkey.get_subcommand("verify"), chosen, "init",
      "The same against the first key of the ceremony, which is not checked against the circuit",
      [](CLI::App& command, VerifyKeyArguments& arguments) {
        arguments.origin = "circuit_0000.zkey";
        arguments.allow_insecure_setup = true;  // as in snarkjs
        add_file_argument(command, "first", arguments.origin, "Key from `groth16 setup` (.zkey)");
        add_file_argument(command, "ptau", arguments.ptau, "Powers of tau (.ptau)");
        add_file_argument(command, "zkey", arguments.zkey, "Proving key (.zkey)");
      },
      verify_key_from_first);
}

}  // namespace zkp::apps
