// Implements the functions of zkp.h for prepared keys.
#include <optional>
#include <span>
#include <vector>

#include <fmt/format.h>

#include "base/os/new_file.h"
#include "bindings/c/handles.h"
#include "bindings/c/timing.h"
#include "files/about_file.h"
#include "files/unpack.h"

namespace zkp::bindings {
namespace {

namespace engine = prover::engine;
using prover::circom::Witness;

// Errors show this text in place of a path.
constexpr const char* kCacheInMemory = "the cache in memory";

base::Result<std::shared_ptr<const KeyCache::InUse>> cache_of(const zkp_key* key) {
  ZKP_CHECK(require(key, "key"));
  return key->held.cache->in_use();
}

// Refuses to overwrite a circuit's file. The paths of a key and its cache differ only by a suffix,
// which is easy to leave out.
base::Status check_replaceable(const char* path) {
  using files::Kind;
  const auto file = base::File::open(path);
  if (!file.ok()) {
    return file.error().code == base::ErrorCode::not_found ? base::Status{} : file.error();
  }
  std::vector<std::uint8_t> head(std::size_t{1} << 20);  // bzip2 needs a complete block.
  ZKP_TRY(const std::size_t size_bytes, file->read(0, head));
  const Kind kind = files::kind_of_content({head.data(), size_bytes});
  if (!serves_as(kind, Kind::zkey) && kind != Kind::r1cs && !serves_as(kind, Kind::wasm) &&
      kind != Kind::ptau) {
    return {};
  }
  return base::Error{
      base::ErrorCode::conflict,
      fmt::format("{} is {}, which a cache does not replace", path, files::describe(kind))};
}

base::Result<Witness> read_wtns(const prover::systems::LoadedKey& key, base::ByteView wtns) {
  ZKP_TRY(const auto file, files::HeldFile::borrow(wtns, files::Kind::wtns));
  ZKP_TRY(Witness witness, engine::read_witness(key, file.bytes()));
  ZKP_CHECK(engine::check_reference(key, witness));
  return witness;
}

// Reads a witness, or calculates it from the circuit's inputs. `program` may be null.
base::Result<Witness> read_reference(const zkp_reference& reference,
                                     const prover::systems::LoadedKey& key,
                                     const engine::WitnessProgram* program, bool reduce_inputs,
                                     const prover::Job& context) {
  ZKP_CHECK(require(reference.data, "data"));
  const base::ByteView bytes(static_cast<const std::uint8_t*>(reference.data), reference.size);
  if (files::kind_of_content(bytes) == files::Kind::wtns) return read_wtns(key, bytes);
  ZKP_TRY(const auto json,
          about(base::Subject::inputs, files::HeldFile::borrow(bytes, files::Kind::json)));
  ZKP_TRY(const auto inputs,
          engine::curve_of_file(key.file()).read_inputs(json.text(), {.reduce = reduce_inputs}));
  if (program == nullptr) {
    return base::Error{base::ErrorCode::invalid_argument,
                       "inputs need the witness program (.wasm), and none is given"}
        .with(base::Reason::wrong_arguments, base::Subject::wasm);
  }
  return engine::calculate_witness(*program, inputs, context);
}

base::Result<std::vector<Witness>> read_references(std::span<const zkp_reference> references,
                                                   const prover::systems::LoadedKey& key,
                                                   const engine::WitnessProgram* program,
                                                   bool reduce_inputs, const prover::Job& context) {
  if (program != nullptr) ZKP_CHECK(engine::check_one_circuit(key, *program));
  std::vector<Witness> witnesses;
  for (const zkp_reference& reference : references) {
    ZKP_TRY_FILE(Witness witness, fmt::format("references[{}]", witnesses.size()),
                 read_reference(reference, key, program, reduce_inputs, context));
    witnesses.push_back(std::move(witness));
  }
  return witnesses;
}

// Makes the key use a new cache, and returns what the references save.
base::Result<double> give_new_cache(zkp_key& key, const engine::Preparation& preparation,
                                    const zkp_job* job) {
  return run_job(job, [&](const prover::Job& context) -> base::Result<double> {
    ZKP_TRY(auto cache, engine::prepare(*key.held.key, preparation, context));
    ZKP_CHECK(key.held.cache->use(std::move(cache.file), kCacheInMemory, context));
    if (!prover::plan_work(preparation.timing).is_uniform)
      warn(job, statement::kFastestTimingNotice);
    key.needed_mib = cache.needed_mib;
    if (cache.needed_mib != 0) {
      warn(job, fmt::format("the .r1cs was not used: raise the preparation's memory to {} MiB",
                            cache.needed_mib));
    }
    return cache.saved_by_references;
  });
}

}  // namespace
}  // namespace zkp::bindings

using namespace zkp::bindings;  // NOLINT(google-build-using-namespace): C has no namespaces

zkp_error* zkp_key_prepare(zkp_key* key, const void* r1cs, size_t r1cs_size,
                           const zkp_program* program, const zkp_job* job) {
  return zkp_key_prepare_with_references(key, r1cs, r1cs_size, program, nullptr, 0, job, nullptr);
}

zkp_error* zkp_key_prepare_with_references(zkp_key* key, const void* r1cs, size_t r1cs_size,
                                           const zkp_program* program,
                                           const zkp_reference* references, size_t reference_count,
                                           const zkp_job* job, double* saving) {
  if (saving != nullptr) *saving = 0;
  // A failed precondition means an assertion in a reference, and later a key of another system.
  zkp_code precondition_code = ZKP_UNSATISFIED;
  const auto work = [&]() -> zkp::base::Status {
    ZKP_TRY(auto context, job_of(job));
    ZKP_CHECK(require(key, "key"));
    if (reference_count != 0) ZKP_CHECK(require(references, "references"));
    engine::Preparation preparation;
    const auto named = named_timing(key, program, job);
    ZKP_TRY(preparation.timing,
            zkp::statement::timing_of_preparation(named ? named : timing_of_environment().value(),
                                                  reference_count));
    context.timing = preparation.timing;
    std::optional<zkp::files::HeldFile> constraints;
    if (r1cs != nullptr || r1cs_size != 0) {
      ZKP_TRY(constraints, borrow(r1cs, r1cs_size, zkp::files::Kind::r1cs, "r1cs"));
      preparation.constraints = constraints->bytes();
    }
    if (program != nullptr) preparation.program = program->program.get();
    if (job != nullptr && job->preparation_memory_bytes != 0) {
      preparation.memory_bytes = job->preparation_memory_bytes;
    }
    ZKP_TRY(const auto witnesses,
            read_references({references, reference_count}, *key->held.key, preparation.program,
                            reduces_inputs(job), context));
    preparation.references = witnesses;
    precondition_code = ZKP_INVALID_ARGUMENT;
    ZKP_TRY(const double saved, give_new_cache(*key, preparation, job));
    if (program != nullptr) warn_if_time_varies(*program, job, context);
    if (named || reference_count != 0) key->timing = preparation.timing;
    if (saving != nullptr) *saving = saved;
    return {};
  };
  const zkp::base::Status status = without_exceptions(work);
  return to_handle(status, precondition_code);
}

unsigned zkp_proofs_before_preparing() { return engine::kProofsBeforePreparing; }

zkp_error* zkp_key_use_cache(zkp_key* key, const void* cache, size_t size, const zkp_job* job) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_CHECK(require(key, "key"));
    ZKP_CHECK(require(cache, "cache"));
    ZKP_TRY(const auto context, job_of(job));
    const zkp::base::ByteView bytes(static_cast<const std::uint8_t*>(cache), size);
    ZKP_TRY_FILE(auto file, kCacheInMemory,
                 zkp::files::HeldFile::copy(bytes, zkp::files::Kind::cache));
    ZKP_CHECK(
        key->held.cache->use(zkp::base::SharedBytes::of(std::move(file)), kCacheInMemory, context));
    warn_if_cache_is_unused(*key, job, context);
    return {};
  };
  return call(ZKP_INVALID_ARGUMENT, work);
}

zkp_error* zkp_key_use_cache_file(zkp_key* key, const char* path, const zkp_job* job) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_CHECK(require(key, "key"));
    ZKP_CHECK(require(path, "path"));
    ZKP_TRY(const auto context, job_of(job));
    ZKP_TRY(auto file, KeyCache::read(path));
    ZKP_CHECK(key->held.cache->use(std::move(file), path, context));
    warn_if_cache_is_unused(*key, job, context);
    return {};
  };
  return call(ZKP_INVALID_ARGUMENT, work);
}

zkp_error* zkp_key_check_cache(const zkp_key* key) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_CHECK(cache_of(key));
    return {};
  };
  return call(ZKP_INVALID_ARGUMENT, work);
}

zkp_error* zkp_key_export_cache(const zkp_key* key, zkp_buffer** cache) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_TRY(const auto in_use, cache_of(key));
    *cache = buffer_of(in_use->cache.bytes()).release();
    return {};
  };
  return call(ZKP_INVALID_ARGUMENT, work, cache);
}

zkp_error* zkp_key_save_cache(const zkp_key* key, const char* path) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_CHECK(require(path, "path"));
    ZKP_TRY(const auto in_use, cache_of(key));
    ZKP_CHECK(check_replaceable(path));
    ZKP_TRY(auto file, zkp::base::NewFile::create_unlisted(path, zkp::base::kPublicFileMode));
    ZKP_CHECK(file.append(in_use->cache.bytes()));
    return file.save();
  };
  return call(ZKP_INVALID_ARGUMENT, work);
}
