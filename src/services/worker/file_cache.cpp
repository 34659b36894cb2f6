#include "services/worker/file_cache.h"

#include <algorithm>

namespace zkp::services::worker {

using prover::LoadedFileRef;

base::Result<LoadedFileRef> FileCache::get(const std::string& id, std::stop_token stop,
                                           const OnLoad& on_load) {
  std::unique_lock lock(mutex_);
  const bool free = changed_.wait(lock, stop, [&] { return !loading_.contains(id); });
  if (!free) return base::Error{base::ErrorCode::cancelled, "the attempt was cancelled"};
  if (LoadedFileRef file = find(id)) return file;
  loading_.insert(id);
  lock.unlock();
  base::Result<LoadedFileRef> loaded = load_(id, std::move(stop));
  if (loaded.ok() && on_load) on_load(*loaded);
  lock.lock();
  loading_.erase(id);
  changed_.notify_all();
  if (!loaded.ok()) return loaded;
  ++loads_;
  entries_.push_front({id, *loaded});
  evict_excess();
  return loaded;
}

void FileCache::evict(const std::string& id) {
  const std::lock_guard lock(mutex_);
  const auto found = std::ranges::find(entries_, id, &Entry::id);
  if (found == entries_.end()) return;
  if (on_evict_) on_evict_(id);
  entries_.erase(found);
}

void FileCache::trim() {
  const std::lock_guard lock(mutex_);
  evict_excess();
}

std::size_t FileCache::loads() const {
  const std::lock_guard lock(mutex_);
  return loads_;
}

std::vector<std::string> FileCache::ids() const {
  const std::lock_guard lock(mutex_);
  std::vector<std::string> ids;
  for (const Entry& entry : entries_) ids.push_back(entry.id);
  return ids;
}

LoadedFileRef FileCache::find(const std::string& id) {
  const auto found = std::ranges::find(entries_, id, &Entry::id);
  if (found == entries_.end()) return nullptr;
  entries_.splice(entries_.begin(), entries_, found);
  return found->file;
}

void FileCache::evict_excess() {
  // Sizes can change while this runs, so each is read once.
  std::uint64_t sum = 0;
  for (auto kept = entries_.begin(); kept != entries_.end(); ++kept) {
    sum += kept->file->memory_bytes();
    if (kept != entries_.begin() && sum > max_bytes_) {
      if (on_evict_) std::for_each(kept, entries_.end(), [&](auto& old) { on_evict_(old.id); });
      entries_.erase(kept, entries_.end());
      break;
    }
  }
}

}  // namespace zkp::services::worker
