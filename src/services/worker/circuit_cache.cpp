#include "services/worker/circuit_cache.h"

#include <algorithm>
#include <functional>

#include "base/crypto/sha256.h"

namespace zkp::services::worker {
namespace {

constexpr std::uint64_t kMaxProgramBytes = 256 << 20;

// A key in memory is a mapped file, which keeps its disk space even if ArtifactFiles evicts it.
std::uint64_t key_bytes(const CircuitCache::Options& options) {
  return std::min(options.max_key_memory_bytes, options.max_disk_bytes / 2);
}

}  // namespace

base::Result<std::unique_ptr<CircuitCache>> CircuitCache::open(Options options,
                                                               const prover::Prover& prover,
                                                               ArtifactFiles::Fetch fetch) {
  ZKP_TRY(auto files,
          ArtifactFiles::open(
              {.folder = options.folder, .max_bytes = options.max_disk_bytes - key_bytes(options)},
              std::move(fetch)));
  return std::unique_ptr<CircuitCache>(new CircuitCache(options, prover, std::move(files)));
}

CircuitCache::CircuitCache(const Options& options, const prover::Prover& prover,
                           std::unique_ptr<ArtifactFiles> files)
    : prover_(prover),
      files_(std::move(files)),
      keys_(key_bytes(options), std::bind_front(&CircuitCache::load, this, prover::FileKind::key),
            [this](const std::string& id) { preparer_.drop(id); }),
      programs_(kMaxProgramBytes,
                std::bind_front(&CircuitCache::load, this, prover::FileKind::program)),
      preparer_(options.preparing, key_bytes(options),
                {.prover = prover, .files = *files_, .on_key_grown = [this] { keys_.trim(); }}) {}

base::Result<prover::LoadedFileRef> CircuitCache::load(prover::FileKind kind, const std::string& id,
                                                       std::stop_token stop) {
  ZKP_TRY(auto file, files_->get(KeyPreparer::digest_of(id), std::move(stop)));
  ZKP_TRY(prover::LoadedFileRef loaded, prover_.load(kind, std::move(file)));
  if (kind == prover::FileKind::key) preparer_.add(id, loaded);
  return loaded;
}

base::Result<prover::LoadedFileRef> CircuitCache::get(prover::FileKind kind,
                                                      const std::string& digest,
                                                      std::stop_token stop,
                                                      const KeyPreparer::Sources& sources) {
  ZKP_CHECK(base::parse_digest_name(digest));
  ZKP_CHECK(files_->check_storage(digest));
  const bool is_key = kind == prover::FileKind::key;
  FileCache& cache = is_key ? keys_ : programs_;
  const std::string id = is_key ? preparer_.id_of(digest, sources) : digest;
  ZKP_TRY(auto file, cache.get(id, std::move(stop)));
  files_->mark_used(digest);
  return file;
}

std::vector<std::string> CircuitCache::loaded_keys() const {
  std::vector<std::string> digests;
  for (const std::string& id : keys_.ids()) {
    std::string digest = KeyPreparer::digest_of(id);
    if (std::ranges::find(digests, digest) == digests.end()) digests.push_back(std::move(digest));
  }
  return digests;
}

}  // namespace zkp::services::worker
