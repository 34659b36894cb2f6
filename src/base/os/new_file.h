#pragma once

#include <chrono>
#include <filesystem>
#include <functional>
#include <span>

#include "base/bytes.h"
#include "base/os/descriptor.h"
#include "base/os/file.h"
#include "base/result.h"

// Writes files so that a crash never leaves a partly written file under its final name.
namespace zkp::base {

// Writes a file durably: after a crash, either the old content is there or the new one. Replaces an
// existing file and its mode. After an error, the old file is unchanged, unless only the sync of
// the folder failed.
Status write_file(const std::filesystem::path& path, ByteView bytes,
                  unsigned mode = kPublicFileMode);

// This callback receives the next piece of a file.
using Append = std::function<Status(ByteView)>;

// Writes all bytes to an open file, pipe or device. `path` is only used in error messages.
Status write_all(const Descriptor& file, ByteView bytes, const std::filesystem::path& path);

// Removes a file durably.
Status remove_file(const std::filesystem::path& path);

// The temporary names of NewFile end with this suffix.
inline constexpr std::string_view kUnfinishedSuffix = ".unfinished";

// Removes the files with kUnfinishedSuffix, which killed processes leave behind.
// REQUIRES: nobody writes into the folder.
Status remove_unfinished_files(const std::filesystem::path& folder);

// Writes a file piece by piece, under a temporary name in the same folder. The file gets its final
// name only when it is complete. This class is not thread-safe. It fails as file.h describes.
class NewFile {
 public:
  // Creates the temporary file, which the destructor removes unless it was saved. If the process is
  // killed, a later call of remove_unfinished_files() removes it.
  static Result<NewFile> create(const std::filesystem::path& path, unsigned mode = kPublicFileMode);
  // Works like create(), for folders in which nobody calls remove_unfinished_files(). The file has
  // no name until it is saved, so a killed process leaves nothing behind. Without Linux's
  // O_TMPFILE or /proc, this falls back to create().
  static Result<NewFile> create_unlisted(const std::filesystem::path& path, unsigned mode);
  // Appends to the file `part`, which may already exist. Unless save_as() is called, the file stays
  // there, so that the next process can continue it.
  static Result<NewFile> resume(const std::filesystem::path& part);
  // Creates a file without a name in `folder`. It cannot be saved. The system removes it when it is
  // closed, even if the process is killed.
  static Result<NewFile> create_unnamed(const std::filesystem::path& folder);

  NewFile(NewFile&& other) noexcept = default;
  NewFile& operator=(NewFile&& other) = delete;
  ~NewFile();

  Status append(ByteView bytes);
  [[nodiscard]] std::uint64_t size_bytes() const { return size_bytes_; }
  // Maps the bytes that have been appended so far.
  [[nodiscard]] Result<MappedFile> map() const;

  // Says what happens if the final name exists. With `keep`, that file stays, and save() succeeds.
  enum class Existing { replace, keep };
  // Flushes the content to disk, and then gives the file its final name. Call it at most once.
  Status save(Existing existing = Existing::replace) { return save_as(path_, existing); }
  // Works like save(), with another name. REQUIRES: `path` is in the same folder.
  Status save_as(const std::filesystem::path& path, Existing existing = Existing::replace);
  // Saves files that belong together: all are on disk before the first replaces an old one.
  static Status save_together(std::span<NewFile* const> files);

 private:
  NewFile(Descriptor file, std::filesystem::path path, std::filesystem::path temporary)
      : file_(std::move(file)), path_(std::move(path)), temporary_(std::move(temporary)) {}

  Status ensure_temporary_name();
  Status rename_to(const std::filesystem::path& path);

  Descriptor file_;
  std::filesystem::path path_;       // The final name, which errors show.
  std::filesystem::path temporary_;  // The path is empty if the file is unnamed or was renamed.
  std::uint64_t size_bytes_ = 0;
  bool keeps_unsaved_file_ = false;  // If set, the destructor keeps an unsaved file.
};

}  // namespace zkp::base
