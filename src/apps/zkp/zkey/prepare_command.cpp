// The command `zkp zkey prepare`, which makes the cache of a key.
#include <fmt/format.h>

#include "apps/zkp/project/circuit_names.h"
#include "apps/zkp/shared/commands.h"
#include "apps/zkp/shared/files.h"
#include "apps/zkp/shared/key_warnings.h"
#include "apps/zkp/shared/references.h"
#include "apps/zkp/shared/timing.h"
#include "apps/zkp/shared/witness_files.h"
#include "base/os/resources.h"
#include "prover/engine/prepared.h"
#include "statement/proof_systems.h"

namespace zkp::apps {
namespace {

struct PrepareArguments {
  std::string zkey = "circuit_final.zkey", r1cs, wasm, out;
  std::vector<std::string> references;
  unsigned threads = 0;
  bool reduce_inputs = false;
  std::uint64_t memory_mb = 0;
  Timing timing = Timing::uniform;
  const CLI::Option* timing_option = nullptr;

  [[nodiscard]] std::uint64_t memory_bytes() const {
    if (memory_mb != 0) return memory_mb << 20;
    return std::min(prover::engine::Preparation{}.memory_bytes,
                    base::usable_resources().memory_bytes / 2);
  }
};

// Reads the key's witness program, or returns null if `path` is empty.
base::Result<std::unique_ptr<const prover::engine::WitnessProgram>> read_key_program(
    const std::string& path, const prover::systems::LoadedKey& key, std::uint64_t memory_bytes) {
  if (path.empty()) return {nullptr};
  ZKP_TRY(const auto wasm, UserFile::open(path, Kind::wasm));
  ZKP_TRY_FILE(auto program, path,
               prover::engine::curve_of_file(key.file())
                   .read_program(wasm.bytes(), {.max_unrolling_bytes = memory_bytes}));
  ZKP_CHECK(about_file(path, prover::engine::check_one_circuit(key, *program)));
  return program;
}

base::Result<std::vector<prover::circom::Witness>> read_references(
    const PrepareArguments& arguments, const prover::systems::LoadedKey& key,
    const prover::engine::Preparation& preparation, const cli::Environment& environment) {
  std::vector<prover::circom::Witness> references;
  if (arguments.references.empty()) return references;
  ReferenceReader reader(prover::engine::curve_of_file(key.file()), preparation.program,
                         environment, arguments.reduce_inputs);
  if (preparation.constraints) {
    ZKP_CHECK(
        reader.check_with(*preparation.constraints, arguments.r1cs, preparation.memory_bytes));
  }
  for (const std::string& path : arguments.references) {
    ZKP_TRY(references.emplace_back(), reader.read(path, key));
  }
  return references;
}

void say_what_references_save(const PrepareArguments& arguments, double saved, std::FILE* stream) {
  if (arguments.references.empty()) return;
  cli::report("saving", saved);
  constexpr double kNoticeable = 0.05;
  std::string saving = fmt::format(
      "The reference saves about {:.0f} % of the time of a proof whose witness is like it",
      100 * saved);
  if (saved < kNoticeable) {
    saving = arguments.references.size() == 1
                 ? "The reference shows little padding, so it may save nothing. Several references "
                   "of different users give a better estimate"
                 : "The references have too little padding in common to save time";
  }
  cli::say_as_zkp(stream,
                  {saving, "The cache reveals the reference. It must not be anybody's secret"});
}

base::Result<std::string> output_path(const PrepareArguments& arguments) {
  if (!arguments.out.empty()) return arguments.out;
  std::error_code error;
  const auto status = std::filesystem::status(arguments.zkey, error);
  if (arguments.zkey != "-" && (error || std::filesystem::is_regular_file(status))) {
    return prover::engine::cache_path_of(arguments.zkey);
  }
  return base::Error{base::ErrorCode::invalid_argument,
                     "the key is not a regular file, so say with --output where its cache goes"};
}

base::Status prepare_key(PrepareArguments arguments, const cli::Environment& environment) {
  namespace engine = prover::engine;
  ZKP_TRY(const auto circuit, build_if_named(arguments.zkey, Needed::key, environment));
  if (circuit) {
    arguments.zkey = circuit->key().string();
    arguments.r1cs = circuit->built.r1cs.string();
    arguments.wasm = circuit->built.wasm.string();
  }
  ZKP_TRY(const std::string path, output_path(arguments));
  ZKP_TRY(arguments.timing,
          statement::timing_of_preparation(
              *arguments.timing_option ? std::optional(arguments.timing) : std::nullopt,
              arguments.references.size()));
  ZKP_TRY(const auto zkey, UserFile::open(arguments.zkey, Kind::zkey));
  std::vector<std::string> inputs = {arguments.zkey, arguments.r1cs, arguments.wasm};
  inputs.insert(inputs.end(), arguments.references.begin(), arguments.references.end());
  ZKP_TRY(auto out, cli::OutputFiles::open({{path, Kind::cache}}, inputs, environment.stop));
  // Only Groth16 keys can be prepared, and its reader says so.
  ZKP_TRY_FILE(const auto key, arguments.zkey,
               engine::load_key(zkey.bytes(), arguments.threads, statement::kGroth16));
  warn_if_unsafe(arguments.zkey, {.zkey = zkey.bytes()});
  ZKP_TRY(const auto program, read_key_program(arguments.wasm, *key, arguments.memory_bytes()));
  engine::Preparation preparation{.program = program.get(),
                                  .memory_bytes = arguments.memory_bytes(),
                                  .timing = arguments.timing};
  std::optional<UserFile> r1cs;
  if (!arguments.r1cs.empty()) {
    ZKP_TRY(r1cs, UserFile::open(arguments.r1cs, Kind::r1cs));
    preparation.constraints = r1cs->bytes();
  }
  ZKP_TRY(const auto references, read_references(arguments, *key, preparation, environment));
  preparation.references = references;
  if (program && plan_work(arguments.timing).is_uniform) {
    ZKP_CHECK(warn_unless_uniform(program->make_uniform(environment.stop), arguments.wasm));
  }
  cli::ProgressLine progress("prepare");
  progress.show(0, "");
  const auto cache = engine::prepare(
      *key, preparation,
      {.kernels = environment.kernels,
       .random = environment.random,
       .stop = environment.stop,
       .progress = [&](double fraction, const char* /*part*/) { progress.show(fraction, ""); },
       .threads = arguments.threads});
  progress.end();
  if (!cache.ok()) {
    if (cache.error().subject == base::Subject::zkey)
      return about_file(arguments.zkey, cache.error());
    const base::ErrorCode code = cache.error().code;
    const bool is_about_r1cs =
        code == base::ErrorCode::conflict || code == base::ErrorCode::invalid_argument;
    return is_about_r1cs ? about_file(arguments.r1cs, cache.error()) : cache.error();
  }
  ZKP_CHECK(out.save({cache->file.bytes}));
  cli::say_as_zkp(out.messages(), {fmt::format("{}: {:.1f} MiB", path,
                                               double(cache->file.bytes.size()) / (1 << 20))});
  cli::report("size_bytes", cache->file.bytes.size());
  say_what_references_save(arguments, cache->saved_by_references, out.messages());
  cli::report("timing", std::string(name_of(arguments.timing)));
  if (!plan_work(arguments.timing).is_uniform) {
    cli::say_as_zkp(out.messages(), {"Only proofs with --timing fastest use this cache",
                                     statement::kFastestTimingNotice});
  }
  if (cache->needed_mib != 0) {
    cli::say_warning("zkp: ", fmt::format("{} was not used: raise --memory-mb to {}",
                                          arguments.r1cs, cache->needed_mib));
  }
  constexpr std::size_t kEmptyCacheBytes = 1024;
  if (cache->file.bytes.size() < kEmptyCacheBytes) {
    cli::say_warning("zkp: ",
                     fmt::format("nothing that fits into {} MiB makes this key's proofs faster",
                                 arguments.memory_bytes() >> 20));
  }
  if (program && program->mode() != engine::WitnessProgram::Mode::graph &&
      (program->mode() != engine::WitnessProgram::Mode::unrolled || !program->inputs_are_wires())) {
    // For a uniform cache, an earlier warning has said why the program cannot be unrolled.
    const char* reason = plan_work(arguments.timing).is_uniform
                             ? "it cannot be unrolled"
                             : "it cannot be unrolled, at least within the memory limit";
    if (!program->inputs_are_wires())
      reason = "not all of its inputs are in the witness, which a cache must not choose";
    cli::say_warning("zkp: ", fmt::format("{} is not in the cache: {}", arguments.wasm, reason));
  }
  return {};
}

}  // namespace

void add_prepare_command(CLI::App& zkey, cli::Chosen& chosen) {
  cli::add_command<PrepareArguments>(
      zkey, chosen, "prepare", "Make the cache KEY.zkey.prepared, with which proofs are faster",
      [](CLI::App& command, PrepareArguments& arguments) {
        constexpr std::uint64_t kMaxMb = std::uint64_t{1} << 30;
        cli::add_file_argument(command, "zkey", arguments.zkey, "Proving key (.zkey)");
        command.add_option("--r1cs", arguments.r1cs, "Its constraint system: most keys gain more");
        command.add_option("--wasm", arguments.wasm, "Its witness program, to be unrolled");
        command
            .add_option("--reference", arguments.references,
                        "Made-up or public inputs (JSON) or a witness, which the cache reveals: "
                        "proofs pay only for what differs. Can be repeated")
            ->allow_extra_args(false);
        add_reduce_inputs_option(command, arguments.reduce_inputs);
        arguments.timing_option = cli::add_timing_option(
            command, arguments.timing,
            "uniform (default), or fastest, for proofs whose time may reveal private inputs. "
            "--reference implies fastest");
        command.add_option("-o,--output", arguments.out, "Write the cache to this file instead");
        command
            .add_option(
                "--memory-mb", arguments.memory_mb,
                "Memory that it may take, in MiB (default: half of the machine's, at most 4096)")
            ->check(CLI::Range(std::uint64_t{1}, kMaxMb));
        command.add_option("--threads", arguments.threads, "Threads (default: all cores)")
            ->check(CLI::Range(1, 1024));
      },
      prepare_key);
}

}  // namespace zkp::apps
