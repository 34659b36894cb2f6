#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "cluster/store/artifact_store.h"
#include "cluster/store/postgres/ownership.h"
#include "cluster/store/postgres/pool.h"
#include "io/s3/bucket.h"
#include "io/s3/object_writer.h"

// Reads and writes the bytes of circuits' files and uploads' parts. A "content" is one stored copy
// of these bytes: a row of `artifact_uploads`, with its chunks in the database or its S3 object.
// api/sql/postgres/0009_object_storage.sql has the rules.
namespace zkp::cluster::store::postgres {

inline constexpr std::size_t kChunkBytes = 256 * 1024;

// A file or a part, and where its current content is.
struct Stored {
  std::string name;
  std::int64_t content = 0;  // The id of the row in `artifact_uploads`.
  std::uint64_t size_bytes = 0, chunk_bytes = 0;
  // The key of its object, or empty if the content is in the database.
  std::string key;
};

// Gives access to all contents of one database. It is thread-safe.
class Contents {
 public:
  // `bucket` is null in a program without object storage.
  Contents(const PostgresOptions& options, std::shared_ptr<io::s3::Bucket> bucket,
           Ownership::Role role);

  base::Result<Rows> query(const PgQuery& query, const Params& params = {});
  base::Result<Rows> write(const PgQuery& query, const Params& params = {});
  [[nodiscard]] bool has_bucket() const { return bucket_ != nullptr; }
  [[nodiscard]] base::Result<io::s3::Bucket*> bucket() const;
  // Returns the bucket for writing or deleting objects. Fails unless it belongs to this database.
  [[nodiscard]] base::Result<io::s3::Bucket*> own_bucket();
  // REQUIRES: has_bucket() is true.
  [[nodiscard]] Ownership& ownership() { return *ownership_; }
  // Returns how often a program probes its bucket and deletes objects.
  [[nodiscard]] std::chrono::milliseconds upkeep_interval() const;

  base::Result<Stored> find(const std::string& name);  // An unknown name gives not_found.
  // Reads like ArtifactStore::read(), but fails if the content is replaced meanwhile.
  base::Result<base::Bytes> read(const Stored& stored, std::uint64_t offset, std::size_t max);
  // Returns the digests of the blocks that hold the bytes from `begin` to `end`.
  // REQUIRES: the content is an object.
  base::Result<base::Bytes> block_digests(const Stored& stored, std::uint64_t begin,
                                          std::uint64_t end);

  // Returns whether the storage says that the object is missing or has another size.
  base::Result<bool> is_lost(const Stored& stored);
  // Makes `copy` the content of a file or part, unless its content has changed since `old`.
  base::Status replace(const Stored& old, const Stored& copy);

  // Deletes the contents that files and parts no longer use, in steps that hold no lock for long.
  base::Status drop_retired();
  // Deletes the objects whose content was deleted. No deletion begins after the deadline.
  base::Status delete_objects(std::chrono::steady_clock::time_point deadline =
                                  std::chrono::steady_clock::time_point::max());

 private:
  base::Result<base::Bytes> read_chunks(const Stored& stored, std::uint64_t begin,
                                        std::uint64_t end);
  base::Result<base::Bytes> read_object(const Stored& stored, std::uint64_t begin,
                                        std::uint64_t end);

  Pool pool_;
  const std::shared_ptr<io::s3::Bucket> bucket_;
  std::optional<Ownership> ownership_;

  // When to delete an object again, because a delayed request may still write it.
  struct Repetition {
    std::chrono::steady_clock::time_point at;
    std::chrono::milliseconds pause;
  };
  std::mutex deleting_;  // The mutex guards repetitions_.
  std::map<std::string, Repetition> repetitions_;
};

// A content that is being written. The destructor deletes it, unless a file or a part refers to it.
// Only one thread at a time may use it.
class NewContent {
 public:
  struct Options {
    bool as_object = false;                    // The bytes go to object storage.
    std::optional<task::TaskId> part_of = {};  // The client's upload, if the content is a part.
    std::optional<std::int64_t> copy_of = {};  // The content that this one will replace.
  };
  static base::Result<std::unique_ptr<NewContent>> begin(std::shared_ptr<Contents> contents,
                                                         const Options& options);
  NewContent(const NewContent&) = delete;
  NewContent& operator=(const NewContent&) = delete;
  ~NewContent();

  base::Status append(base::ByteView piece);
  // Appends the last piece, and completes the content. Stored::name is empty in the result.
  base::Result<Stored> finish(base::ByteView last = {});

 private:
  NewContent(std::shared_ptr<Contents> contents, Stored stored, bool is_copy)
      : contents_(std::move(contents)), stored_(std::move(stored)), is_copy_(is_copy) {}

  base::Status write_chunk();
  // Passes on the error of a request for the object, and notes whether the storage refused it.
  base::Error note_failure(base::Error error);

  const std::shared_ptr<Contents> contents_;
  Stored stored_;
  const bool is_copy_;
  std::optional<io::s3::ObjectWriter> object_;
  // The bucket's count of repeated writes when this content was begun.
  std::uint64_t repeated_writes_ = 0;
  bool is_refused_ = false;
  base::Bytes chunk_;
  std::uint64_t chunks_ = 0;
};

}  // namespace zkp::cluster::store::postgres
