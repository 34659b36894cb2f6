#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "base/result.h"
#include "base/time.h"
#include "cluster/task/ids.h"

// Stores the files of circuits (.r1cs, .zkey, .wasm). A file is identified by its SHA-256 digest,
// "sha256:..." (see base::digest_name), and never changes. A file is stored before the circuit that
// refers to it; remove_unused() spares recent files for that reason. The parts of clients' uploads
// (upload_store.h) are stored here too, and stay until remove_parts().
//
// All calls are thread-safe. With object storage, Upload, put_part() and read() can block for half
// a minute and then fail with `unavailable`. The other calls need only the database.
namespace zkp::cluster::store {

class ArtifactStore {
 public:
  virtual ~ArtifactStore() = default;

  // Writes one file in pieces; it is not a client's upload. The file exists only after finish(),
  // and the destructor discards an unfinished one. Only one thread at a time may use an Upload.
  class Upload {
   public:
    virtual ~Upload() = default;
    virtual base::Status append(base::ByteView piece) = 0;
    // Returns the digest when the file is on disk. It also succeeds if the file already exists.
    virtual base::Result<std::string> finish() = 0;
  };
  [[nodiscard]] virtual base::Result<std::unique_ptr<Upload>> begin() = 0;

  // Treats a file as if it had been stored just now. Fails with not_found if it does not exist.
  virtual base::Status touch(const std::string& digest) = 0;
  // Deletes the files that are not in `used` and were neither stored nor touched since `before`,
  // and unfinished uploads that began before then. Returns the number of files.
  virtual base::Result<std::size_t> remove_unused(const std::set<std::string>& used,
                                                  base::Time before) = 0;

  // Deletes a file, unless it was stored or touched since `before`. Succeeds if it does not exist.
  virtual base::Status remove(const std::string& digest, base::Time before) = 0;

  // Stores a part of at most 8 MiB and a few bytes, atomically. A part never changes: if it exists,
  // this succeeds and keeps the old bytes.
  virtual base::Status put_part(const task::TaskId& upload, std::size_t number,
                                base::ByteView bytes) = 0;
  virtual base::Result<std::set<std::size_t>> parts_of(const task::TaskId& upload) = 0;
  // Lists the uploads that have parts, even parts that a crash or a failed removal left behind.
  virtual base::Result<std::set<task::TaskId>> uploads_with_parts() = 0;
  // Removes all parts of the upload, including unfinished ones. It is idempotent.
  virtual base::Status remove_parts(const task::TaskId& upload) = 0;

  // `name` is a digest or a part_name(). An unknown name gives not_found, also in read().
  virtual base::Result<std::uint64_t> size_bytes(const std::string& name) = 0;
  // Returns up to `max` bytes from `offset`: fewer at the end of the file, and none after it.
  virtual base::Result<base::Bytes> read(const std::string& name, std::uint64_t offset,
                                         std::size_t max) = 0;

  // The functions below are for object storage (S3). A driver without it keeps their defaults.

  // Returns whether new files and parts go to object storage.
  [[nodiscard]] virtual bool is_object_storage() const { return false; }

  // Begins an upload that replaces the lost bytes of this file. Returns null if the storage still
  // has the bytes, or cannot tell.
  virtual base::Result<std::unique_ptr<Upload>> begin_if_lost(const std::string& digest);
  // Removes the parts whose bytes the storage has lost, and returns their number. A part that the
  // caller could not read also counts as lost, provided that the storage answers other requests.
  virtual base::Result<std::size_t> remove_lost_parts(const task::TaskId& upload,
                                                      std::optional<std::size_t> unreadable);

  // A presigned request, which lets a program without credentials read an object for a few minutes.
  struct Link {
    std::string key;
    std::string signed_query;  // The query is a secret.
    std::uint64_t size_bytes = 0;
    base::Bytes block_digests;  // The SHA-256 of each MiB of the object, concatenated.
  };
  // Makes a link to a file or part, or returns nullopt if it is not in object storage. `url` is the
  // address at which the reader reaches the bucket. If it is empty, the link is empty too.
  virtual base::Result<std::optional<Link>> link(const std::string& name, const std::string& url);

  // Why a program could not use object storage.
  struct Problem {
    std::string program;  // An example is "worker-1".
    // The name of the file or part, or empty if the problem concerns none.
    std::string name;
    std::string message;  // An empty message tells report() that the problem has ended.
  };
  virtual base::Status report(const Problem& problem);
  // Lists the problems that were reported in the last minute and have not ended, newest first.
  virtual base::Result<std::vector<Problem>> problems();
};

// Returns a name such as "part:01932c07-21e8-7cc3-98c4-dc0c0c07398f:3".
std::string part_name(const task::TaskId& upload, std::size_t number);
struct PartId {
  task::TaskId upload;
  std::size_t number = 0;
};
std::optional<PartId> parse_part_name(std::string_view name);

base::Result<base::Bytes> read_artifact(ArtifactStore&, const std::string& name);

}  // namespace zkp::cluster::store
