// zkp groth16 setup | prove | fullprove | verify. Arguments are in the order of snarkjs.
#include <future>

#include <fmt/format.h>

#include "apps/zkp/commands.h"
#include "apps/zkp/files.h"
#include "apps/zkp/key_cache.h"
#include "apps/zkp/witness_files.h"
#include "prover/formats/points.h"
#include "prover/formats/ptau.h"
#include "prover/formats/r1cs.h"
#include "prover/formats/wtns.h"
#include "prover/systems/groth16/ceremony/new_key.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/setup.h"
#include "prover/systems/groth16/verify.h"

namespace zkp::apps {
namespace {

namespace engine = prover::engine;
namespace groth16 = prover::groth16;
namespace formats = prover::formats;

// The files of a proof, except for the witness.
struct ProofArguments {
  std::string zkey = "circuit_final.zkey", proof = "proof.json", public_signals = "public.json";
  unsigned threads = 0;

  [[nodiscard]] std::vector<Output> outputs() const {
    return {{proof, Kind::json}, {public_signals, Kind::json}};
  }
};

// Runs `prove` with a line of progress, and saves the proof. `origin` is the file that the witness
// is read or calculated from. Errors name it.
base::Status save_proof(
    const ProofArguments& arguments, const std::string& origin, OutputFiles& out,
    const Environment& environment,
    const std::function<base::Result<statement::Proof>(const engine::Options&)>& prove) {
  std::optional<ProgressLine> progress;  // after the witness, whose log() would overwrite it
  engine::Options options = engine_options(environment);
  options.threads = arguments.threads;
  options.progress = [&](prover::Stage stage, double fraction) {
    if (stage != prover::Stage::proof) return;
    if (!progress) progress.emplace("prove");
    progress->show(fraction, "");
  };
  const auto proof = prove(options);
  const bool has_begun = progress.has_value();
  progress.reset();
  if (proof.ok()) {
    return out.save(
        {base::as_bytes(proof->proof_json), base::as_bytes(proof->public_signals_json)});
  }
  const base::Error& error = proof.error();
  if (has_begun && error.code == base::ErrorCode::failed_precondition) {
    return base::Error{error.code,
                       fmt::format("the witness of {} does not satisfy the circuit of {}", origin,
                                   arguments.zkey)};
  }
  const bool is_of_key = error.message.starts_with(arguments.zkey + ":");
  return is_of_key || error.code == base::ErrorCode::cancelled ? error : about_file(origin, error);
}

struct ProveArguments : ProofArguments {
  std::string witness = "witness.wtns";
};

base::Status prove(const ProveArguments& arguments, const Environment& environment) {
  ZKP_TRY(auto out, OutputFiles::open(arguments.outputs(), {arguments.zkey, arguments.witness},
                                      environment.stop));
  ZKP_TRY(auto wtns, UserFile::open(arguments.witness, Kind::wtns));
  ZKP_TRY_FILE(const auto witness, arguments.witness, formats::read_wtns(wtns.bytes()));
  wtns.close();
  ZKP_TRY(const auto zkey, UserFile::open(arguments.zkey, Kind::zkey));
  ZKP_TRY_FILE(const auto key, arguments.zkey, engine::load_key(zkey.bytes(), arguments.threads));
  const KeyCache cache(arguments.zkey, arguments.threads);
  cache.use_for(*key);
  ZKP_CHECK(save_proof(
      arguments, arguments.witness, out, environment,
      [&](const engine::Options& options) { return engine::prove(*key, witness, options); }));
  cache.warn_if_refuted(*key);
  return {};
}

struct FullProveArguments : ProofArguments {
  WitnessFiles files;
};

base::Status full_prove(const FullProveArguments& arguments, const Environment& environment) {
  ZKP_TRY(auto out, OutputFiles::open(arguments.outputs(),
                                      {arguments.zkey, arguments.files.wasm, arguments.files.input},
                                      environment.stop));
  ZKP_TRY(const auto zkey, UserFile::open(arguments.zkey, Kind::zkey));
  // The key is checked while this thread calculates the witness.
  const auto key =
      std::async(std::launch::async, engine::load_key, zkey.bytes(), arguments.threads).share();
  ZKP_TRY(const auto read, read_witness_files(arguments.files));
  const KeyCache cache(arguments.zkey, arguments.threads);
  cache.use_for(read.program);
  const auto await_key = [&]() -> base::Result<const prover::LoadedKey*> {
    if (!key.get().ok()) return about_file(arguments.zkey, key.get().error());
    cache.use_for(**key.get());
    return key.get()->get();
  };
  ZKP_CHECK(save_proof(arguments, arguments.files.wasm, out, environment,
                       [&](const engine::Options& options) {
                         return engine::full_prove(await_key, read.program, read.inputs, options);
                       }));
  cache.warn_if_refuted(**key.get());
  return {};
}

void declare_proof(CLI::App& command, ProofArguments& arguments) {
  add_file_argument(command, "proof", arguments.proof, "Proof to write (JSON)");
  add_file_argument(command, "public", arguments.public_signals, "Public signals to write (JSON)");
  command.add_option("--threads", arguments.threads, "Threads (default: all cores)")
      ->check(CLI::Range(1, 1024));
}

struct VerifyArguments {
  std::string verification_key = "verification_key.json";
  std::string public_signals = "public.json", proof = "proof.json";
};

base::Status verify(const VerifyArguments& arguments, const Environment& /*environment*/) {
  ZKP_TRY(const auto key_file, UserFile::open(arguments.verification_key, Kind::json));
  ZKP_TRY_FILE(const auto key, arguments.verification_key,
               groth16::read_verification_key_json(key_file.text()));
  ZKP_TRY(const auto signals_file, UserFile::open(arguments.public_signals, Kind::json));
  ZKP_TRY_FILE(const auto signals, arguments.public_signals,
               groth16::read_public_json(signals_file.text()));
  ZKP_TRY(const auto proof_file, UserFile::open(arguments.proof, Kind::json));
  ZKP_TRY_FILE(const auto proof, arguments.proof, groth16::read_proof_json(proof_file.text()));
  const groth16::Verdict verdict = groth16::verify(key, signals, proof);
  if (!verdict.valid) {
    return base::Error{base::ErrorCode::failed_precondition, "invalid proof: " + verdict.reason};
  }
  fmt::print("OK: the proof is valid\n");
  return {};
}

}  // namespace

void add_proof_system_commands(CLI::App& app, Chosen& chosen) {
  CLI::App* group =
      add_command_group(app, "groth16", "Make keys, make proofs and verify proofs, using files");
  add_groth16_setup_command(*group, chosen);
  add_command<ProveArguments>(
      *group, chosen, "prove", "Make a proof from a key and a witness, and verify it",
      [](CLI::App& command, ProveArguments& arguments) {
        add_file_argument(command, "zkey", arguments.zkey, "Proving key (.zkey)");
        add_file_argument(command, "witness", arguments.witness,
                          "Witness (.wtns), - for standard input");
        declare_proof(command, arguments);
      },
      prove);
  add_command<FullProveArguments>(
      *group, chosen, "fullprove",
      "Calculate a witness with circom's program, make a proof and verify it",
      [](CLI::App& command, FullProveArguments& arguments) {
        add_file_argument(command, "input", arguments.files.input,
                          "Inputs (JSON), - for standard input");
        add_file_argument(command, "wasm", arguments.files.wasm, "Witness program (.wasm)");
        add_file_argument(command, "zkey", arguments.zkey, "Proving key (.zkey)");
        declare_proof(command, arguments);
      },
      full_prove);
  add_command<VerifyArguments>(
      *group, chosen, "verify", "Verify a proof; exit status 0 if it is valid",
      [](CLI::App& command, VerifyArguments& arguments) {
        add_file_argument(command, "verification_key", arguments.verification_key,
                          "Verification key (JSON)");
        add_file_argument(command, "public", arguments.public_signals, "Public signals (JSON)");
        add_file_argument(command, "proof", arguments.proof, "Proof (JSON)");
      },
      verify);
}

}  // namespace zkp::apps
