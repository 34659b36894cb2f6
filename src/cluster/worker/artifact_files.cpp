#include "cluster/worker/artifact_files.h"

#include <algorithm>
#include <chrono>

#include <fmt/format.h>

#include "base/crypto/sha256.h"
#include "base/log/log.h"
#include "base/os/file_calls.h"
#include "base/os/folder.h"
#include "base/os/new_file.h"
#include "cluster/worker/failure.h"
#include "io/s3/errors.h"

namespace zkp::cluster::worker {
namespace {

using base::Error;
using base::ErrorCode;
using base::MappedFile;
using std::filesystem::path;

constexpr std::string_view kPrefix = "sha256:";
constexpr const char* kPart = ".part";         // The suffix of an unfinished file.
constexpr std::chrono::seconds kMaxPause{60};  // The longest pause after a storage error.
constexpr std::size_t kPieceBytes = 4 << 20;
constexpr std::size_t kMaxFailures = 1024;  // So many failed downloads are remembered.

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

path part_of(const path& file) { return file.native() + kPart; }

void remove_if_present(const path& file) {
  std::error_code ignored;
  std::filesystem::remove(file, ignored);
}

DiskSpace::Options space_for(const ArtifactFiles::Options& options) {
  DiskSpace::Options space{.folders = {options.folder},
                           .kept_folders = options.kept_folders,
                           .max_bytes = options.max_bytes,
                           .measure = options.measure};
  if (!options.programs_folder.empty()) space.folders.push_back(options.programs_folder);
  if (!options.unload) return space;
  space.unload = [unload = options.unload](const path& file) {
    unload(std::string(kPrefix) + file.filename().native());
  };
  return space;
}

}  // namespace

base::Result<std::unique_ptr<ArtifactFiles>> ArtifactFiles::open(Options options, Fetch fetch) {
  ZKP_CHECK(base::make_folder(options.folder));
  return std::unique_ptr<ArtifactFiles>(new ArtifactFiles(std::move(options), std::move(fetch)));
}

ArtifactFiles::ArtifactFiles(Options options, Fetch fetch)
    : options_(std::move(options)), fetch_(std::move(fetch)), space_(space_for(options_)) {}

base::Result<PinnedFile> ArtifactFiles::get(const std::string& digest, std::stop_token stop,
                                            const DiskSpace::Owner& owner) {
  ZKP_CHECK(base::parse_digest_name(digest));  // The digest's digits become the name of a file.
  DiskSpace::Pin pin = space_.pin(path_of(digest), owner);
  std::unique_lock lock(mutex_);
  if (!changed_.wait(lock, stop, [&] { return !in_use_.contains(digest); })) return cancelled();
  in_use_.insert(digest);
  lock.unlock();
  auto mapped = catch_bad_alloc([&] { return find_or_fetch(digest, owner, stop); });
  lock.lock();
  in_use_.erase(digest);
  changed_.notify_all();
  if (!mapped.ok()) return mapped.error();
  return PinnedFile{std::move(pin), *std::move(mapped)};
}

base::Result<PinnedFile> ArtifactFiles::store_derived(const std::string& name,
                                                      const std::string& project,
                                                      base::ByteView content,
                                                      const std::stop_token& stop) {
  Writing writing{.file = path_of(name), .owner = project, .min_bytes = content.size()};
  DiskSpace::Pin pin = space_.pin(writing.file, project);
  remove_if_present(part_of(writing.file));  // An earlier process may have had other content.
  const auto copy = [&](std::uint64_t offset, const Sink& sink) -> base::Status {
    for (std::size_t done = offset; done < content.size(); done += kPieceBytes) {
      if (stop.stop_requested()) return cancelled();
      ZKP_CHECK(sink(content.subspan(done, std::min(kPieceBytes, content.size() - done))));
    }
    return {};
  };
  const base::Status written = write(writing, copy);
  if (!written.ok()) {
    remove_if_present(part_of(writing.file));
    return written.error();
  }
  ZKP_TRY(MappedFile mapping, MappedFile::open(writing.file));
  return PinnedFile{std::move(pin), std::move(mapping)};
}

base::Result<PinnedFile> ArtifactFiles::find_derived(const std::string& name,
                                                     const std::string& project) {
  ZKP_TRY(const base::File file, base::File::open(path_of(name)));
  DiskSpace::Pin pin = space_.pin(path_of(name), project);
  ZKP_CHECK(read_pieces(file, [](base::ByteView) { return base::Status(); }));
  ZKP_TRY(MappedFile mapping, MappedFile::open(path_of(name)));
  base::touch(path_of(name));
  return PinnedFile{std::move(pin), std::move(mapping)};
}

void ArtifactFiles::remove_derived(const std::string& name) const {
  remove_if_present(path_of(name));
}

void ArtifactFiles::mark_used(const std::string& name) { space_.mark_used(path_of(name)); }

path ArtifactFiles::path_of(const std::string& name) const {
  const bool is_apart = name.ends_with(kUnrolledSuffix) && !options_.programs_folder.empty();
  return (is_apart ? options_.programs_folder : options_.folder) / name.substr(kPrefix.size());
}

base::Result<MappedFile> ArtifactFiles::find_or_fetch(const std::string& digest,
                                                      const DiskSpace::Owner& owner,
                                                      const std::stop_token& stop) {
  const path file = path_of(digest);
  std::error_code error;
  if (!std::filesystem::exists(file, error)) ZKP_CHECK(fetch_unless_failing(digest, owner, stop));
  // The disk may have damaged the file since it was fetched.
  ZKP_TRY(const bool is_intact, has_digest(file, digest, stop));
  if (is_intact) {
    base::touch(file);
    return MappedFile::open(file);
  }
  remove_if_present(file);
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

base::Status ArtifactFiles::fetch_unless_failing(const std::string& digest,
                                                 const DiskSpace::Owner& owner,
                                                 const std::stop_token& stop) {
  using std::chrono::steady_clock;
  ZKP_CHECK(check_storage(digest));
  std::unique_lock lock(mutex_);
  if (failures_.contains(digest)) failures_.at(digest).until = steady_clock::time_point::max();
  lock.unlock();
  const auto start = steady_clock::now();
  base::Status fetched = fetch_rest(digest, owner, stop);
  const auto end = steady_clock::now();
  lock.lock();
  failures_.erase(digest);
  if (!fetched.ok() && io::s3::is_storage_error(fetched.error())) {
    if (failures_.size() >= kMaxFailures) failures_.erase(failures_.begin());
    const auto pause = std::min<steady_clock::duration>(2 * (end - start), kMaxPause);
    failures_[digest] = {fetched.error(), end + pause};
  }
  return fetched;
}

// Downloads the file, and resumes where an earlier transfer ended.
base::Status ArtifactFiles::fetch_rest(const std::string& digest, const DiskSpace::Owner& owner,
                                       const std::stop_token& stop) {
  const auto check = [&](const path& part) -> base::Status {
    ZKP_TRY(const bool is_intact, has_digest(part, digest, stop));
    if (is_intact) return {};
    remove_if_present(part);
    return Error{ErrorCode::data_loss, fmt::format("the received file does not match {}", digest)};
  };
  Writing writing{.file = path_of(digest), .owner = owner, .check = check};
  {
    const std::lock_guard lock(mutex_);
    if (const auto known = min_bytes_.extract(digest)) writing.min_bytes = known.mapped();
  }
  base::Status written = write(writing, [&](std::uint64_t offset, const Sink& sink) {
    base::log_info("Fetching {} from byte {}", digest, offset);
    const auto keep = [&](base::ByteView piece) {
      {
        const std::lock_guard lock(mutex_);
        failures_.erase(digest);
      }
      return sink(piece);
    };
    return fetch_with_retries(fetch_, digest, offset, keep, stop);
  });
  if (writing.has_no_room) {
    const std::lock_guard lock(mutex_);
    if (min_bytes_.size() >= kMaxFailures) min_bytes_.erase(min_bytes_.begin());
    min_bytes_[digest] = writing.min_bytes;
  }
  return written;
}

// A disk can be full although it has reported free space: it may have a quota or lack inodes, and
// other programs write to it too. Each further try then evicts twice as much as the one before.
base::Status ArtifactFiles::write(Writing& writing, const Source& source) {
  base::Status written;
  {
    const DiskSpace::Pin pin = space_.pin(part_of(writing.file), writing.owner);
    space_.scan();
    for (std::uint64_t bytes = 64 << 10;; bytes = std::min(2 * bytes, UINT64_MAX / 4)) {
      bool is_disk_full = false;
      written = write_rest(writing, source, is_disk_full);
      if (!is_disk_full) break;
      writing.has_no_room = !space_.evict_more(bytes, writing.owner);
      if (writing.has_no_room) break;
    }
    if (writing.has_no_room) remove_if_present(part_of(writing.file));
  }
  space_.scan();
  return written;
}

base::Status ArtifactFiles::write_rest(Writing& writing, const Source& source, bool& is_disk_full) {
  const path part = part_of(writing.file);
  const auto noted = [&](auto result) {
    is_disk_full = !result.ok() && result.error().code == ErrorCode::resource_exhausted;
    return on_disk(std::move(result));
  };
  ZKP_CHECK(noted(base::make_folder(part.parent_path())));
  ZKP_TRY(base::NewFile out, noted(base::NewFile::resume(part)));
  const auto reserve = [&](std::size_t piece_bytes) {
    writing.min_bytes = std::max(writing.min_bytes, out.size_bytes() + piece_bytes);
    base::Status room = space_.reserve(part, {out.size_bytes(), writing.min_bytes}, writing.owner);
    writing.has_no_room = !room.ok();
    return on_disk(std::move(room));
  };
  ZKP_CHECK(reserve(0));
  ZKP_CHECK(source(out.size_bytes(), [&](base::ByteView piece) -> base::Status {
    ZKP_CHECK(reserve(piece.size()));
    return noted(out.append(piece));
  }));
  if (writing.check) ZKP_CHECK(writing.check(part));
  return noted(out.save_as(writing.file));
}

}  // namespace zkp::cluster::worker
