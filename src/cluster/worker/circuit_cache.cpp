#include "cluster/worker/circuit_cache.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "base/crypto/sha256.h"

namespace zkp::cluster::worker {
namespace {

using proofs::FileKind;
using proofs::LoadedFileRef;

constexpr std::size_t kMaxKnownCircuits = 16384;
// Loading a program takes up to this multiple of its size: an instruction grows to 24 bytes.
constexpr std::uint64_t kLoadingFactor = 12;

// A key in memory is a mapped file, which occupies the disk. It must also leave memory for its own
// preparation, which would otherwise evict it.
std::uint64_t key_bytes(const CircuitCache::Options& options) {
  return std::min({options.max_key_memory_bytes, options.max_disk_bytes / 2,
                   options.preparing.memory_bytes / 4 * 3});
}

}  // namespace

base::Result<std::unique_ptr<CircuitCache>> CircuitCache::open(const Options& options,
                                                               const proofs::Prover& prover,
                                                               ArtifactFiles::Fetch fetch) {
  std::unique_ptr<CircuitCache> cache(new CircuitCache(options, prover));
  KeyPreparer::remove_unusable_caches(options.folder);
  ZKP_TRY(cache->files_,
          ArtifactFiles::open({.folder = options.folder,
                               .max_bytes = options.max_disk_bytes,
                               .programs_folder = options.programs_folder,
                               .kept_folders = options.kept_folders,
                               .unload = std::bind_front(&CircuitCache::unload, cache.get()),
                               .measure = options.measure_disk},
                              std::move(fetch)));
  const BackgroundDependencies deps{
      .prover = prover,
      .files = *cache->files_,
      .memory = cache->memory_,
      .trim_memory = std::bind_front(&CircuitCache::trim_memory, cache.get()),
      .on_work = options.on_background_work};
  cache->preparer_ = std::make_unique<KeyPreparer>(options.preparing, key_bytes(options), deps);
  cache->unroller_ = std::make_unique<ProgramUnroller>(deps);
  return cache;
}

CircuitCache::CircuitCache(const Options& options, const proofs::Prover& prover)
    : prover_(prover),
      memory_(options.preparing.memory_bytes),
      loaded_({.max_key_bytes = key_bytes(options),
               .max_program_bytes = options.preparing.memory_bytes / 4,
               .on_evict = std::bind_front(&CircuitCache::on_evict, this)}) {}

// With nothing left to evict, neither background thread calls the other's owner while that ends.
CircuitCache::~CircuitCache() {
  loaded_.evict_if([](const FileCache::Id&) { return true; });
}

base::Result<LoadedFileRef> CircuitCache::get(FileKind kind, const std::string& digest,
                                              std::stop_token stop,
                                              const KeyPreparer::Sources& sources) {
  ZKP_CHECK(base::parse_digest_name(digest));
  // The proof is about to need its program, which therefore does not count as idle.
  const LoadedFileRef program =
      kind == FileKind::key ? loaded_.find({FileKind::program, sources.program_digest}) : nullptr;
  ZKP_TRY(LoadedFileRef file, kind == FileKind::key ? get_key(digest, sources, stop)
                                                    : find_or_load({kind, digest}, sources, stop));
  files_->mark_used(digest);
  // As a part of loading, this is not taken for a slow proof, nor the wait of other slots for a stall.
  if (kind == FileKind::program) {
    ZKP_CHECK(unroller_->unroll(digest, sources.circuit, stop));
  }
  trim_memory();
  return file;
}

base::Result<PinnedFile> CircuitCache::map(const std::string& digest, const std::stop_token& stop) {
  ZKP_CHECK(files_->check_storage(digest));
  return files_->get(digest, stop);
}

void CircuitCache::trim_memory() {
  memory_.make_room_for_files(loaded_.trim(memory_.room_for_files()));
}

void CircuitCache::count_proof(const std::string& key_digest, const KeyPreparer::Sources& sources) {
  preparer_->count_proof(key_digest, sources);
  unroller_->count_proof(sources.program_digest, {sources.project, sources.circuit});
}

base::Result<LoadedFileRef> CircuitCache::find_or_load(const FileCache::Id& id,
                                                       const KeyPreparer::Sources& sources,
                                                       const std::stop_token& stop) {
  if (LoadedFileRef file = loaded_.find(id)) return file;
  const std::string digest = KeyPreparer::digest_of(id.name);
  ZKP_CHECK(files_->check_storage(digest));
  const bool is_key = id.kind == FileKind::key;
  const auto load = [&]() -> base::Result<LoadedFileRef> {
    ZKP_TRY(PinnedFile file, files_->get(digest, stop));
    // The prediction for a proof includes its key, but not its program.
    const MemoryBudget::Reservation loading(memory_,
                                            is_key ? 0 : kLoadingFactor * file.bytes().size());
    trim_memory();
    ZKP_TRY(LoadedFileRef loaded, prover_.load(id.kind, std::move(file.mapping)));
    const auto both =
        std::make_shared<std::pair<DiskSpace::Pin, LoadedFileRef>>(file.pin, std::move(loaded));
    return LoadedFileRef(both, both->second.get());
  };
  return loaded_.get(id, stop, load, [&](const LoadedFileRef& file) {
    is_key ? preparer_->add(digest, sources, file) : unroller_->add(digest, sources.project, file);
  });
}

base::Result<LoadedFileRef> CircuitCache::get_key(const std::string& digest,
                                                  const KeyPreparer::Sources& sources,
                                                  const std::stop_token& stop) {
  const KeyUse use{preparer_->id_of(digest, sources), !sources.references_digest.empty()};
  note_use(sources.circuit, use);
  auto key = find_or_load({FileKind::key, use.id}, sources, stop);
  // The circuit may have got other references while its key was being loaded.
  const std::lock_guard lock(mutex_);
  const auto latest = uses_.find(sources.circuit);
  if (latest != uses_.end() && latest->second.id != use.id) drop_if_unused(use);
  return key;
}

void CircuitCache::on_evict(const FileCache::Id& id) {
  id.kind == FileKind::key ? preparer_->drop(id.name) : unroller_->drop(id.name);
}

// Evicts the idle keys and programs that keep this file on the disk.
void CircuitCache::unload(const std::string& name) {
  loaded_.evict_idle([&](const FileCache::Id& id) {
    return KeyPreparer::digest_of(id.name) == name ||
           (id.kind == FileKind::key && preparer_->maps(id.name, name));
  });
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
  loaded_.evict_if(
      [&](const FileCache::Id& id) { return id == FileCache::Id{FileKind::key, use.id}; });
  if (use.has_references) preparer_->remove_cache(use.id);
}

std::vector<std::string> CircuitCache::loaded_keys() const {
  std::vector<std::string> digests;
  for (const std::string& id : loaded_.names(FileKind::key)) {
    std::string digest = KeyPreparer::digest_of(id);
    if (std::ranges::find(digests, digest) == digests.end()) digests.push_back(std::move(digest));
  }
  return digests;
}

}  // namespace zkp::cluster::worker
