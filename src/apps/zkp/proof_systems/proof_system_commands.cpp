// The commands `prove`, `fullprove` and `verify` of each proof system. Their arguments are in
// snarkjs' order.
#include <future>

#include <fmt/format.h>

#include "apps/zkp/project/circuit_names.h"
#include "apps/zkp/shared/calldata.h"
#include "apps/zkp/shared/commands.h"
#include "apps/zkp/shared/files_to_verify.h"
#include "apps/zkp/shared/key_warnings.h"
#include "apps/zkp/shared/named_signals.h"
#include "apps/zkp/shared/timing.h"
#include "apps/zkp/shared/witness_files.h"
#include "base/os/proof_memory.h"
#include "prover/engine/one_shot/one_shot_key.h"
#include "prover/tools/chains/decoder.h"
#include "statement/canonical_signals.h"
#include "statement/proof_systems.h"

namespace zkp::apps {
namespace {

namespace engine = prover::engine;
using prover::systems::ProofVerdict;

// A cache that cannot be used is ignored, with a warning on standard error.
void warn_if_unused(const engine::CacheBesideKey& cache, const prover::systems::LoadedKey& key) {
  const std::optional<base::Error> reason = cache.why_unused(key);
  if (!reason) return;
  cli::say_warning("zkp: ",
                   fmt::format("{} is not used: {}. `zkp zkey prepare` makes a new one",
                               cache.path(), reason->message),
                   base::Reason::unusable_cache);
}

void finish_with(const engine::OneShotKey& one_shot, const prover::systems::LoadedKey& key) {
  if (const auto warning = one_shot.keep_plan(key)) cli::say_warning("zkp: ", *warning);
  if (one_shot.beside().has_cache() && key.cache_state() == prover::systems::CacheState::refuted)
    warn_if_unused(one_shot.beside(), key);
}

// The files of a proof, except for the witness.
struct ProofArguments {
  std::string system;
  std::string zkey, proof = "proof.json", public_signals = "public.json";
  unsigned threads = 0;
  Timing timing = Timing::uniform;
  statement::PublicNames names = {};  // If there are any, the public signals are shown with them.

  [[nodiscard]] std::vector<cli::Output> outputs() const {
    return {{proof, Kind::json}, {public_signals, Kind::json}};
  }
};

void show_signals(const ProofArguments& arguments, std::string_view json, std::FILE* stream) {
  const auto values = cli::Json::parse(json, nullptr, false);
  if (arguments.names.empty() || values.size() != arguments.names.size()) return;
  cli::Json::object_t named;
  for (std::size_t i = 0; i < values.size(); ++i) {
    named.emplace_back(arguments.names[i], values[i]);
    if (!cli::has_report())
      fmt::print(stream, "{} = {}\n", arguments.names[i], values[i].get<std::string>());
  }
  cli::report("named_signals", std::move(named));
}

// Runs `prove` with a progress line, and saves the proof. `origin` is the file that the witness is
// read or calculated from, which errors name.
base::Status save_proof(
    const ProofArguments& arguments, const std::string& origin, cli::OutputFiles& out,
    const cli::Environment& environment,
    const std::function<base::Result<statement::JsonProof>(const prover::Job&)>& prove) {
  // The progress line appears only after the witness, as the circuit's log() would overwrite it.
  std::optional<cli::ProgressLine> progress;
  prover::Job job = logging_job(environment);
  job.threads = arguments.threads;
  job.timing = arguments.timing;
  job.on_stage = [&](prover::Stage stage) {
    if (stage == prover::Stage::proof) progress.emplace("prove").show(0, "");
  };
  job.progress = [&](double fraction, const char* /*part*/) { progress->show(fraction, ""); };
  const auto proof = prove(job);
  progress.reset();
  if (proof.ok()) {
    ZKP_CHECK(
        out.save({base::as_bytes(proof->proof_json), base::as_bytes(proof->public_signals_json)}));
    cli::report("timing", std::string(name_of(job.timing)));
    show_signals(arguments, proof->public_signals_json, out.messages());
    if (arguments.system == "fflonk") {
      cli::say_as_snarkjs(out.messages(), {"FFLONK PROVER STARTED", "FFLONK PROVER FINISHED"});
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

base::Status prove(ProveArguments arguments, const cli::Environment& environment) {
  ZKP_CHECK(resolve_name(arguments.zkey, &project::BuiltFiles::development_key, environment));
  base::keep_memory_for_one_proof();
  ZKP_TRY(auto out, cli::OutputFiles::open(arguments.outputs(), {arguments.zkey, arguments.witness},
                                           environment.stop));
  ZKP_TRY(auto wtns, UserFile::open(arguments.witness, Kind::wtns));
  ZKP_TRY(const auto zkey, UserFile::open(arguments.zkey, Kind::zkey));
  FlawSearch flaws(arguments.zkey, zkey.bytes());
  ZKP_TRY_FILE(const std::size_t public_count, arguments.zkey,
               engine::system_of_key(zkey.bytes()).public_count(zkey.bytes()));
  ZKP_TRY(const auto witness, read_witness_file(engine::curve_of_file(zkey.bytes()), wtns,
                                                arguments.witness, public_count));
  ZKP_TRY(const auto cache, engine::UserCache::open());
  engine::OneShotKey one_shot(arguments.zkey, arguments.timing, arguments.threads, cache);
  ZKP_TRY_FILE(const auto key, arguments.zkey, one_shot.load(zkey.bytes(), arguments.system));
  flaws.warn_if_unsafe();
  warn_if_unused(one_shot.beside(), *key);
  const prover::Job check{.kernels = environment.kernels,
                          .random = environment.random,
                          .stop = environment.stop,
                          .threads = arguments.threads};
  if (witness.size() == key->wire_count())
    ZKP_CHECK(about_file(arguments.zkey, one_shot.refuse_if_stale(zkey.bytes(), check)));
  ZKP_CHECK(save_proof(arguments, arguments.witness, out, environment, [&](prover::Job job) {
    job.ranges = one_shot.find_ranges(*key, job);
    return engine::prove(*key, witness, job);
  }));
  finish_with(one_shot, *key);
  return {};
}

struct FullProveArguments : ProofArguments {
  WitnessFiles files;
  const CLI::App* command = nullptr;
};

base::Status full_prove(const FullProveArguments& arguments, const cli::Environment& environment) {
  base::keep_memory_for_one_proof();
  ZKP_TRY(auto out,
          cli::OutputFiles::open(arguments.outputs(),
                                 {arguments.zkey, arguments.files.wasm, arguments.files.input},
                                 environment.stop));
  ZKP_TRY(const auto zkey, UserFile::open(arguments.zkey, Kind::zkey));
  FlawSearch flaws(arguments.zkey, zkey.bytes());
  ZKP_TRY(const auto cache, engine::UserCache::open());
  engine::OneShotKey one_shot(arguments.zkey, arguments.timing, arguments.threads, cache,
                              arguments.files.wasm);
  // The key is checked while this thread calculates the witness.
  base::Status freshness;
  const auto load = [&] {
    auto loaded = one_shot.load(zkey.bytes(), arguments.system);
    const prover::Job job{.kernels = environment.kernels,
                          .random = environment.random,
                          .stop = environment.stop,
                          .threads = arguments.threads};
    if (loaded.ok()) freshness = one_shot.refuse_if_stale(zkey.bytes(), job);
    return loaded;
  };
  const auto key = std::async(std::launch::async, load).share();
  ZKP_TRY(auto read, read_witness_files(arguments.files));
  one_shot.beside().use_for(*read.program);
  ZKP_CHECK(make_uniform_or_warn(*read.program, read.wasm.bytes(), arguments.files.wasm,
                                 arguments.timing, environment.stop));
  const std::uint32_t wire_count = read.program->wire_count();
  const auto await_key = [&]() -> base::Result<const prover::systems::LoadedKey*> {
    if (!key.get().ok()) return about_file(arguments.zkey, key.get().error());
    // Other numbers of wires get an error of their own, which scripts look for.
    if (wire_count == (*key.get())->wire_count()) ZKP_CHECK(freshness);
    flaws.warn_if_unsafe();
    warn_if_unused(one_shot.beside(), **key.get());
    return key.get()->get();
  };
  const auto mode = read.program->mode();
  const auto get_program = [&]() -> base::Result<std::shared_ptr<const engine::WitnessProgram>> {
    if (!read.program) {
      ZKP_TRY(read.program, read_program(read.wasm));
    }
    return std::shared_ptr<const engine::WitnessProgram>(std::move(read.program));
  };
  ZKP_CHECK(save_proof(arguments, arguments.files.wasm, out, environment,
                       [&](prover::Job job) -> base::Result<statement::JsonProof> {
                         if (!read.program->ranges() && key.get().ok())
                           job.ranges = one_shot.find_ranges(**key.get(), job);
                         auto proof = engine::for_caller_with_inputs(
                             engine::full_prove(await_key, get_program, read.inputs, job));
                         if (proof.ok()) return proof;
                         if (proof.error().reason != base::Reason::wrong_input)
                           return with_advice_to_debug(proof.error(), mode);
                         return arguments.files.add_culprit(proof.error());
                       }));
  finish_with(one_shot, **key.get());
  return {};
}

// A name stands for both the program and the key, so the outputs may come one argument earlier.
base::Status full_prove_by_name_or_paths(FullProveArguments arguments,
                                         const cli::Environment& environment) {
  ZKP_TRY(const auto circuit, build_if_named(arguments.files.wasm, Needed::key, environment));
  if (!circuit) {
    ZKP_CHECK(resolve_name(arguments.zkey, &project::BuiltFiles::development_key, environment));
    return full_prove(arguments, environment);
  }
  arguments.files.wasm = circuit->built.wasm.string();
  const bool has_other_key =
      arguments.command->count("zkey") > 0 && arguments.zkey != circuit->name;
  if (has_other_key && (arguments.zkey.ends_with(".json") || arguments.zkey == "-")) {
    if (arguments.command->count("public") > 0)
      return base::Error{base::ErrorCode::invalid_argument,
                         "want a key or two outputs after the circuit's name",
                         base::Reason::wrong_arguments};
    if (arguments.command->count("proof") > 0) arguments.public_signals = arguments.proof;
    arguments.proof = arguments.zkey;
  } else if (has_other_key) {
    ZKP_CHECK(refuse_by_lock(*circuit, arguments.zkey, environment));
    return full_prove(arguments, environment);
  }
  arguments.zkey = circuit->key().string();
  return full_prove(arguments, environment);
}

base::Status prove_in_project(FullProveArguments arguments, const cli::Environment& environment) {
  if (!project::is_circuit_name(arguments.files.wasm)) {
    return base::Error{
        base::ErrorCode::invalid_argument,
        "want the name of a project's circuit. For files, use `zkp groth16 prove` or `fullprove`",
        base::Reason::wrong_arguments};
  }
  ZKP_TRY(const auto manifest, find_project());
  ZKP_TRY(const project::ProjectCircuit* circuit, manifest.circuit_named(arguments.files.wasm));
  ZKP_CHECK(build_alone(manifest, *circuit, Needed::key, environment));
  arguments.files.wasm = circuit->built.wasm.string();
  arguments.zkey = circuit->key().string();
  ZKP_TRY(const auto r1cs, R1csFile::open(circuit->built.r1cs.string()));
  ZKP_TRY(arguments.names,
          read_names_of_public_signals(circuit->built.sym.string(), r1cs.header.public_count()));
  ZKP_CHECK(full_prove(arguments, environment));
  cli::say_as_zkp(stderr, {fmt::format("The proof is valid{}. It is in {} and {}",
                                       circuit->own_key.empty() ? " under the development key" : "",
                                       arguments.proof, arguments.public_signals)});
  return {};
}

void declare_proof(CLI::App& command, ProofArguments& arguments) {
  cli::add_file_argument(command, "proof", arguments.proof, "Proof to write (JSON)");
  cli::add_file_argument(command, "public", arguments.public_signals,
                         "Public signals to write (JSON)");
  command.add_option("--threads", arguments.threads, "Threads (default: all cores)")
      ->check(CLI::Range(1, 1024));
  cli::add_timing_option(command, arguments.timing);
}

// Prints the verdict of `verify` for the proof system with this name. A refusal is printed only if
// the program runs as `snarkjs`. In either case, the command's error gives the reason.
void say_verdict(std::string_view system, ProofVerdict verdict) {
  const bool is_groth16 = system == "groth16", is_fflonk = system == "fflonk";
  const auto refuse = [](const char* text) {
    cli::say_as_snarkjs(stdout, {text}, cli::EntryLevel::error);
  };
  if (!is_groth16) {
    cli::say_as_snarkjs(stdout, {is_fflonk ? "FFLONK VERIFIER STARTED" : "PLONK VERIFIER STARTED"});
  }
  if (verdict == ProofVerdict::bad_signals) return refuse("Public inputs are not valid.");
  if (verdict == ProofVerdict::bad_proof) {
    return refuse(is_fflonk ? "Proof commitments are not valid"
                            : "Proof commitments are not valid.");
  }
  if (verdict == ProofVerdict::wrong_count && !is_groth16) {
    return refuse(is_fflonk ? "Number of public signals does not match with vk"
                            : "Invalid number of public inputs");
  }
  if (verdict == ProofVerdict::valid) {
    cli::say_as_zkp(stdout, {"OK: the proof is valid"});
    cli::say_as_snarkjs(stdout, {is_fflonk ? "PROOF VERIFIED SUCCESSFULLY" : "OK!"});
  } else if (is_groth16) {
    refuse("Invalid proof");
  } else {
    cli::say_as_snarkjs(stdout, {"Invalid Proof"}, cli::EntryLevel::warn);
  }
  if (is_fflonk) cli::say_as_snarkjs(stdout, {"FFLONK VERIFIER FINISHED"});
}

struct VerifyArguments {
  std::string system, verification_key, public_signals = "public.json", proof = "proof.json";
  std::string target;
  bool is_strict = false, allow_insecure_setup = false;
};

base::Result<std::string> read_exported(const std::string& target_name, const std::string& path,
                                        base::Subject part, std::string_view key_json = {}) {
  ZKP_TRY(const auto target, prover::tools::chains::target_named(target_name));
  ZKP_TRY(const auto file, UserFile::open_packed(path, Kind::json));
  return about_file(path, prover::tools::chains::read_export(target, part, file.bytes(), key_json));
}

// A file with both parts must be named twice. Otherwise a script that takes a stranger's signals
// could be given such a file, and would go on to read other values than those that were verified.
base::Result<statement::JsonProof> read_proof_files(const VerifyArguments& arguments,
                                                    std::string_view key_json) {
  const std::string& path = arguments.public_signals;
  if (!arguments.target.empty()) {
    ZKP_TRY(auto signals,
            read_exported(arguments.target, path, base::Subject::public_signals, key_json));
    ZKP_TRY(auto proof,
            read_exported(arguments.target, arguments.proof, base::Subject::proof, key_json));
    return statement::JsonProof{std::move(proof), std::move(signals)};
  }
  ZKP_TRY(const std::string first, read_as_json(path, base::Subject::public_signals));
  ZKP_TRY_FILE(const auto both, path, find_proof(first));
  if (both && !both->public_signals_json.empty()) {
    std::error_code missing;
    if (arguments.proof == path || std::filesystem::equivalent(arguments.proof, path, missing))
      return *both;
    say_verdict(arguments.system, ProofVerdict::bad_signals);
    return about_file(path, {base::ErrorCode::invalid_argument,
                             "want a list, got a proof with its signals. To verify these, name "
                             "this file twice: as the signals and as the proof",
                             base::Reason::wrong_file, base::Subject::public_signals});
  }
  ZKP_TRY(const std::string second, read_as_json(arguments.proof, base::Subject::proof));
  return statement::JsonProof{second, first};
}

base::Status verify_files(VerifyArguments arguments, const cli::Environment& environment) {
  const std::string given = arguments.verification_key;
  ZKP_CHECK(resolve_name(arguments.verification_key, &project::BuiltFiles::verification_key,
                         environment));
  ZKP_TRY(const std::string key_json,
          arguments.target.empty()
              ? read_as_json(arguments.verification_key, base::Subject::verification_key)
              : read_exported(arguments.target, arguments.verification_key,
                              base::Subject::verification_key));
  if (given != arguments.verification_key)
    arguments.system = cli::Json::parse(key_json).at("protocol");
  const engine::Curve& curve = engine::curve_of_json(key_json);
  const prover::systems::VerifierOptions job{
      .kernels = environment.kernels, .random = environment.random, .is_for_one_proof = true};
  ZKP_TRY_FILE(const auto verifier, arguments.verification_key,
               engine::system_named(curve, arguments.system).verifier(key_json, job));
  if (key_json.contains("\"vk_alfa_1\"")) {
    cli::warn(
        {arguments.verification_key, "snarkjs 0.1 wrote this key. Later versions cannot read it"});
  }
  ZKP_CHECK(require_safe_key(arguments.verification_key,
                             {.verification_key_json = key_json, .system = arguments.system},
                             prover::systems::KeyUse::verdict, arguments.allow_insecure_setup));
  ZKP_TRY(const statement::JsonProof proof, read_proof_files(arguments, key_json));
  if (arguments.is_strict) {
    const base::Status canonical = statement::check_canonical_signals(proof.public_signals_json);
    if (!canonical.ok()) {
      say_verdict(arguments.system, ProofVerdict::bad_signals);
      base::Error error = canonical.error();
      error.message += ". If the file is your own, leave out --strict";
      return about_file(arguments.public_signals, std::move(error));
    }
  }
  const auto [verdict, result] = verifier->check(proof);
  // If both files are wrong, report the signals, because they come first on the command line.
  // But a proof of the other curve explains why its signals are too large.
  if (!result.ok() && result.error().reason != base::Reason::unsupported_curve) {
    if (const auto signals = curve.normalize_public_signals(proof.public_signals_json);
        !signals.ok()) {
      say_verdict(arguments.system, ProofVerdict::bad_signals);
      return about_file(arguments.public_signals, signals.error());
    }
  }
  say_verdict(arguments.system, verdict);
  if (result.ok()) return {};
  base::Error error = result.error();
  if (error.reason != base::Reason::invalid_proof) return about_file(arguments.proof, error);
  error.message = "invalid proof: " + error.message;
  return error;
}

// The commands of one proof system, and the files that snarkjs takes if none is named.
struct SystemGroup {
  const char *system, *description, *zkey;
  const char* input = "input.json";
  const char* verification_key = "verification_key.json";
};

void add_system_group(CLI::App& app, cli::Chosen& chosen, const SystemGroup& defaults) {
  CLI::App& group = *cli::add_command_group(app, defaults.system, defaults.description);
  add_setup_command(group, chosen);
  cli::add_command<ProveArguments>(
      group, chosen, "prove", "Make a proof from a key and a witness, and verify it",
      [defaults](CLI::App& command, ProveArguments& arguments) {
        arguments.system = defaults.system;
        arguments.zkey = defaults.zkey;
        cli::add_file_argument(command, "zkey", arguments.zkey, "Proving key (.zkey)");
        cli::add_file_argument(command, "witness", arguments.witness,
                               "Witness (.wtns), - for standard input");
        declare_proof(command, arguments);
      },
      prove);
  cli::add_command<FullProveArguments>(
      group, chosen, "fullprove",
      "Calculate a witness with circom's program, make a proof and verify it",
      [defaults](CLI::App& command, FullProveArguments& arguments) {
        arguments.system = defaults.system;
        arguments.zkey = defaults.zkey;
        arguments.files.input = defaults.input;
        cli::add_file_argument(command, "input", arguments.files.input,
                               "Inputs (JSON), - for standard input");
        cli::add_file_argument(command, "wasm", arguments.files.wasm, "Witness program (.wasm)");
        cli::add_file_argument(command, "zkey", arguments.zkey, "Proving key (.zkey)");
        arguments.command = &command;
        declare_proof(command, arguments);
        add_reduce_inputs_option(command, arguments.files.reduce_inputs);
      },
      full_prove_by_name_or_paths);
  cli::add_command<VerifyArguments>(
      group, chosen, "verify", "Verify a proof; exit status 0 if it is valid",
      [defaults](CLI::App& command, VerifyArguments& arguments) {
        arguments.system = defaults.system;
        arguments.verification_key = defaults.verification_key;
        cli::add_file_argument(command, "verification_key", arguments.verification_key,
                               "Verification key (JSON)");
        cli::add_file_argument(command, "public", arguments.public_signals,
                               "Public signals (JSON)");
        cli::add_file_argument(command, "proof", arguments.proof,
                               "Proof (JSON). Name a file twice if it has both proof and signals");
        if (arguments.system == statement::kGroth16) {
          command
              .add_option(
                  "--for", arguments.target,
                  "Read the files of `zkp export` for this target, such as solana or solana,keep-a")
              ->type_name("TARGET");
        }
        command.add_flag("--strict", arguments.is_strict,
                         "For proofs from others: take each signal only as a string of decimal "
                         "digits without leading zeros");
        add_insecure_setup_option(command, arguments.allow_insecure_setup);
      },
      verify_files);
}

}  // namespace

void add_prove_command(CLI::App& app, cli::Chosen& chosen) {
  cli::add_command<FullProveArguments>(
      app, chosen, "prove", "Build a project's circuit, make a proof and verify it",
      [](CLI::App& command, FullProveArguments& arguments) {
        command.add_option("circuit", arguments.files.wasm, "A circuit of zkp.toml")
            ->type_name("NAME")
            ->required();
        cli::add_file_argument(command, "input", arguments.files.input,
                               "Inputs (JSON), - for standard input");
        declare_proof(command, arguments);
        add_reduce_inputs_option(command, arguments.files.reduce_inputs);
      },
      prove_in_project);
}

void add_proof_system_commands(CLI::App& app, cli::Chosen& chosen) {
  constexpr SystemGroup kGroups[] = {
      {"groth16", "Make keys, make proofs and verify proofs, using files", "circuit_final.zkey"},
      {"plonk", "Make and verify PLONK proofs, which need no ceremony for each circuit",
       "circuit.zkey"},
      {"fflonk", "Make and verify FFLONK proofs, which need no ceremony for each circuit",
       "circuit.zkey", "witness.json", "circuit.vkey"}};
  for (const SystemGroup& group : kGroups) add_system_group(app, chosen, group);
}

}  // namespace zkp::apps
