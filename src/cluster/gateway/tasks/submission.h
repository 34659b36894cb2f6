#pragma once

#include <atomic>
#include <chrono>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/random.h"
#include "base/time.h"
#include "cluster/gateway/requests/caller.h"
#include "cluster/gateway/tasks/proof_request.h"
#include "cluster/input_seal/input_seal.h"
#include "cluster/proofs/checker.h"
#include "cluster/store/store.h"
#include "cluster/store/tasks.h"

namespace zkp::cluster::gateway {

// The first task for a new size of a built-in circuit makes the network store a key permanently.
// This class charges such a key to the quota of the project that causes it. Thread-safe.
class BuiltInQuota {
 public:
  // REQUIRES: the store and the checker outlive this object.
  BuiltInQuota(store::CircuitStore& store, const proofs::Checker& checker)
      : store_(store), checker_(checker) {}

  // Charges the circuit's key to the project if it is a new built-in one. Fails with
  // resource_exhausted if the project would exceed its quota, `max_bytes`. Blocks only for a
  // built-in circuit that this gateway has not seen yet.
  base::Status charge(const statement::ProjectId& project, const statement::CircuitId& circuit,
                      std::uint64_t max_bytes);
  // Returns true if charge() is known to do nothing for this circuit.
  bool is_free(const statement::CircuitId& circuit);

 private:
  store::CircuitStore& store_;
  const proofs::Checker& checker_;
  std::mutex mutex_;
  std::set<statement::CircuitId> paid_;  // The circuits that are known to need no further charge.
};

void log_submitted(const store::Submitted& submitted);
// Returns the message for clients if the error is one of the store itself, and not a refusal.
std::optional<std::string> store_problem_of(const base::Error& error);

// Encrypts the inputs of tasks, and submits them to the store. Calls block. Thread-safe.
class Submissions {
 public:
  struct Options {
    std::size_t max_pending;
    // Limits a project's large inputs of unfinished tasks and, separately, its new built-in keys.
    std::uint64_t max_project_bytes;
  };
  // REQUIRES: the dependencies outlive the object that uses them.
  struct Dependencies {
    store::Store& store;
    const proofs::Checker& checker;
    const InputSeal& seal;
    const base::Clock& clock;
    base::Random& random;
  };
  Submissions(const Options& options, const Dependencies& deps)
      : options_(options), deps_(deps), built_in_quota_(deps.store.circuits(), deps.checker) {}

  // The result has the keys as they are given here, but the digests as they are stored.
  base::Result<store::AdmissionState> admission_state(
      const Caller& caller, const std::vector<std::string>& idempotency_keys);
  // Until this is called, each idempotency key is also looked for in its plain form.
  void expect_only_hashed_keys() { may_find_plain_keys_ = false; }
  // Returns true once after each task that the project has created. Its next request will hardly be
  // refused, so admission can be left out if little work would be lost.
  bool take_credit(const statement::ProjectId& project);

  using Idempotency = store::RequestIdentity;
  // Submits a task with the request's trace. Fails as TaskStore::submit() and charge().
  base::Result<task::Task> submit(const Caller& caller, const base::Trace& trace,
                                  const ProofRequest& request, const Idempotency& idempotency);

  struct Item {
    ProofRequest request;
    Idempotency idempotency;
  };
  // Submits many tasks with one commit (TaskStore::submit_all).
  // REQUIRES: there is at least one item, charge() has accepted each, and admission_state()
  // has looked for their keys.
  base::Result<std::vector<base::Result<store::Submitted>>> submit_all(
      const Caller& caller, const base::Trace& trace, const std::vector<Item>& items);
  // If the task needs a new key for a built-in circuit, counts it towards the project's quota.
  base::Status charge(const Caller& caller, const ProofRequest& request) {
    return built_in_quota_.charge(caller.project, request.statement.circuit,
                                  caller.usable_quota(options_.max_project_bytes));
  }
  bool is_free(const ProofRequest& request) {
    return built_in_quota_.is_free(request.statement.circuit);
  }
  [[nodiscard]] store::PendingLimits limits_of(const Caller& caller) const {
    return {options_.max_pending, caller.max_pending_tasks};
  }

  // Returns why the store could not take the last task, unless that was more than a minute ago.
  [[nodiscard]] std::optional<std::string> store_problem() const;

 private:
  base::Result<store::Submission> seal(const Caller& caller, const base::Trace& trace,
                                       const ProofRequest& request, const Idempotency& idempotency);
  base::Status hash_plain_keys(const Caller& caller, std::vector<std::string> keys);
  base::Result<store::Submitted> store_one(const Caller& caller, store::Submission submission);
  void store_input_names(const ProofRequest& request);
  // Records the result of a store call for store_problem(), and returns it.
  template <class T>
  base::Result<T> record_result(base::Result<T> result);

  const Options options_;
  const Dependencies deps_;
  BuiltInQuota built_in_quota_;
  std::atomic<bool> may_find_plain_keys_ = true;
  mutable std::mutex mutex_;
  std::set<statement::ProjectId> with_credit_;
  std::optional<std::string> store_problem_;
  std::chrono::steady_clock::time_point recorded_at_;
};

}  // namespace zkp::cluster::gateway
