#include "prover/engine/cache_beside_key.h"

#include "base/os/file.h"

namespace zkp::prover::engine {

CacheBesideKey::CacheBesideKey(const std::string& key_path, Timing timing, unsigned threads)
    : path_(cache_path_of(key_path)), threads_(threads) {
  auto cache = Cache::read_beside(key_path, threads, Cache::map_file, base::MappedFile::evict);
  if (cache.ok() && !*cache) return;
  const base::Status usable = cache.ok() ? (*cache)->check_serves(timing) : cache.error();
  if (usable.ok()) {
    cache_ = *std::move(cache);
  } else {
    problem_ = usable.error();
  }
}

void CacheBesideKey::use_for(const WitnessProgram& program) const {
  if (cache_) cache_->use_for(program);
}

base::Result<std::unique_ptr<const systems::LoadedKey>> CacheBesideKey::load_key(
    base::ByteView zkey, std::string_view system) {
  if (!cache_) return engine::load_key(zkey, threads_, system, PointCheck::for_one_proof);
  const auto part = cache_->part_of_key(zkey, threads_, base::MappedFile::evict);
  ZKP_TRY(auto key, engine::load_key(zkey, threads_, system,
                                     part.ok() ? PointCheck::skipped : PointCheck::for_one_proof));
  const base::Status used = part.ok() ? key->use_cache(*part, cache_->file()) : part.error();
  if (!used.ok()) problem_ = used.error();
  return key;
}

std::optional<base::Error> CacheBesideKey::why_unused(const systems::LoadedKey& key) const {
  if (!cache_ || key.cache_state() != systems::CacheState::refuted) return problem_;
  return base::Error{
      base::ErrorCode::data_loss,
      "it gave an invalid proof, perhaps because it was made with another .r1cs or .wasm"};
}

}  // namespace zkp::prover::engine
