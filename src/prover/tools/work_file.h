#pragma once

#include <filesystem>
#include <span>

#include "base/bytes.h"
#include "base/os/descriptor.h"
#include "base/result.h"

namespace zkp::prover::tools::trusted_setup {

// A file with random access that outlives the process, so that interrupted work can continue. Only
// one process has it open. Its functions fail as described in base/os/file.h.
class WorkFile {
 public:
  // Creates the file if necessary. Fails with conflict if another process has it open.
  static base::Result<WorkFile> open(const std::filesystem::path& path);
  // Creates a file in `folder` that is deleted with this object.
  static base::Result<WorkFile> open_unnamed(const std::filesystem::path& folder);

  // New bytes are zeros.
  base::Status resize(std::uint64_t size_bytes);
  // REQUIRES: The bytes that are read or written are within the file.
  base::Status read(std::uint64_t offset, std::span<std::uint8_t> out) const;
  base::Status write(std::uint64_t offset, base::ByteView bytes);

  // Forces the content to disk, and then renames the file. REQUIRES: `path` is in the same folder.
  base::Status save_as(const std::filesystem::path& path);

 private:
  WorkFile(base::Descriptor file, std::filesystem::path path)
      : file_(std::move(file)), path_(std::move(path)) {}

  base::Descriptor file_;
  std::filesystem::path path_;
};

}  // namespace zkp::prover::tools::trusted_setup
