#pragma once

#include <functional>
#include <memory>
#include <stop_token>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "base/result.h"
#include "cluster/store/postgres/postgres_options.h"
#include "io/s3/bucket.h"

namespace zkp::cluster::store {
namespace postgres {
class Contents;
struct Stored;
}  // namespace postgres

// The maintenance that operators run on the files and parts of a cluster while it serves (`zkp
// storage`). Each call can be killed at any moment and repeated, and several can run at the same
// time. No call writes or deletes an object unless the bucket belongs to the database (see
// ownership.h).
class StorageWork {
 public:
  // With `adopts`, take_bucket() may take any bucket that no running network uses.
  // REQUIRES: the database has the current schema.
  StorageWork(const PostgresOptions& options, std::shared_ptr<io::s3::Bucket> bucket,
              std::stop_token stop, bool adopts = false);

  // Makes this database the bucket's owner. If another one owns it, that takes the claim_time.
  base::Status take_bucket();

  enum class Place { database, objects };
  struct Damage {
    std::string name, key;  // The key is empty for a file in the database.
    std::string cause;
  };

  struct Moved {
    std::uint64_t files = 0, bytes = 0;
    // The files that could not be read, and were therefore not moved.
    std::vector<Damage> left;
  };
  // Moves all files to one place. Each file is copied and read back before its original is deleted.
  // Fails with failed_precondition if a coordinator would be unable to read the files there.
  using OnMoved = std::function<void(const std::string& name, std::uint64_t size_bytes)>;
  base::Result<Moved> move(Place to, const OnMoved& on_moved);

  struct CheckOptions {
    // Whether to read all bytes. Otherwise only the sizes of objects are compared.
    bool reads = true;
    // Whether to remove the objects and uploads in Checked::unknown and Checked::unfinished that
    // have the form of key that zkp makes.
    bool removes = false;
    // Whether to remove them even if they are most of the bucket, or if files are missing.
    bool is_forced = false;
  };
  struct Checked {
    std::uint64_t in_database = 0, in_objects = 0, bytes = 0;
    std::vector<Damage> missing, damaged;
    // The keys of the objects, and of the multipart uploads, that the database does not know.
    std::vector<std::string> unknown, unfinished;
    std::uint64_t being_written = 0;  // The number of multipart uploads that are in progress.
    // The total sizes of the known objects, and of the unknown ones that pass is_our_key().
    std::uint64_t bytes_in_objects = 0, unknown_bytes = 0;
    std::vector<std::string> removed;
    bool is_removal_refused = false;  // Nothing was removed, because that needs is_forced.
    // An error here means that this database must not delete the unknown objects.
    base::Status relation;
  };
  base::Result<Checked> check(const CheckOptions& options);

  // Replaces the stored bytes of the file that has the same digest as `file`, and returns the
  // digest. Fails with not_found if there is no such file.
  base::Result<std::string> repair(base::ByteView file);

 private:
  using Stored = postgres::Stored;
  using Source = std::function<base::Status(const io::s3::Sink& sink)>;

  base::Status for_each_file(const std::function<base::Status(const Stored&)>& use);
  base::Status read_all(const Stored& stored, const io::s3::Sink& sink);
  base::Status replace(const Stored& old, const Source& source, Place place);
  bool has_changed(const Stored& stored);
  base::Status check_file(const Stored& stored, bool reads, Checked& checked);
  base::Status find_unknown(Checked& checked);
  base::Status remove_unknown(bool is_forced, Checked& checked);
  base::Status check_coordinators();

  const std::shared_ptr<io::s3::Bucket> bucket_;
  const std::shared_ptr<postgres::Contents> contents_;
  const std::stop_token stop_;
  const std::stop_callback<std::function<void()>> stops_bucket_;
};

}  // namespace zkp::cluster::store
