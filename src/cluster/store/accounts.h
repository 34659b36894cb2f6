#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cluster/store/aliases.h"
#include "cluster/store/audit_log.h"
#include "cluster/store/usage.h"

namespace zkp::cluster::store {

// The accounts of projects in the store: who may act for a project, what it is allowed, and what it
// has used. If an optional `project` is nullopt, the function returns the records of all projects.
// store.h has the rules that hold for all calls.
class AccountStore {
 public:
  virtual ~AccountStore() = default;

  // Fails with `conflict` if another key has the same id.
  virtual base::Status add_api_key(const ApiKey& key, const Author& author) = 0;
  // Lists the keys, including the revoked ones, oldest first.
  virtual base::Result<std::vector<ApiKey>> api_keys(const std::optional<ProjectId>& project) = 0;
  // Sets revoked_at, unless it is already set. Fails with not_found if there is no such key.
  virtual base::Status revoke_api_key(const std::string& id, const Author& author,
                                      base::Time now) = 0;

  // The store remembers this many ended sessions of each key, those that expire last. Sessions that
  // expire before all of them count as ended too, so that forgetting one does not revive it.
  static constexpr std::size_t kMaxEndedSessions = 100;
  virtual base::Status end_session(const DashboardSession& session) = 0;
  virtual base::Result<bool> has_ended(const DashboardSession& session) = 0;

  // Returns the quotas of worker slots that have been set. Other projects have the default quota.
  virtual base::Result<std::map<ProjectId, Allowance>> allowances() = 0;
  // REQUIRES: the weight is not 0.
  virtual base::Status set_allowance(const ProjectId& project, const Allowance& allowance,
                                     const Author& author, base::Time now) = 0;

  // Lists the entries, newest first.
  virtual base::Result<std::vector<AuditEntry>> audit_log(const AuditFilter& filter) = 0;

  // Adds a worker's time outside of tasks, such as preparing a key, to the usage. A repeated call
  // adds it again, so the caller must not retry.
  virtual base::Status add_worker_time(const ProjectId& project, const CircuitId& circuit,
                                       base::Duration time, base::Time now) = 0;
  // Returns a row for each day and circuit that has any usage.
  virtual base::Result<UsagePage> usage(const UsageFilter& filter) = 0;
  // Returns the sums of each project that has any usage from the day `first` to the day `last`.
  virtual base::Result<ProjectsUsage> usage_of_projects(Day first, Day last) = 0;
  // Returns the totals sorted by the last day of use, latest first, and then by project and name.
  virtual base::Result<std::vector<UsageTotal>> usage_totals(
      std::size_t limit, const std::optional<ProjectId>& project = {}) = 0;
  // Lists the registered circuits by id, except those that were deleted before `since`.
  virtual base::Result<std::vector<Holding>> holdings(const std::optional<ProjectId>& project,
                                                      base::Time since) = 0;
};

}  // namespace zkp::cluster::store
