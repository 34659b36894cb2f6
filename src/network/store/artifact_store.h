#pragma once

#include <memory>
#include <set>
#include <string>

#include "base/bytes.h"
#include "base/result.h"
#include "base/time.h"

// Stores the files of circuits (.r1cs, .zkey, .wasm). A file is identified by its SHA-256 digest,
// "sha256:..." (see base::digest_name), and never changes. Thread-safe.
//
// A file is stored before the circuit that refers to it. Meanwhile, its age protects the file from
// remove_unused().
namespace zkp::network::store {

class ArtifactStore {
 public:
  virtual ~ArtifactStore() = default;

  // Receives a file in pieces. The file does not exist before finish(). The destructor removes an
  // unfinished upload. One thread at a time.
  class Upload {
   public:
    virtual ~Upload() = default;
    virtual base::Status append(base::ByteView piece) = 0;
    // Returns the digest when the file is on disk. Succeeds also if the file already exists.
    virtual base::Result<std::string> finish() = 0;
  };
  [[nodiscard]] virtual base::Result<std::unique_ptr<Upload>> begin() = 0;

  // Makes a file as new as if it had been stored now. not_found if it does not exist.
  virtual base::Status touch(const std::string& digest) = 0;
  // Deletes the files that are not in `used` and were neither stored nor touched since `before`, and
  // unfinished uploads that began before then. Returns the number of files.
  virtual base::Result<std::size_t> remove_unused(const std::set<std::string>& used,
                                                  base::Time before) = 0;

  virtual base::Result<std::uint64_t> size_bytes(const std::string& digest) = 0;  // not_found
  // Returns up to `most` bytes from `offset`: fewer at the end of the file, none after it.
  // not_found if the file does not exist.
  virtual base::Result<base::Bytes> read(const std::string& digest, std::uint64_t offset,
                                         std::size_t most) = 0;
};

base::Result<base::Bytes> read_whole(ArtifactStore&, const std::string& digest);

}  // namespace zkp::network::store
