#pragma once

#include <filesystem>
#include <functional>
#include <span>

#include "base/bytes.h"
#include "base/os/descriptor.h"
#include "base/os/file.h"
#include "base/result.h"

namespace zkp::base {

// Modes of new files: for secrets such as keys and witnesses, and for everything else. The umask of
// the process applies to both.
inline constexpr unsigned kPrivateFileMode = 0600;
inline constexpr unsigned kPublicFileMode = 0644;

// Writes a file durably: after a crash, either the old content is there or the new one. Replaces an
// existing file and its mode. After an error, the old file is unchanged, unless only the sync of
// the folder failed.
Status write_file(const std::filesystem::path& path, ByteView bytes,
                  unsigned mode = kPublicFileMode);

// Takes the next piece of a file.
using Append = std::function<Status(ByteView)>;

// Writes to an open file, pipe or device. `path` is for errors.
Status write_all(const Descriptor& file, ByteView bytes, const std::filesystem::path& path);

// Removes a file durably.
Status remove_file(const std::filesystem::path& path);

// Sets the time of the last change to now, so that caches know which files are in use. Does nothing if
// there is no such file.
void touch(const std::filesystem::path& path);

// A file that is written piece by piece, and gets its name only when it is complete. Until then it
// has a temporary name in the same folder. One thread at a time. Errors are those of file.h.
class NewFile {
 public:
  // The file is removed by the destructor if it was not saved. What a killed process leaves behind,
  // remove_unfinished_files() (folder.h) removes.
  static Result<NewFile> create(const std::filesystem::path& path, unsigned mode = kPublicFileMode);
  // The same for folders that nobody tidies. The file has no name at all until it is saved, so a
  // killed process leaves nothing. Without O_TMPFILE or /proc, this is create().
  static Result<NewFile> create_unlisted(const std::filesystem::path& path, unsigned mode);
  // Appends to the file `part`, which may exist already. Without save_as() it remains, so that the
  // next process can continue.
  static Result<NewFile> resume(const std::filesystem::path& part);
  // A file without a name in `folder`. The system removes it when it is closed, also if the process
  // is killed. It cannot be saved.
  static Result<NewFile> create_unnamed(const std::filesystem::path& folder);

  NewFile(NewFile&& other) noexcept = default;
  NewFile& operator=(NewFile&& other) = delete;
  ~NewFile();

  Status append(ByteView bytes);
  [[nodiscard]] std::uint64_t size_bytes() const { return size_bytes_; }
  // What was appended until now.
  [[nodiscard]] Result<MappedFile> map() const;

  // What to do with a file that has the name already.
  enum class Existing { replace, keep };
  // Forces the content to disk, and then gives the file the name of create(). At most once.
  Status save(Existing existing = Existing::replace) { return save_as(path_, existing); }
  // The same with another name. REQUIRES: `path` is in the same folder.
  Status save_as(const std::filesystem::path& path, Existing existing = Existing::replace);
  // Saves files that belong together: all are on disk before the first replaces an old one.
  static Status save_together(std::span<NewFile* const> files);

 private:
  NewFile(Descriptor file, std::filesystem::path path, std::filesystem::path temporary)
      : file_(std::move(file)), path_(std::move(path)), temporary_(std::move(temporary)) {}

  Status ensure_temporary_name();
  Status rename_to(const std::filesystem::path& path);

  Descriptor file_;
  std::filesystem::path path_;       // for errors, and for save()
  std::filesystem::path temporary_;  // the present name; empty: it has none, or was saved
  std::uint64_t size_bytes_ = 0;
  bool remains_ = false;  // if it is not saved
};

}  // namespace zkp::base
