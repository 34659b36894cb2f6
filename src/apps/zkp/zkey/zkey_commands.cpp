// The commands of `zkp zkey export` that write the files for verifying proofs.
#include <fmt/format.h>

#include "apps/zkp/project/circuit_names.h"
#include "apps/zkp/shared/calldata.h"
#include "apps/zkp/shared/commands.h"
#include "apps/zkp/shared/files.h"
#include "apps/zkp/shared/files_to_verify.h"
#include "apps/zkp/shared/key_warnings.h"
#include "apps/zkp/shared/named_signals.h"
#include "prover/engine/stale_key.h"
#include "prover/engine/systems.h"
#include "prover/tools/chains/solidity_call.h"
#include "prover/tools/solidity/contract.h"

namespace zkp::apps {
namespace {

namespace engine = prover::engine;

struct ExportArguments {
  std::string zkey = "circuit_final.zkey", out, sym;
  tools::solidity::ContractOptions contract;
  bool allow_insecure_setup = false;
};

// A proving key, or a verification key of arkworks or gnark.
struct KeyToExport {
  static base::Result<KeyToExport> read(const std::string& path) {
    ZKP_TRY(const auto foreign, read_foreign_key(path));
    if (foreign) {
      const prover::systems::ProofSystem& system = engine::system_of_json(*foreign);
      ZKP_TRY_FILE(std::string json, path, system.normalize_verification_key(*foreign));
      return KeyToExport{system, std::move(json), {}};
    }
    ZKP_TRY(auto file, UserFile::open(path, Kind::zkey));
    const prover::systems::ProofSystem& system = engine::system_of_key(file.bytes());
    ZKP_TRY_FILE(std::string json, path, system.verification_key_json(file.bytes()));
    return KeyToExport{system, std::move(json), std::move(file)};
  }

  [[nodiscard]] prover::systems::KeyEvidence evidence() const {
    return tools::for_verdict(
        {.zkey = zkey ? zkey->bytes() : base::ByteView(), .verification_key_json = json});
  }

  base::Status save(std::string_view text, cli::OutputFiles& out) const {
    ZKP_CHECK(out.save({base::as_bytes(text)}));
    cli::say_as_snarkjs(out.messages(), {"EXPORT VERIFICATION KEY STARTED",
                                         fmt::format("> Detected protocol: {}", system.name()),
                                         "EXPORT VERIFICATION KEY FINISHED"});
    return {};
  }

  const prover::systems::ProofSystem& system;
  std::string json;
  std::optional<UserFile> zkey;
};

base::Status export_verification_key(ExportArguments arguments,
                                     const cli::Environment& environment) {
  ZKP_CHECK(resolve_name(arguments.zkey, &project::BuiltFiles::development_key, environment));
  const cli::Output output{.path = arguments.out, .kind = Kind::json, .is_verification_key = true};
  ZKP_TRY(auto out, cli::OutputFiles::open({output}, {arguments.zkey}, environment.stop));
  ZKP_TRY(const auto key, KeyToExport::read(arguments.zkey));
  const prover::systems::Flaws flaws = flaws_of(arguments.zkey, key.evidence());
  warn_of(arguments.zkey, flaws);
  return key.save(engine::marked_verification_key(key.json, flaws), out);
}

base::Status export_solidity_verifier(ExportArguments arguments,
                                      const cli::Environment& environment) {
  tools::solidity::ContractOptions& options = arguments.contract;
  ZKP_CHECK(options.check());
  ZKP_TRY(const auto circuit, build_if_named(arguments.zkey, Needed::key, environment));
  if (circuit) {
    arguments.zkey = circuit->key().string();
    arguments.sym = circuit->built.sym.string();
    if (options.name.empty()) options.name = circuit->contract.name;
    if (options.implements.empty()) options.implements = circuit->contract.implements;
  }
  ZKP_TRY(auto out, cli::OutputFiles::open({{arguments.out, Kind::solidity}}, {arguments.zkey},
                                           environment.stop));
  ZKP_TRY(const auto key, KeyToExport::read(arguments.zkey));
  ZKP_TRY(const auto flaws,
          require_safe_key(arguments.zkey, key.evidence(), prover::systems::KeyUse::verifier,
                           arguments.allow_insecure_setup));
  if (const auto r1cs = engine::find_r1cs_of(arguments.zkey); r1cs && key.zkey && !circuit) {
    const prover::Job job{environment.kernels, environment.random, environment.stop};
    ZKP_CHECK(about_file(arguments.zkey, engine::refuse_stale_key(key.zkey->bytes(), *r1cs, job)));
  }
  statement::PublicNames names;
  if (!arguments.sym.empty()) {
    ZKP_TRY(names,
            read_names_of_public_signals(arguments.sym, cli::Json::parse(key.json).at("nPublic")));
    options.signals = names;
  }
  ZKP_CHECK(key.save(tools::solidity::contract_for(key.json, texts_of(flaws), options), out));
  if (key.system.name() == "fflonk") {
    cli::say_as_snarkjs(out.messages(), {"FFLONK EXPORT SOLIDITY VERIFIER STARTED",
                                         "FFLONK EXPORT SOLIDITY VERIFIER FINISHED"});
  }
  return {};
}

struct CalldataArguments {
  std::string first = "public.json", proof = "proof.json";
  std::string form = "text";
};

// Like snarkjs, this also writes a proof with wrong points, because tests of contracts need that.
base::Result<std::string> calldata_with_warnings(const statement::JsonProof& proof,
                                                 const CalldataArguments& paths) {
  const prover::systems::ProofSystem& system = engine::system_of_json(proof.proof_json);
  ZKP_TRY(std::string calldata, about_inputs({{base::Subject::public_signals, paths.first},
                                              {base::Subject::proof, paths.proof}},
                                             system.solidity_calldata(proof)));
  if (const base::Status points = system.check_proof_points(proof.proof_json); !points.ok()) {
    cli::warn({paths.proof, std::string(text_after_subject(points.error()))},
              base::Reason::invalid_proof);
  }
  if (cli::Json::parse(proof.proof_json, nullptr, false).contains("eval_r")) {
    cli::warn({paths.proof, prover::systems::kProofBeforeSnarkjs07});
  }
  return calldata;
}

// Returns the object of chains::solidity_call(). For wrong points, it has only snarkjs' text.
base::Result<cli::Json> call_of(const statement::JsonProof& proof, const CalldataArguments& paths) {
  ZKP_TRY(const std::string text, calldata_with_warnings(proof, paths));
  auto call = tools::chains::solidity_call(proof);
  if (!call.ok() && paths.form == "text") return cli::Json{{"text", text}};
  return about_file(paths.proof, std::move(call));
}

// The first file has the public signals, and may have the proof too.
base::Result<cli::Json> calldata_of_files(const CalldataArguments& arguments) {
  ZKP_TRY(const std::string first, read_as_json(arguments.first, base::Subject::public_signals));
  ZKP_TRY_FILE(const auto both, arguments.first, find_proof(first));
  if (both && !both->public_signals_json.empty()) {
    if (arguments.proof != CalldataArguments{}.proof && arguments.proof != arguments.first) {
      cli::warn({arguments.proof, "it is ignored, because the first file has a proof too"});
    }
    return call_of(*both, {arguments.first, arguments.first, arguments.form});
  }
  const auto second = read_as_json(arguments.proof, base::Subject::proof);
  const engine::Curve& curve = engine::curve_of_json(second.ok() ? *second : "");
  // Without a proof, any curve could be meant, so only the kind of the first file is known.
  const auto signals = curve.normalize_public_signals(first);
  if (!signals.ok() && signals.error().details.empty())
    return about_file(arguments.first, signals.error());
  if (!second.ok()) return second.error();
  const statement::JsonProof proof{.proof_json = *second, .public_signals_json = first};
  return call_of(proof, arguments);
}

base::Status export_solidity_calldata(const CalldataArguments& arguments, const cli::Environment&) {
  ZKP_TRY(const cli::Json call, calldata_of_files(arguments));
  cli::report("calldata", call["text"]);
  for (const char* member : {"signature", "arguments", "encoded", "data"}) {
    if (call.contains(member)) cli::report(member, call[member]);
  }
  const cli::Json& wanted = call[arguments.form];
  if (!cli::has_report())
    fmt::print("{}\n", wanted.is_string() ? wanted.get<std::string>() : wanted.dump());
  return {};
}

}  // namespace

void add_zkey_commands(CLI::App& app, cli::Chosen& chosen) {
  CLI::App* group = cli::add_command_group(app, "zkey", "Proving keys (.zkey)");
  add_key_ceremony_commands(*group, chosen);
  add_prepare_command(*group, chosen);
  CLI::App* exports = cli::add_command_group(*group, "export", "Export files for verifying proofs");
  const auto declare = [](const char* usual_out) {
    return [usual_out](CLI::App& command, ExportArguments& arguments) {
      arguments.out = usual_out;
      cli::add_file_argument(command, "zkey", arguments.zkey, "Proving key (.zkey)");
      cli::add_file_argument(command, "out", arguments.out, "File to write");
    };
  };
  cli::add_command<ExportArguments>(*exports, chosen, "verificationkey",
                                    "Write the verification key of a proving key, as JSON",
                                    declare("circuit_vk.json"), export_verification_key);
  cli::add_command<ExportArguments>(
      *exports, chosen, "solidityverifier",
      "Write a Solidity contract that verifies a key's proofs",
      [=](CLI::App& command, ExportArguments& arguments) {
        declare("verifier.sol")(command, arguments);
        command.add_option("--name", arguments.contract.name,
                           "The contract's name (default: that of snarkjs)");
        command
            .add_option("--implements", arguments.contract.implements,
                        "An interface with verifyProof: NAME for ./NAME.sol, or FILE:NAME")
            ->type_name("NAME");
        command.add_option("--sym", arguments.sym,
                           "Symbols: add constants with the places of the public signals");
        add_insecure_setup_option(command, arguments.allow_insecure_setup);
      },
      export_solidity_verifier);
  cli::add_command<CalldataArguments>(
      *exports, chosen, "soliditycalldata", "Print the Solidity verifier's arguments for one proof",
      [](CLI::App& command, CalldataArguments& arguments) {
        cli::add_file_argument(
            command, "public", arguments.first,
            "Public signals (JSON), or without `proof` a task with both, as `zkp proof "
            "status ID --json` prints it; - for standard input");
        cli::add_file_argument(command, "proof", arguments.proof, "Proof (JSON)");
        command
            .add_option(
                "--as", arguments.form,
                "text like snarkjs, arguments as JSON arrays, encoded for their ABI bytes, or "
                "data for those after the function's selector")
            ->type_name("FORM")
            ->check(CLI::IsMember({"text", "arguments", "encoded", "data"}))
            ->capture_default_str();
      },
      export_solidity_calldata);
  add_key_exchange_commands(*group, chosen);
}

}  // namespace zkp::apps
