#pragma once

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <span>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "base/os/descriptor.h"
#include "base/result.h"

// Reads files. new_file.h writes them, and folder.h creates and locks folders.
//
// Errors name the file, the step that failed and the reason: "/data/owner: cannot write: No space
// left on device". The codes are not_found (there is no file to read), resource_exhausted (the disk
// is full) and unavailable (all other failures).
namespace zkp::base {

// Represents a regular file that is open for reading. This class is thread-safe.
class File {
 public:
  // Fails with invalid_argument if `path` is not a regular file.
  static Result<File> open(const std::filesystem::path& path);

  // These return the file's size and its permission bits at the time when it was opened.
  [[nodiscard]] std::uint64_t size_bytes() const { return size_bytes_; }
  [[nodiscard]] unsigned mode() const { return mode_; }

  // Reads at `offset` until `out` is full or the file ends. Returns the number of bytes read.
  [[nodiscard]] Result<std::size_t> read(std::uint64_t offset, std::span<std::uint8_t> out) const;

 private:
  friend class MappedFile;
  File(std::filesystem::path path, Descriptor descriptor, std::uint64_t size_bytes, unsigned mode)
      : path_(std::move(path)),
        descriptor_(std::move(descriptor)),
        size_bytes_(size_bytes),
        mode_(mode) {}

  std::filesystem::path path_;
  Descriptor descriptor_;
  std::uint64_t size_bytes_;
  unsigned mode_;
};

// Returns the content of a small file. Fails with too_large if it has more than `max_bytes`.
Result<std::string> read_file(const std::filesystem::path& path,
                              std::uint64_t max_bytes = std::uint64_t{64} << 20);

// Returns a text that changes whenever one of the files is written or replaced.
std::string stamp_of(const std::vector<std::filesystem::path>& files);

// Maps a file read-only for the lifetime of this object. This class is thread-safe.
// REQUIRES: nobody truncates the file, because reading past its new end would kill the process.
// write_file() is safe, because it replaces the file.
class MappedFile {
 public:
  static Result<MappedFile> open(const std::filesystem::path& path);
  // Maps `size_bytes` of an open file, which may be closed afterwards. `path` is for errors.
  static Result<MappedFile> map(const Descriptor& file, std::uint64_t size_bytes,
                                const std::filesystem::path& path);

  MappedFile(MappedFile&& other) noexcept;
  MappedFile& operator=(MappedFile&& other) noexcept;
  ~MappedFile();

  [[nodiscard]] ByteView bytes() const { return bytes_; }

  // Releases the memory of bytes that are not needed soon. The next access reads them from the file
  // again. REQUIRES: `bytes` is part of a MappedFile's bytes.
  static void evict(ByteView bytes);

 private:
  explicit MappedFile(ByteView bytes) : bytes_(bytes) {}

  ByteView bytes_;
};

// Returns what a reader of `whole` passes to MappedFile::evict() after it has read `piece`. That
// includes some earlier bytes, because a page fault also maps the neighbouring pages, even evicted
// ones: Linux maps 64 KiB around the address, and rounds that to blocks of up to 2 MiB (folios).
// REQUIRES: `piece` is a part of `whole`.
inline ByteView bytes_to_evict(ByteView whole, ByteView piece) {
  constexpr std::size_t kMappedAgainBytes = (2 << 20) + (64 << 10);
  const auto offset = static_cast<std::size_t>(piece.data() - whole.data());
  const std::size_t earlier = std::min(offset, kMappedAgainBytes);
  return whole.subspan(offset - earlier, earlier + piece.size());
}

}  // namespace zkp::base
