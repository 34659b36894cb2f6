// zkp groth16 | plonk | fflonk, with prove | fullprove | verify. Arguments are in the order of snarkjs.
#include <future>

#include <fmt/format.h>

#include "apps/zkp/commands.h"
#include "apps/zkp/files.h"
#include "apps/zkp/key_cache.h"
#include "apps/zkp/key_warnings.h"
#include "apps/zkp/plonkish_setup_command.h"
#include "apps/zkp/proof_verdict.h"
#include "apps/zkp/witness_files.h"
#include "cli/output/voice.h"
#include "prover/parallel/threads.h"
#include "prover/systems/fflonk/fflonk.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/system/groth16_system.h"
#include "prover/systems/groth16/verify.h"
#include "prover/systems/plonk/plonk.h"
#include "prover/systems/plonkish/json.h"

namespace zkp::apps {
namespace {

namespace engine = prover::engine;
namespace groth16 = prover::groth16;
namespace formats = prover::formats;
namespace plonkish = prover::plonkish;

// The files of a proof, except for the witness.
struct ProofArguments {
  const prover::ProofSystem* system = nullptr;
  std::string zkey, proof = "proof.json", public_signals = "public.json";
  unsigned threads = 0;

  [[nodiscard]] std::vector<Output> outputs() const {
    return {{proof, Kind::json}, {public_signals, Kind::json}};
  }
  // A key of another proof system is an error.
  [[nodiscard]] base::Result<std::unique_ptr<const prover::LoadedKey>> load_key(
      const UserFile& file) const {
    return about(base::Subject::zkey,
                 prover::parallel::run_on(threads, [&] { return system->load_key(file.bytes()); }));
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
  progress.reset();
  if (proof.ok()) {
    ZKP_CHECK(
        out.save({base::as_bytes(proof->proof_json), base::as_bytes(proof->public_signals_json)}));
    if (arguments.system->name() == "fflonk") {
      say_as_snarkjs(out.messages(), {"FFLONK PROVER STARTED", "FFLONK PROVER FINISHED"});
    }
    return {};
  }
  base::Error error = proof.error();
  if (error.reason == base::Reason::unsatisfied && error.subject == base::Subject::wtns) {
    error.message =
        fmt::format("the witness of {} does not satisfy the circuit of {}", origin, arguments.zkey);
    return error;
  }
  if (error.code == base::ErrorCode::cancelled) return error;
  return about_file(error.subject == base::Subject::zkey ? arguments.zkey : origin, error);
}

struct ProveArguments : ProofArguments {
  std::string witness = "witness.wtns";
};

base::Status prove(const ProveArguments& arguments, const Environment& environment) {
  ZKP_TRY(auto out, OutputFiles::open(arguments.outputs(), {arguments.zkey, arguments.witness},
                                      environment.stop));
  ZKP_TRY(const auto witness, read_witness_file(arguments.witness));
  ZKP_TRY(const auto zkey, UserFile::open(arguments.zkey, Kind::zkey));
  ZKP_TRY_FILE(const auto key, arguments.zkey, arguments.load_key(zkey));
  warn_if_unsafe(arguments.zkey, {.zkey = zkey.bytes()});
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
  const auto key = std::async(std::launch::async, [&] { return arguments.load_key(zkey); }).share();
  ZKP_TRY(const auto read, read_witness_files(arguments.files));
  const KeyCache cache(arguments.zkey, arguments.threads);
  cache.use_for(read.program);
  const auto await_key = [&]() -> base::Result<const prover::LoadedKey*> {
    if (!key.get().ok()) return about_file(arguments.zkey, key.get().error());
    warn_if_unsafe(arguments.zkey, {.zkey = zkey.bytes()});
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
  std::string verification_key, public_signals = "public.json", proof = "proof.json";
};

std::size_t public_count_of(const groth16::VerifyingKey& key) { return key.public_count(); }
std::size_t public_count_of(const plonkish::VerifyingKey& key) { return key.table.public_count; }

bool is_on_curve(const groth16::Proof& proof) {
  return proof.a.is_on_curve() && proof.b.is_on_curve() && proof.c.is_on_curve();
}
bool is_on_curve(const plonkish::Proof& proof) {
  return std::ranges::all_of(proof.commitments, &prover::curve::G1Affine::is_on_curve);
}

// `check` gives the reason why a proof is invalid.
template <class ReadKey, class ReadProof, class Check>
base::Status verify_files(std::string_view system, const VerifyArguments& arguments,
                          const ReadKey& read_key, const ReadProof& read_proof,
                          const Check& check) {
  ZKP_TRY(const auto key_file,
          UserFile::open_json(arguments.verification_key, base::Subject::verification_key));
  ZKP_TRY_FILE(const auto key, arguments.verification_key, read_key(key_file.text()));
  if (key_file.text().find("\"vk_alfa_1\"") != std::string_view::npos) {
    warn({arguments.verification_key, "snarkjs 0.1 wrote this key. Later versions cannot read it"});
  }
  warn_if_unsafe(arguments.verification_key,
                 {.verification_key_json = key_file.text(), .system = system});
  ZKP_TRY(const auto signals_file,
          UserFile::open_json(arguments.public_signals, base::Subject::public_signals));
  ZKP_TRY(const auto proof_file, UserFile::open_json(arguments.proof, base::Subject::proof));
  const auto refuse = [system](ProofVerdict verdict, base::Error error) {
    say_verdict(system, verdict);
    return error;
  };
  const auto signals = formats::read_public_json(signals_file.text());
  if (!signals.ok()) {
    return refuse(ProofVerdict::bad_signals, about_file(arguments.public_signals, signals.error()));
  }
  const auto proof = read_proof(proof_file.text());
  if (!proof.ok()) {
    return refuse(ProofVerdict::bad_proof, about_file(arguments.proof, proof.error()));
  }
  if (const std::optional<std::string> reason = check(key, *signals, *proof)) {
    return refuse(
        !is_on_curve(*proof)                      ? ProofVerdict::bad_proof
        : signals->size() != public_count_of(key) ? ProofVerdict::wrong_count
                                                  : ProofVerdict::invalid,
        base::Error{base::ErrorCode::failed_precondition, "invalid proof: " + *reason}.with(
            base::Reason::invalid_proof, base::Subject::proof));
  }
  say_verdict(system, ProofVerdict::valid);
  return {};
}

base::Status verify_groth16(const VerifyArguments& arguments, const Environment& /*environment*/) {
  return verify_files("groth16", arguments, groth16::read_verification_key_json,
                      groth16::read_proof_json,
                      [](const auto& key, const auto& signals, const auto& proof) {
                        const groth16::Verdict verdict = groth16::verify(key, signals, proof);
                        return verdict.valid ? std::nullopt : std::optional(verdict.reason);
                      });
}

base::Status verify_plonkish(const plonkish::System& system, const VerifyArguments& arguments) {
  const plonkish::Dialect& dialect = system.dialect();
  return verify_files(
      system.name(), arguments,
      [&](std::string_view text) { return plonkish::read_verification_key_json(text, dialect); },
      [&](std::string_view text) { return plonkish::read_proof_json(text, dialect); },
      [&](const auto& key, const auto& signals, const auto& proof) {
        const base::Status valid = system.verify(key, signals, proof);
        return valid.ok() ? std::nullopt : std::optional(valid.error().message);
      });
}

// The files that snarkjs takes if none is named.
struct UsualFiles {
  const char* zkey;
  const char* input = "input.json";
  const char* verification_key = "verification_key.json";
};

void add_proving_commands(
    CLI::App& group, Chosen& chosen, const prover::ProofSystem& system, const UsualFiles& usual,
    const std::function<base::Status(const VerifyArguments&, const Environment&)>& verify) {
  add_command<ProveArguments>(
      group, chosen, "prove", "Make a proof from a key and a witness, and verify it",
      [&](CLI::App& command, ProveArguments& arguments) {
        arguments.system = &system;
        arguments.zkey = usual.zkey;
        add_file_argument(command, "zkey", arguments.zkey, "Proving key (.zkey)");
        add_file_argument(command, "witness", arguments.witness,
                          "Witness (.wtns), - for standard input");
        declare_proof(command, arguments);
      },
      prove);
  add_command<FullProveArguments>(
      group, chosen, "fullprove",
      "Calculate a witness with circom's program, make a proof and verify it",
      [&](CLI::App& command, FullProveArguments& arguments) {
        arguments.system = &system;
        arguments.zkey = usual.zkey;
        arguments.files.input = usual.input;
        add_file_argument(command, "input", arguments.files.input,
                          "Inputs (JSON), - for standard input");
        add_file_argument(command, "wasm", arguments.files.wasm, "Witness program (.wasm)");
        add_file_argument(command, "zkey", arguments.zkey, "Proving key (.zkey)");
        declare_proof(command, arguments);
      },
      full_prove);
  add_command<VerifyArguments>(
      group, chosen, "verify", "Verify a proof; exit status 0 if it is valid",
      [&](CLI::App& command, VerifyArguments& arguments) {
        arguments.verification_key = usual.verification_key;
        add_file_argument(command, "verification_key", arguments.verification_key,
                          "Verification key (JSON)");
        add_file_argument(command, "public", arguments.public_signals, "Public signals (JSON)");
        add_file_argument(command, "proof", arguments.proof, "Proof (JSON)");
      },
      verify);
}

void add_plonkish_commands(CLI::App& app, Chosen& chosen, const plonkish::System& system,
                           const UsualFiles& usual) {
  CLI::App* group =
      add_command_group(app, std::string(system.name()),
                        fmt::format("The same with {}, which needs no ceremony for each circuit",
                                    system.dialect().title));
  add_plonkish_setup_command(*group, chosen, system);
  add_proving_commands(*group, chosen, system, usual,
                       [&system](const VerifyArguments& arguments, const Environment&) {
                         return verify_plonkish(system, arguments);
                       });
}

}  // namespace

void add_proof_system_commands(CLI::App& app, Chosen& chosen) {
  CLI::App* group =
      add_command_group(app, "groth16", "Make keys, make proofs and verify proofs, using files");
  add_groth16_setup_command(*group, chosen);
  add_proving_commands(*group, chosen, groth16::proof_system(), {"circuit_final.zkey"},
                       verify_groth16);
  add_plonkish_commands(app, chosen, prover::plonk::proof_system(), {"circuit.zkey"});
  add_plonkish_commands(app, chosen, prover::fflonk::proof_system(),
                        {"circuit.zkey", "witness.json", "circuit.vkey"});
}

}  // namespace zkp::apps
