// Implements the functions of zkp.h for prepared keys.
#include <optional>

#include <fmt/format.h>

#include "base/os/new_file.h"
#include "bindings/c/handles.h"
#include "files/about_file.h"
#include "files/unpack.h"

namespace zkp::bindings {
namespace {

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
  if (kind != Kind::zkey && kind != Kind::r1cs && kind != Kind::wasm && kind != Kind::ptau) {
    return {};
  }
  return base::Error{
      base::ErrorCode::conflict,
      fmt::format("{} is {}, which a cache does not replace", path, files::describe(kind))};
}

}  // namespace
}  // namespace zkp::bindings

using namespace zkp::bindings;  // NOLINT(google-build-using-namespace): C has no namespaces

zkp_error* zkp_key_prepare(zkp_key* key, const void* r1cs, size_t r1cs_size,
                           const zkp_program* program, const zkp_job* job) {
  const auto step = [&](const zkp::prover::engine::Options& options) -> zkp::base::Status {
    ZKP_CHECK(require(key, "key"));
    zkp::prover::engine::Preparation preparation;
    std::optional<zkp::files::HeldFile> constraints;
    if (r1cs != nullptr || r1cs_size != 0) {
      ZKP_TRY(constraints, borrow(r1cs, r1cs_size, zkp::files::Kind::r1cs, "r1cs"));
      preparation.constraints = constraints->bytes();
    }
    if (program != nullptr) preparation.program = program->program.get();
    if (job != nullptr && job->preparation_memory_bytes != 0) {
      preparation.memory_bytes = job->preparation_memory_bytes;
    }
    ZKP_TRY(auto cache, zkp::prover::engine::prepare(*key->held.key, preparation, options));
    return key->held.cache->use(std::move(cache.file), kCacheInMemory, options);
  };
  return call(ZKP_INVALID_ARGUMENT, [&] { return run_job(job, step); });
}

unsigned zkp_proofs_before_preparing() { return zkp::prover::engine::kProofsBeforePreparing; }

zkp_error* zkp_key_use_cache(zkp_key* key, const void* cache, size_t size, const zkp_job* job) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_CHECK(require(key, "key"));
    ZKP_CHECK(require(cache, "cache"));
    ZKP_TRY(const auto options, options_of(job));
    const zkp::base::ByteView bytes(static_cast<const std::uint8_t*>(cache), size);
    ZKP_TRY_FILE(auto file, kCacheInMemory,
                 zkp::files::HeldFile::copy(bytes, zkp::files::Kind::cache));
    return key->held.cache->use(zkp::base::SharedBytes::of(std::move(file)), kCacheInMemory,
                                options);
  };
  return call(ZKP_INVALID_ARGUMENT, work);
}

zkp_error* zkp_key_use_cache_file(zkp_key* key, const char* path, const zkp_job* job) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_CHECK(require(key, "key"));
    ZKP_CHECK(require(path, "path"));
    ZKP_TRY(const auto options, options_of(job));
    ZKP_TRY(auto file, KeyCache::read(path));
    return key->held.cache->use(std::move(file), path, options);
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
