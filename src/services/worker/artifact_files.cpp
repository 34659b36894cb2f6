#include "services/worker/artifact_files.h"

#include <algorithm>
#include <chrono>
#include <vector>

#include <fmt/format.h>

#include "base/crypto/sha256.h"
#include "base/log/log.h"
#include "base/os/folder.h"
#include "base/os/new_file.h"
#include "network/s3/errors.h"

namespace zkp::services::worker {
namespace {

using base::Error;
using base::ErrorCode;
using base::MappedFile;
using std::filesystem::path;

constexpr std::string_view kPrefix = "sha256:";
constexpr const char* kPart = ".part";         // The suffix of an unfinished download.
constexpr std::chrono::seconds kMaxPause{60};  // The longest pause after a storage error.
constexpr std::size_t kPieceBytes = 4 << 20;

template <class T>
base::Result<T> on_disk(base::Result<T> result) {
  if (result.ok()) return result;
  return disk_error(result.error());
}

Error cancelled() { return {ErrorCode::cancelled, "the file is no longer needed"}; }

// Files are read once before they are mapped, because a bad sector in a mapping kills the process.
base::Status read_pieces(const base::File& file, const base::Append& use) {
  base::Bytes piece(std::min<std::uint64_t>(file.size_bytes(), kPieceBytes));
  for (std::uint64_t offset = 0; offset < file.size_bytes(); offset += piece.size()) {
    ZKP_TRY(const std::size_t size, file.read(offset, piece));
    ZKP_CHECK(use(base::ByteView(piece).first(size)));
  }
  return {};
}

// Returns whether the file can be read and has this digest. This takes seconds for a large file.
base::Result<bool> has_digest(const path& place, const std::string& digest,
                              const std::stop_token& stop) {
  ZKP_TRY(const base::File file, on_disk(base::File::open(place)));
  base::Sha256Stream stream;
  const base::Status read = read_pieces(file, [&](base::ByteView piece) -> base::Status {
    if (stop.stop_requested()) return cancelled();
    stream.update(piece);
    return {};
  });
  if (read.ok()) return base::digest_name(stream.finish()) == digest;
  if (read.error().code == ErrorCode::cancelled) return read.error();
  base::log_warning("{}", read.error().message);
  return false;
}

}  // namespace

base::Result<std::unique_ptr<ArtifactFiles>> ArtifactFiles::open(Options options, Fetch fetch) {
  ZKP_CHECK(base::make_folder(options.folder));
  return std::unique_ptr<ArtifactFiles>(new ArtifactFiles(std::move(options), std::move(fetch)));
}

base::Result<MappedFile> ArtifactFiles::get(const std::string& digest, std::stop_token stop) {
  ZKP_CHECK(base::parse_digest_name(digest));  // The digest's digits become the name of a file.
  const path file = path_of(digest);
  {
    std::unique_lock lock(mutex_);
    if (!changed_.wait(lock, stop, [&] { return !in_use_.contains(file); })) return cancelled();
    in_use_.insert(file);
  }
  auto mapped = find_or_fetch(file, digest, stop);
  const std::lock_guard lock(mutex_);
  if (mapped.ok()) trim();
  in_use_.erase(file);
  changed_.notify_all();
  return mapped;
}

base::Result<MappedFile> ArtifactFiles::store_derived(const std::string& name,
                                                      base::ByteView content,
                                                      const std::stop_token& stop) {
  ZKP_TRY(base::NewFile out, base::NewFile::create(path_of(name)));
  for (std::size_t done = 0; done < content.size(); done += kPieceBytes) {
    if (stop.stop_requested()) return cancelled();
    ZKP_CHECK(out.append(content.subspan(done, std::min(kPieceBytes, content.size() - done))));
  }
  ZKP_CHECK(out.save());
  auto mapped = MappedFile::open(path_of(name));
  const std::lock_guard lock(mutex_);
  trim();
  return mapped;
}

base::Result<MappedFile> ArtifactFiles::find_derived(const std::string& name) const {
  ZKP_TRY(const base::File file, base::File::open(path_of(name)));
  ZKP_CHECK(read_pieces(file, [](base::ByteView) { return base::Status(); }));
  return MappedFile::open(path_of(name));
}

void ArtifactFiles::remove_derived(const std::string& name) const {
  std::error_code ignored;
  std::filesystem::remove(path_of(name), ignored);
}

void ArtifactFiles::mark_used(const std::string& name) const { base::touch(path_of(name)); }

path ArtifactFiles::path_of(const std::string& name) const {
  return options_.folder / name.substr(kPrefix.size());
}

base::Result<MappedFile> ArtifactFiles::find_or_fetch(const path& file, const std::string& digest,
                                                      const std::stop_token& stop) {
  std::error_code error;
  if (!std::filesystem::exists(file, error)) ZKP_CHECK(fetch_to(file, digest, stop));
  // The disk may have damaged the file since it was fetched.
  ZKP_TRY(const bool is_intact, has_digest(file, digest, stop));
  if (is_intact) return MappedFile::open(file);
  std::filesystem::remove(file, error);
  return Error{ErrorCode::data_loss,
               fmt::format("the file {} is damaged; it is removed, and fetched again for the "
                           "next attempt",
                           file.filename().native())};
}

base::Status ArtifactFiles::check_storage(const std::string& digest) {
  const std::lock_guard lock(mutex_);
  const auto failure = failures_.find(digest);
  if (failure == failures_.end() || failure->second.until <= std::chrono::steady_clock::now()) {
    return {};
  }
  return failure->second.error;
}

base::Status ArtifactFiles::fetch_to(const path& file, const std::string& digest,
                                     const std::stop_token& stop) {
  using std::chrono::steady_clock;
  ZKP_CHECK(check_storage(digest));
  std::unique_lock lock(mutex_);
  if (failures_.contains(digest)) failures_.at(digest).until = steady_clock::time_point::max();
  lock.unlock();
  const auto start = steady_clock::now();
  base::Status fetched = fetch_rest(file, digest, stop);
  const auto end = steady_clock::now();
  lock.lock();
  failures_.erase(digest);
  if (!fetched.ok() && network::s3::is_storage_error(fetched.error())) {
    const auto pause = std::min<steady_clock::duration>(2 * (end - start), kMaxPause);
    failures_[digest] = {fetched.error(), end + pause};
  }
  return fetched;
}

// Downloads the file, and resumes where an earlier transfer ended.
base::Status ArtifactFiles::fetch_rest(const path& file, const std::string& digest,
                                       const std::stop_token& stop) {
  const path part = file.string() + kPart;
  ZKP_TRY(base::NewFile out, on_disk(base::NewFile::resume(part)));
  base::log_info("Fetching {} from byte {}", digest, out.size_bytes());
  const auto keep = [&](base::ByteView piece) {
    {
      const std::lock_guard lock(mutex_);
      failures_.erase(digest);
    }
    return on_disk(out.append(piece));
  };
  ZKP_CHECK(fetch_with_retries(fetch_, digest, out.size_bytes(), keep, stop));
  ZKP_TRY(const bool is_intact, has_digest(part, digest, stop));
  if (is_intact) return on_disk(out.save_as(file));
  std::error_code ignored;
  std::filesystem::remove(part, ignored);
  return Error{ErrorCode::data_loss, fmt::format("the received file does not match {}", digest)};
}

// Evicts the least recently used files, including partial downloads of earlier processes.
// REQUIRES: the caller holds mutex_.
void ArtifactFiles::trim() {
  struct File {
    path place;
    std::filesystem::file_time_type used;
    std::uint64_t size_bytes;
  };
  std::vector<File> files;
  std::uint64_t sum = 0;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(options_.folder, error)) {
    files.push_back({entry.path(), entry.last_write_time(error), entry.file_size(error)});
    sum += files.back().size_bytes;
  }
  std::ranges::sort(files, {}, &File::used);
  for (const File& file : files) {
    if (sum <= options_.max_bytes) return;
    path finished = file.place;
    if (finished.extension() == kPart) finished.replace_extension();
    if (in_use_.contains(finished)) continue;
    if (std::filesystem::remove(file.place, error)) sum -= file.size_bytes;
  }
}

}  // namespace zkp::services::worker
