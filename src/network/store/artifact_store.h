#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "base/result.h"
#include "base/time.h"
#include "network/task/ids.h"

// Stores the files of circuits (.r1cs, .zkey, .wasm). A file is identified by its SHA-256 digest,
// "sha256:..." (see base::digest_name), and never changes. Thread-safe.
//
// A file is stored before the circuit that refers to it. Meanwhile, its age protects the file from
// remove_unused().
//
// It also stores the parts of clients' uploads. They stay until remove_parts().
//
// With object storage, Upload, put_part() and read() can block for half a minute, and then fail with
// `unavailable`. All other calls need only the database.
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

  // Deletes a file, unless it was stored or touched since `before`. Succeeds if it does not exist.
  virtual base::Status remove(const std::string& digest, base::Time before) = 0;

  // A part has at most 8 MiB and a few bytes. It is stored whole or not at all, and never changes: if
  // it exists, put_part() succeeds and keeps it.
  virtual base::Status put_part(const task::TaskId& upload, std::size_t number,
                                base::ByteView bytes) = 0;
  virtual base::Result<std::set<std::size_t>> parts_of(const task::TaskId& upload) = 0;
  // Also those with parts that a crash left unfinished, or whose removal failed.
  virtual base::Result<std::set<task::TaskId>> uploads_with_parts() = 0;
  // Removes unfinished ones, too. Can be repeated.
  virtual base::Status remove_parts(const task::TaskId& upload) = 0;

  // `name` is a digest or a part_name().
  virtual base::Result<std::uint64_t> size_bytes(const std::string& name) = 0;  // not_found
  // Returns up to `max` bytes from `offset`: fewer at the end of the file, none after it.
  // not_found if the file does not exist.
  virtual base::Result<base::Bytes> read(const std::string& name, std::uint64_t offset,
                                         std::size_t max) = 0;

  // --- object storage. Drivers without it keep these as they are -------------------------------

  // Whether new bytes go there.
  [[nodiscard]] virtual bool is_object_storage() const { return false; }

  // Begins an upload that replaces the lost bytes of this file. Returns null if the storage has them, or
  // cannot tell.
  virtual base::Result<std::unique_ptr<Upload>> begin_if_lost(const std::string& digest);
  // Removes the parts whose bytes the storage has lost, and returns their number. The part that a
  // caller has found unreadable counts as lost too, if the storage answers otherwise.
  virtual base::Result<std::size_t> forget_lost_parts(const task::TaskId& upload,
                                                      std::optional<std::size_t> unreadable);

  // What a program without credentials needs to read an object, for a few minutes.
  struct Link {
    std::string key;
    std::string signed_query;  // a secret
    std::uint64_t size_bytes = 0;
    base::Bytes block_digests;  // see network/s3/download.h
  };
  // Nothing if the bytes are not in object storage. `url`: where the reader reaches the bucket. If
  // it is empty, the link is empty too.
  virtual base::Result<std::optional<Link>> link(const std::string& name, const std::string& url);

  // Why a program could not use object storage.
  struct Problem {
    std::string program;  // such as "worker-1"
    std::string name;     // of the file or part; empty if it is about none
    std::string message;  // in report(), empty if the problem has ended
  };
  virtual base::Status report(const Problem& problem);
  // Those that were reported in the last minute and have not ended, the newest first.
  virtual base::Result<std::vector<Problem>> problems();
};

// Such as "part:01932c07-21e8-7cc3-98c4-dc0c0c07398f:3".
std::string part_name(const task::TaskId& upload, std::size_t number);
struct PartId {
  task::TaskId upload;
  std::size_t number = 0;
};
std::optional<PartId> parse_part_name(std::string_view name);

base::Result<base::Bytes> read_whole(ArtifactStore&, const std::string& name);

}  // namespace zkp::network::store
