#include "prover/engine/one_shot/user_cache.h"

#include <algorithm>
#include <charconv>
#include <fstream>
#include <vector>

#include <fmt/format.h>

#include "base/os/file.h"
#include "base/os/own_folder.h"
#include "base/os/process.h"
#include "base/os/system_random.h"
#include "prover/circom/formats/generic/digest.h"
#include "prover/math/parallel/threads.h"

namespace zkp::prover::engine {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kPrefix = "zkp-";

circom::Digest checksum_of(base::ByteView bytes) {
  return math::parallel::run_on(1, [bytes] { return circom::digest_of(bytes); });
}

}  // namespace

base::Result<std::optional<UserCache>> UserCache::open() {
  std::uint32_t mib = 1024;
  if (const std::string text = base::environment_variable("ZKP_DISK_CACHE_MIB"); !text.empty()) {
    const char* const end = std::to_address(text.end());
    if (std::from_chars(text.data(), end, mib) != std::from_chars_result{end, {}}) {
      base::Error error{base::ErrorCode::invalid_argument,
                        "ZKP_DISK_CACHE_MIB: want a whole number of MiB, or 0 for no cache"};
      error.names_file = true;  // No file is at fault.
      return error;
    }
  }
  fs::path parent = base::environment_variable("XDG_CACHE_HOME");
  if (!parent.is_absolute()) parent = fs::path(base::environment_variable("HOME")) / ".cache";
  if (mib == 0 || !parent.is_absolute()) return {std::nullopt};
  return open(parent / "zkp", std::uint64_t{mib} << 20);
}

std::optional<UserCache> UserCache::open(const fs::path& folder, std::uint64_t max_bytes) {
  // The files decide what a witness is, so nobody else may be able to write them.
  if (!base::make_own_folder(folder)) return std::nullopt;
  return UserCache(folder, max_bytes);
}

// Each version of zkp has its own files, so their formats can change freely.
fs::path UserCache::path_of(const std::string& name) const {
  return folder_ / fmt::format("{}{}-{}", kPrefix, ZKP_VERSION, name);
}

std::optional<base::SharedBytes> UserCache::find(const std::string& name) const {
  const fs::path path = path_of(name);
  auto mapped = base::MappedFile::open(path);
  if (!mapped.ok() || mapped->bytes().size() < sizeof(circom::Digest)) return std::nullopt;
  base::SharedBytes file = base::SharedBytes::of(*std::move(mapped));
  const base::ByteView checksum = file.bytes.last(sizeof(circom::Digest));
  file.bytes = file.bytes.first(file.bytes.size() - checksum.size());
  if (!std::ranges::equal(checksum_of(file.bytes), checksum)) return std::nullopt;
  std::error_code ignored;
  fs::last_write_time(path, fs::file_time_type::clock::now(), ignored);
  return file;
}

// The file is not flushed to the disk, because its checksum shows what a crash has left of it.
void UserCache::store(const std::string& name, std::initializer_list<base::ByteView> parts) const {
  std::uint64_t size_bytes = sizeof(circom::Digest);
  for (const base::ByteView part : parts) size_bytes += part.size();
  if (size_bytes > max_bytes_ / 2) return;
  make_room(size_bytes);
  const fs::path unfinished =
      path_of(fmt::format("{:x}.unfinished", base::SystemRandom().next_u64()));
  std::ofstream file(unfinished, std::ios::binary | std::ios::noreplace);
  if (!file) return;
  for (const base::ByteView part : parts) file << base::as_text(part);
  const auto written = file.flush() ? base::MappedFile::open(unfinished) : base::Error{};
  if (written.ok()) file << base::as_text(checksum_of(written->bytes()));
  file.close();
  std::error_code ignored;
  if (file && written.ok()) fs::rename(unfinished, path_of(name), ignored);
  fs::remove(unfinished, ignored);
}

bool UserCache::is_writable() const { return base::can_write_to(folder_); }

// This also removes what killed processes and other versions have left, but nobody else's files.
void UserCache::make_room(std::uint64_t size_bytes) const {
  // A small file counts as this much, which limits the number of files that each store() lists.
  constexpr std::uint64_t kMinBytes = 1 << 20;
  struct Entry {
    fs::file_time_type used;
    std::uint64_t size_bytes;
    fs::path path;
  };
  std::vector<Entry> entries;
  std::error_code error;
  for (fs::directory_iterator each(folder_, error), end; !error && each != end;
       each.increment(error)) {
    const fs::path& path = each->path();
    if (!path.filename().string().starts_with(kPrefix)) continue;
    std::error_code gone;
    const Entry entry{each->last_write_time(gone),
                      std::max<std::uint64_t>(each->file_size(gone), kMinBytes), path};
    if (path.extension() == ".unfinished" &&
        entry.used < fs::file_time_type::clock::now() - std::chrono::hours(1)) {
      fs::remove(path, gone);
    } else if (!gone) {
      entries.push_back(entry);
    }
  }
  std::ranges::sort(entries, std::greater(), &Entry::used);
  size_bytes = std::max(size_bytes, kMinBytes);
  for (const Entry& entry : entries) {
    size_bytes += entry.size_bytes;
    if (size_bytes > max_bytes_) fs::remove(entry.path, error);
  }
}

}  // namespace zkp::prover::engine
