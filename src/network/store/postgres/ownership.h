#pragma once

#include <chrono>
#include <mutex>
#include <optional>
#include <string>

#include "network/s3/bucket.h"
#include "network/store/postgres/pool.h"

namespace zkp::network::store::postgres {

inline constexpr std::string_view kKeyStart = "zkp-";
// Whether a network has made this key.
bool is_our_key(std::string_view key);

// Makes sure that only one database writes and deletes objects below an address. The bucket's marker
// names that database. Another one, such as a restored copy, adds a claim to the marker, and gets the
// bucket unless a running program of the owner removes the claim in time
// (docs/decisions/0049-object-storage.md). Thread-safe.
class Ownership {
 public:
  // Each program may take a bucket whose objects or marker its database knows. Gateways and
  // coordinators also take an unused one, and an adoption takes any. But only a coordinator may
  // choose another bucket than that of the running coordinators.
  enum class Role { command, adoption, gateway, coordinator };

  // REQUIRES: the pool and the bucket outlive this.
  Ownership(Pool& pool, s3::Bucket& bucket, Role role, std::chrono::milliseconds claim_time)
      : pool_(pool), bucket_(bucket), role_(role), claim_time_(claim_time) {}

  // Reads the marker, and defends the bucket or takes a step to get it. A storage_error() unless
  // this database now owns it.
  base::Status look();
  // The result of the last look() that could read the marker. It looks if there was none.
  base::Status check();

  [[nodiscard]] bool is_owner() const;
  // Whether a later look() may find that the claim has succeeded.
  [[nodiscard]] bool is_claiming() const;
  // Fails if the bucket has the objects of an unrelated database, or if the running coordinators use
  // another one. It does not change the bucket.
  base::Status check_relation();

 private:
  struct Sight;
  base::Result<Sight> see();
  base::Status see_coordinators(Sight& sight);
  base::Result<base::Status> decide(const Sight& sight);
  base::Result<bool> is_related(const Sight& sight);
  base::Result<bool> may_take(const Sight& sight);

  Pool& pool_;
  s3::Bucket& bucket_;
  const Role role_;
  const std::chrono::milliseconds claim_time_;
  std::mutex looking_;
  std::string last_name_;     // of the database; guarded by looking_
  mutable std::mutex mutex_;  // guards the rest, which changes only while looking_ is held
  std::optional<base::Status> verdict_;
  std::optional<std::chrono::steady_clock::time_point> claimed_at_;
};

}  // namespace zkp::network::store::postgres
