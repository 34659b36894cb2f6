#include "bindings/held_key.h"

#include <utility>

#include "bindings/host_boundary.h"
#include "files/about_file.h"

namespace zkp::bindings {

namespace engine = prover::engine;

namespace {

base::Error unusable(const std::string& name, const base::Error& error) {
  return files::about_file(name, error.with(base::Reason::unusable_cache, base::Subject::cache));
}

}  // namespace

base::Result<base::SharedBytes> KeyCache::read(const std::string& path) {
  ZKP_TRY(auto file, files::HeldFile::read(path, files::Kind::cache));
  return base::SharedBytes::of(std::move(file));
}

base::Status KeyCache::use(base::SharedBytes file, const std::string& name,
                           const prover::Job& job) {
  auto cache = engine::Cache::read(std::move(file), job.threads);
  if (!cache.ok()) return unusable(name, cache.error());
  return install({*std::move(cache), name}, job);
}

base::Status KeyCache::install(InUse next, const prover::Job& job) {
  const std::scoped_lock replacing(replacing_);
  if (job.stop.stop_requested()) return base::Error{base::ErrorCode::cancelled, "cancelled"};
  auto shared = std::make_shared<const InUse>(std::move(next));
  const base::Status used = shared->cache.use_for(key_, job.threads);
  if (!used.ok()) return unusable(shared->name, used.error());
  decltype(in_use_) replaced = std::move(shared);  // The old cache is freed after unlocking.
  const std::scoped_lock lock(mutex_);
  std::swap(in_use_, replaced);
  return {};
}

void KeyCache::use_beside(const std::string& key_path, const prover::Job& job) {
  const std::string path = engine::cache_path_of(key_path);
  const base::Status used = without_exceptions([&]() -> base::Status {
    ZKP_TRY(auto cache, engine::Cache::read_beside(key_path, job.threads, read));
    return cache ? install({*std::move(cache), path}, job) : base::Status();
  });
  if (used.ok()) return;
  const std::scoped_lock lock(mutex_);
  in_use_ = files::about_file(path, used.error());
}

base::Result<std::shared_ptr<const KeyCache::InUse>> KeyCache::in_use() const {
  const std::scoped_lock lock(mutex_);
  if (in_use_.ok() && key_.cache_state() == prover::systems::CacheState::refuted) {
    in_use_ = unusable((*in_use_)->name, {base::ErrorCode::data_loss, "it gave an invalid proof"});
  }
  return in_use_;
}

base::Result<HeldKey> HeldKey::load(files::HeldFile file, unsigned threads) {
  ZKP_TRY(auto key, prover::engine::load_key(file.bytes(), threads));
  return of(std::move(file), std::move(key));
}

base::Result<HeldKey> HeldKey::of(files::HeldFile file,
                                  std::unique_ptr<const prover::systems::LoadedKey> key) {
  auto cache = std::make_unique<KeyCache>(*key);
  ZKP_TRY(auto flaws, prover::engine::find_flaws({.zkey = file.bytes()}));
  return HeldKey{std::move(file), std::move(key), std::move(cache), std::move(flaws)};
}

base::Result<HeldKey> HeldKey::open(const char* path, const prover::Job& job) {
  ZKP_TRY(auto file, files::HeldFile::read(path, files::Kind::zkey));
  ZKP_TRY_FILE(HeldKey held, path, load(std::move(file), job.threads));
  held.cache->use_beside(path, job);
  return held;
}

}  // namespace zkp::bindings
