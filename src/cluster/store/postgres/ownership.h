#pragma once

#include <chrono>
#include <mutex>
#include <optional>
#include <string>

#include "cluster/store/postgres/ownership_rules.h"
#include "cluster/store/postgres/pool.h"
#include "io/s3/bucket.h"

namespace zkp::cluster::store::postgres {

inline constexpr std::string_view kKeyPrefix = "zkp-";
// Returns whether an object's key is kKeyPrefix and 32 hexadecimal digits, as in any zkp network.
bool is_our_key(std::string_view key);

// Makes sure that only one database writes and deletes objects in a "place", which is a bucket with
// a prefix. A special object there, the marker, names that database. Another database, such as a
// restored copy, adds a claim to the marker, and gets the bucket unless a running program of the
// owner removes the claim in time (decision 49 in docs/decisions). It is
// thread-safe.
class Ownership {
 public:
  using Role = OwnershipFacts::Role;

  // REQUIRES: the pool and the bucket outlive this object.
  Ownership(Pool& pool, io::s3::Bucket& bucket, Role role, std::chrono::milliseconds claim_time)
      : pool_(pool), bucket_(bucket), role_(role), claim_time_(claim_time) {}

  // Reads the marker. Removes another database's claim, or takes the next step towards owning the
  // bucket. Fails with a storage_error() unless this database now owns the bucket.
  base::Status refresh();
  // Returns the result of the last refresh() that carried out a verdict. If there was none, it
  // calls refresh().
  base::Status check();

  [[nodiscard]] bool is_owner() const;
  // Returns whether a later refresh() may find that this database's claim has succeeded.
  [[nodiscard]] bool is_claiming() const;
  // Fails if the bucket has the objects of an unrelated database, or if the running coordinators
  // use another one. It does not change the bucket.
  base::Status check_relation();

 private:
  struct Observation;
  base::Result<Observation> observe();
  base::Status observe_coordinators(Observation& seen);
  [[nodiscard]] OwnershipFacts facts_of(const Observation& seen) const;
  base::Result<OwnershipVerdict> reach_verdict(const Observation& seen);
  base::Status carry_out(OwnershipVerdict verdict, const Observation& seen);
  [[nodiscard]] base::Status status_after(OwnershipVerdict verdict, const Observation& seen) const;
  base::Result<bool> is_related(const Observation& seen);
  base::Result<bool> is_unused();

  Pool& pool_;
  io::s3::Bucket& bucket_;
  const Role role_;
  const std::chrono::milliseconds claim_time_;
  std::mutex refreshing_;
  // The database's name in markers, as last read. refreshing_ guards it.
  std::string last_name_;
  // The mutex guards the members below, which change only while refreshing_ is held too.
  mutable std::mutex mutex_;
  std::optional<base::Status> status_;
  std::optional<std::chrono::steady_clock::time_point> claimed_at_;
};

}  // namespace zkp::cluster::store::postgres
