#include "services/worker/circuit_cache.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "base/crypto/sha256.h"

namespace zkp::services::worker {
namespace {

constexpr std::uint64_t kMaxProgramBytes = 256 << 20;
constexpr std::size_t kMaxKnownCircuits = 16384;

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
  return prover_.load(kind, std::move(file));
}

base::Result<prover::LoadedFileRef> CircuitCache::get(prover::FileKind kind,
                                                      const std::string& digest,
                                                      std::stop_token stop,
                                                      const KeyPreparer::Sources& sources) {
  ZKP_CHECK(base::parse_digest_name(digest));
  ZKP_CHECK(files_->check_storage(digest));
  const auto find = [&]() -> base::Result<prover::LoadedFileRef> {
    if (kind == prover::FileKind::key) return get_key(digest, sources, std::move(stop));
    return programs_.get(digest, std::move(stop));
  };
  ZKP_TRY(auto file, find());
  files_->mark_used(digest);
  return file;
}

base::Result<prover::LoadedFileRef> CircuitCache::get_key(const std::string& digest,
                                                          const KeyPreparer::Sources& sources,
                                                          std::stop_token stop) {
  const KeyUse use{preparer_.id_of(digest, sources), !sources.references_digest.empty()};
  note_use(sources.circuit, use);
  auto key = keys_.get(use.id, std::move(stop), [&](const prover::LoadedFileRef& loaded) {
    preparer_.add(digest, sources, loaded);
  });
  // The circuit may have got other references while its key was being loaded.
  const std::lock_guard lock(mutex_);
  const auto latest = uses_.find(sources.circuit);
  if (latest != uses_.end() && latest->second.id != use.id) drop_if_unused(use);
  return key;
}

void CircuitCache::note_use(const std::string& circuit, const KeyUse& use) {
  if (circuit.empty()) return;
  const std::lock_guard lock(mutex_);
  if (uses_.size() >= kMaxKnownCircuits && !uses_.contains(circuit)) uses_.clear();
  const auto known = uses_.try_emplace(circuit, use).first;
  if (known->second.id != use.id) drop_if_unused(std::exchange(known->second, use));
}

// A cache without references stays on the disk, because the key uses it until it has a better one.
// REQUIRES: the caller holds mutex_.
void CircuitCache::drop_if_unused(const KeyUse& use) {
  if (std::ranges::any_of(uses_, [&](const auto& each) { return each.second.id == use.id; }))
    return;
  keys_.evict(use.id);
  if (use.has_references) preparer_.remove_cache(use.id);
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
