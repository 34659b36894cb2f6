// zkp zkey export ...: files for verifying proofs.
#include <fmt/format.h>

#include "apps/zkp/commands.h"
#include "apps/zkp/files.h"
#include "apps/zkp/task_result.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/formats/solidity.h"
#include "prover/systems/groth16/formats/zkey.h"

namespace zkp::apps {
namespace {

namespace groth16 = prover::groth16;

struct ExportArguments {
  std::string zkey = "circuit_final.zkey", out;
};

base::Status export_key(const std::string& zkey, const Output& output,
                        std::string (*text_of)(const prover::groth16::VerifyingKey&),
                        const Environment& environment) {
  ZKP_TRY(auto out, OutputFiles::open({output}, {zkey}, environment.stop));
  ZKP_TRY(const auto file, UserFile::open(zkey, Kind::zkey));
  ZKP_TRY_FILE(const auto key, zkey, groth16::read_zkey_verifying_key(file.bytes()));
  return out.save({base::as_bytes(text_of(key))});
}

base::Status export_verification_key(const ExportArguments& arguments,
                                     const Environment& environment) {
  return export_key(arguments.zkey,
                    {.path = arguments.out, .kind = Kind::json, .is_verification_key = true},
                    groth16::write_verification_key_json, environment);
}

base::Status export_solidity_verifier(const ExportArguments& arguments,
                                      const Environment& environment) {
  return export_key(arguments.zkey, {arguments.out, Kind::solidity},
                    groth16::write_solidity_verifier, environment);
}

struct CalldataArguments {
  std::string first = "public.json", proof = "proof.json";
};

// snarkjs has a file for the public signals and one for the proof. Answers of the network have both.
base::Result<std::string> calldata_of_files(const CalldataArguments& arguments) {
  ZKP_TRY(const auto first, UserFile::open(arguments.first, Kind::json));
  const Json answer = Json::parse(first.text(), nullptr, false);
  if (answer.contains("task_id") || answer.contains("result") || answer.contains("proof")) {
    return calldata_of(answer);
  }
  ZKP_TRY_FILE(const auto signals, arguments.first, groth16::read_public_json(first.text()));
  ZKP_TRY(const auto second, UserFile::open(arguments.proof, Kind::json));
  ZKP_TRY_FILE(const auto proof, arguments.proof, groth16::read_proof_json(second.text()));
  return groth16::write_solidity_calldata(proof, signals);
}

base::Status export_solidity_calldata(const CalldataArguments& arguments, const Environment&) {
  ZKP_TRY(const std::string calldata, calldata_of_files(arguments));
  fmt::print("{}\n", calldata);
  return {};
}

}  // namespace

void add_zkey_commands(CLI::App& app, Chosen& chosen) {
  CLI::App* group = add_command_group(app, "zkey", "Proving keys (.zkey)");
  add_key_ceremony_commands(*group, chosen);
  add_prepare_command(*group, chosen);
  CLI::App* exports = add_command_group(*group, "export", "Export files for verifying proofs");
  const auto declare = [](const char* usual_out) {
    return [usual_out](CLI::App& command, ExportArguments& arguments) {
      arguments.out = usual_out;
      add_file_argument(command, "zkey", arguments.zkey, "Proving key (.zkey)");
      add_file_argument(command, "out", arguments.out, "File to write");
    };
  };
  add_command<ExportArguments>(*exports, chosen, "verificationkey", "The verification key, as JSON",
                               declare("circuit_vk.json"), export_verification_key);
  add_command<ExportArguments>(*exports, chosen, "solidityverifier",
                               "A Solidity contract that verifies proofs", declare("verifier.sol"),
                               export_solidity_verifier);
  add_command<CalldataArguments>(
      *exports, chosen, "soliditycalldata", "The arguments of verifyProof for one proof",
      [](CLI::App& command, CalldataArguments& arguments) {
        add_file_argument(
            command, "public", arguments.first,
            "Public signals (JSON), or without `proof` a task with both, as `zkp proof "
            "status ID --json` prints it; - for standard input");
        add_file_argument(command, "proof", arguments.proof, "Proof (JSON)");
      },
      export_solidity_calldata);
}

}  // namespace zkp::apps
