#include "cluster/worker/disk_space.h"

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "base/os/file_calls.h"
#include "base/os/new_file.h"

namespace zkp::cluster::worker {
namespace {

namespace fs = std::filesystem;

constexpr std::uint64_t kBlockBytes = 4096;
// So much of the disk stays free for results, but at most a sixteenth of it.
constexpr std::uint64_t kResultsBytes = 16 << 20;
constexpr std::chrono::hours kStaleAfter{24};

std::uint64_t in_blocks(std::uint64_t bytes) {
  return (bytes + kBlockBytes - 1) / kBlockBytes * kBlockBytes;
}

// Calls `use(path, bytes, time)` for each file of the folders.
template <class Use>
void list_files(const std::vector<fs::path>& folders, const Use& use) {
  for (const fs::path& folder : folders) {
    std::error_code error, gone;
    for (fs::directory_iterator file(folder, error), end; !error && file != end;
         file.increment(error)) {
      const std::uint64_t bytes = file->file_size(gone);
      if (!gone) use(file->path(), in_blocks(bytes), file->last_write_time(gone));
    }
  }
}

}  // namespace

DiskSpace::DiskSpace(Options options) : options_(std::move(options)) {
  scan();
  std::unique_lock lock(mutex_);
  evict(victims_for({}), std::max(excess_bytes(), missing_free_bytes(0)), lock);
}

DiskSpace::~DiskSpace() { save_uses(); }

DiskSpace::Pin DiskSpace::pin(const fs::path& file, const Owner& owner) {
  const std::lock_guard lock(mutex_);
  File& known = files_[file];
  if (!owner) known.is_task_file = true;
  if (known.is_task_file) {
    known.owner.reset();
  } else if (!known.owner || known.owner->empty()) {
    known.owner = owner;
  }
  Pin held = known.pin.lock();
  if (!held) known.pin = held = std::make_shared<const char>();
  return held;
}

void DiskSpace::mark_used(const fs::path& file) {
  const std::lock_guard lock(uses_mutex_);
  unsaved_uses_[file] = std::chrono::steady_clock::now();
}

void DiskSpace::save_uses() {
  std::unique_lock lock(uses_mutex_);
  const auto uses = std::exchange(unsaved_uses_, {});
  lock.unlock();
  for (const auto& [file, time] : uses) base::touch(file, std::chrono::steady_clock::now() - time);
}

void DiskSpace::scan() {
  save_uses();
  const std::lock_guard lock(mutex_);
  kept_bytes_ = 0;
  list_files(options_.kept_folders,
             [&](const fs::path&, std::uint64_t bytes, auto) { kept_bytes_ += bytes; });
  std::map<fs::path, File> found;
  list_files(options_.folders, [&](const fs::path& path, std::uint64_t bytes, auto used) {
    File& file = found[path];
    if (const auto known = files_.extract(path)) file = known.mapped();
    // A pinned file may have reserved more than it has written.
    file.bytes = file.pin.expired() ? bytes : std::max(file.bytes, bytes);
    file.used = used;
    // Derived files and abandoned downloads have an extension. Their project may be unknown.
    if (path.has_extension() && file.pin.expired() && !file.owner) file.owner = "";
  });
  // A deleted file occupies the disk for as long as it is mapped.
  std::erase_if(files_, [](const auto& each) { return each.second.pin.expired(); });
  files_.merge(found);
}

base::Status DiskSpace::reserve(const fs::path& file, const Growth& growth, const Owner& owner) {
  const std::uint64_t missing =
      missing_free_bytes(in_blocks(growth.to_bytes) - in_blocks(growth.from_bytes));
  std::unique_lock lock(mutex_);
  files_[file].bytes = in_blocks(growth.to_bytes);
  const std::uint64_t wanted = std::max(excess_bytes(), missing);
  if (wanted == 0) return {};
  const std::uint64_t needed = owner ? wanted : missing;
  const std::vector<Victim> victims = victims_for(owner);
  std::uint64_t possible = 0;
  for (const Victim& victim : victims) possible += victim.bytes;
  if (possible >= needed && evict(victims, wanted, lock) >= needed) return {};
  files_[file].bytes = in_blocks(growth.from_bytes);
  if (missing == wanted || !owner) return base::file_error(file, "write", ENOSPC);
  return base::Error{base::ErrorCode::resource_exhausted,
                     fmt::format("{}: the limit of {} MiB for the worker's files is reached",
                                 file.native(), options_.max_bytes >> 20)};
}

bool DiskSpace::evict_more(std::uint64_t bytes, const Owner& owner) {
  std::unique_lock lock(mutex_);
  return evict(victims_for(owner), std::max(bytes, kBlockBytes), lock) > 0;
}

// A disk that does not tell its size counts as large enough.
std::uint64_t DiskSpace::missing_free_bytes(std::uint64_t wanted_bytes) const {
  std::error_code error;
  const fs::space_info disk =
      options_.measure ? options_.measure() : fs::space(options_.folders.front(), error);
  if (error || disk.capacity == 0) return 0;
  const std::uint64_t needed =
      wanted_bytes + std::min<std::uint64_t>(kResultsBytes, disk.capacity / 16);
  return needed - std::min<std::uint64_t>(needed, disk.available);
}

// REQUIRES: the caller holds mutex_.
std::uint64_t DiskSpace::excess_bytes() const {
  std::uint64_t sum = kept_bytes_;
  for (const auto& [path, file] : files_) sum += file.bytes;
  return sum - std::min(sum, options_.max_bytes);
}

// Returns the files that may give way to one of this owner, in the order of their eviction. A cache
// replaces no pinned file, and takes from other projects only what they have more than its own.
// Otherwise, caches would push each other out for ever. REQUIRES: the caller holds mutex_.
std::vector<DiskSpace::Victim> DiskSpace::victims_for(const Owner& owner) const {
  struct Candidate {
    const fs::path* path;
    const File* file;
    // For a cache, this is the size of its project's caches, without those that were used earlier.
    std::uint64_t project_bytes = 0;
    bool is_stale = false;
  };
  std::vector<Candidate> candidates;
  candidates.reserve(files_.size());
  for (const auto& [path, file] : files_) candidates.push_back({&path, &file});
  std::ranges::sort(candidates, std::greater{},
                    [](const Candidate& each) { return each.file->used; });
  const auto stale_before = fs::file_time_type::clock::now() - kStaleAfter;
  std::map<std::string, std::uint64_t> sums;
  for (Candidate& each : candidates) {
    each.is_stale = each.file->used < stale_before && each.file->pin.expired();
    if (each.file->owner) each.project_bytes = sums[*each.file->owner] += each.file->bytes;
  }
  if (owner) {
    const std::uint64_t own_bytes = sums[*owner];
    std::erase_if(candidates, [&](const Candidate& each) {
      const bool yields =
          each.is_stale || each.file->owner == owner || each.project_bytes > own_bytes;
      return !yields || !each.file->pin.expired();
    });
  }
  std::ranges::sort(candidates, {}, [](const Candidate& each) {
    return std::tuple(!each.is_stale, UINT64_MAX - each.project_bytes, each.file->used);
  });
  std::vector<Victim> victims;
  for (const Candidate& each : candidates) {
    // A pinned file with an extension and without an owner is a download in progress.
    const bool is_download = each.path->has_extension() && !each.file->owner;
    if (each.file->bytes > 0 && !is_download) victims.push_back({*each.path, each.file->bytes});
  }
  return victims;
}

// Returns the freed bytes. It counts them itself, because some disks report free space late.
std::uint64_t DiskSpace::evict(const std::vector<Victim>& victims, std::uint64_t wanted_bytes,
                               std::unique_lock<std::mutex>& lock) {
  const auto is_pinned = [&](const fs::path& file) {
    const auto known = files_.find(file);
    return known != files_.end() && !known->second.pin.expired();
  };
  std::uint64_t freed = 0;
  for (const Victim& victim : victims) {
    if (freed >= wanted_bytes) break;
    if (is_pinned(victim.file) && options_.unload) {
      lock.unlock();
      options_.unload(victim.file);
      lock.lock();
    }
    if (is_pinned(victim.file)) continue;
    std::error_code error;
    if (fs::remove(victim.file, error)) freed += victim.bytes;
    if (!error) files_.erase(victim.file);
  }
  return freed;
}

}  // namespace zkp::cluster::worker
