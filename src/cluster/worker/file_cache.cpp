#include "cluster/worker/file_cache.h"

#include <algorithm>

#include "cluster/worker/failure.h"
#include "cluster/worker/memory_budget.h"

namespace zkp::cluster::worker {

using proofs::FileKind;
using proofs::LoadedFileRef;

LoadedFileRef FileCache::find(const Id& id) {
  const std::lock_guard lock(mutex_);
  return find_locked(id);
}

base::Result<LoadedFileRef> FileCache::get(const Id& id, std::stop_token stop, const Load& load,
                                           const OnLoad& on_load) {
  std::unique_lock lock(mutex_);
  const bool free = changed_.wait(lock, stop, [&] { return !loading_.contains(id); });
  if (!free) return base::Error{base::ErrorCode::cancelled, "the attempt was cancelled"};
  if (LoadedFileRef file = find_locked(id)) return file;
  loading_.insert(id);
  lock.unlock();
  auto entry = catch_bad_alloc([&]() -> base::Result<Entry> {
    ZKP_TRY(const LoadedFileRef file, load());
    const std::uint64_t loaded_bytes = file->memory_bytes();
    on_load(file);
    return Entry{id, {std::make_shared<LoadedFileRef>(file), file.get()}, loaded_bytes};
  });
  lock.lock();
  loading_.erase(id);
  changed_.notify_all();
  if (!entry.ok()) return entry.error();
  ++(id.kind == FileKind::key ? key_loads_ : program_loads_);
  return entries_.emplace_front(*std::move(entry)).file;
}

void FileCache::evict_if(const std::function<bool(const Id& id)>& wanted) {
  std::unique_lock lock(mutex_);
  evict_entries([&](const Entry& entry) { return wanted(entry.id); }, lock);
}

void FileCache::evict_idle(const std::function<bool(const Id& id)>& wanted) {
  std::unique_lock lock(mutex_);
  evict_entries([&](const Entry& entry) { return entry.users() == 0 && wanted(entry.id); }, lock);
}

std::uint64_t FileCache::trim(std::uint64_t max_bytes) {
  std::unique_lock lock(mutex_);
  std::uint64_t in_use = 0;
  for (const Entry& entry : entries_) {
    if (entry.users() > 0) in_use += entry.bytes_in_use();
  }
  std::uint64_t all = in_use, keys = 0, programs = 0;
  const auto is_excess = [&](const Entry& entry) {
    const bool is_key = entry.id.kind == FileKind::key;
    std::uint64_t& sum = is_key ? keys : programs;
    const bool is_first = sum == 0;
    const std::uint64_t bytes = entry.file->memory_bytes();
    sum += bytes;
    if (entry.users() > 0) return false;
    if (!is_first && sum > (is_key ? options_.max_key_bytes : options_.max_program_bytes)) {
      return true;
    }
    if (all + bytes > max_bytes) return true;
    all += bytes;
    return false;
  };
  evict_entries(is_excess, lock);
  return in_use;
}

std::size_t FileCache::loads(FileKind kind) const {
  const std::lock_guard lock(mutex_);
  return kind == FileKind::key ? key_loads_ : program_loads_;
}

std::vector<std::string> FileCache::names(FileKind kind) const {
  const std::lock_guard lock(mutex_);
  std::vector<std::string> found;
  for (const Entry& entry : entries_) {
    if (entry.id.kind == kind) found.push_back(entry.id.name);
  }
  return found;
}

std::uint64_t FileCache::Entry::bytes_in_use() const {
  const std::uint64_t bytes = file->memory_bytes();
  if (id.kind == FileKind::key) return bytes - std::min(bytes, loaded_bytes);
  return bytes + users() * file->running_bytes();
}

// REQUIRES: the caller holds mutex_.
LoadedFileRef FileCache::find_locked(const Id& id) {
  const auto found = std::ranges::find(entries_, id, &Entry::id);
  if (found == entries_.end()) return nullptr;
  entries_.splice(entries_.begin(), entries_, found);
  return found->file;
}

// Asks `wanted` about each entry in order. Releases the lock before it frees the files, because
// that can take long.
void FileCache::evict_entries(const std::function<bool(const Entry& entry)>& wanted,
                              std::unique_lock<std::mutex>& lock) {
  std::list<Entry> evicted;
  for (auto next = entries_.begin(); next != entries_.end();) {
    const auto entry = next++;
    if (!wanted(*entry)) continue;
    options_.on_evict(entry->id);
    evicted.splice(evicted.end(), entries_, entry);
  }
  lock.unlock();
  if (evicted.empty()) return;
  evicted.clear();
  release_freed_memory();
}

}  // namespace zkp::cluster::worker
