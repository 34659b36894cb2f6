#pragma once

#include <condition_variable>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "cluster/store/artifact_store.h"
#include "cluster/store/postgres/contents.h"

namespace zkp::cluster::store::postgres {

// Maintains the table of problems with object storage. In a program that has a bucket, a background
// thread probes the bucket and deletes objects, so that no caller waits for either. In a
// coordinator, the thread also records in the database which bucket it uses. This class is
// thread-safe.
class StorageWatch {
 public:
  StorageWatch(std::shared_ptr<Contents> contents, std::string program, bool is_coordinator);
  StorageWatch(const StorageWatch&) = delete;
  StorageWatch& operator=(const StorageWatch&) = delete;
  ~StorageWatch();  // The destructor also stops the bucket's requests.

  // Tells the thread that files or parts were deleted, so that it deletes their objects.
  void wake();
  // Tells the thread that a presigned link has failed for a worker. The thread then probes the
  // bucket, which renews credentials that have expired early. Links made before that fail too.
  void check_credentials();

  // Records whether a use of object storage has failed, and passes on its result. Errors of the
  // database are not recorded. `subject` is the name of a file, or says what the program was doing.
  template <class T>
  base::Result<T> note(const std::string& subject, base::Result<T> result) {
    note_error(subject, result.ok() ? nullptr : &result.error());
    return result;
  }

  // These implement the functions of the same names in ArtifactStore.
  base::Status report(const ArtifactStore::Problem& problem);
  base::Result<std::vector<ArtifactStore::Problem>> problems();

 private:
  void note_error(const std::string& subject, const base::Error* error);
  void run(const std::stop_token& stop);
  void report_bucket();

  const std::shared_ptr<Contents> contents_;
  const std::string program_;
  const bool is_coordinator_;
  std::mutex mutex_;
  std::condition_variable_any woken_;
  bool is_woken_ = false, should_probe_credentials_ = false;
  // The subjects whose last use has failed.
  std::set<std::string> failing_;
  std::jthread thread_;
};

}  // namespace zkp::cluster::store::postgres
