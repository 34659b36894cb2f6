#pragma once

#include <optional>
#include <vector>

#include "cluster/store/store.h"

// Shorthands with which tests move single tasks through a store, as a leader would.
namespace zkp::cluster::store {

// Claims a task. Returns its encrypted inputs, or nullopt if its state does not allow the claim.
inline base::Result<std::optional<base::Bytes>> claim_one(Store& store, Term term, const TaskId& id,
                                                          Attempt attempt, const WorkerId& worker,
                                                          base::Time now) {
  ZKP_TRY(const auto inputs, store.tasks().claim_all(term, {{id, attempt, worker}}, now));
  return inputs.empty() ? std::nullopt : std::optional(inputs.at(id));
}

inline base::Result<Outcome> start_one(Store& store, Term term, const TaskId& id, Attempt attempt,
                                       base::Time now) {
  ZKP_TRY(const auto started, store.tasks().start_all(term, {{id, attempt, now}}));
  return started.contains(id) ? Outcome::applied : Outcome::superseded;
}

inline base::Result<Outcome> complete_one(Store& store, Term term, const TaskId& id,
                                          Attempt attempt, const task::JsonProof& proof,
                                          base::Time now) {
  ZKP_TRY(const auto completed, store.tasks().complete_all(term, {{id, attempt, proof}}, now));
  return completed.contains(id) ? Outcome::applied : Outcome::superseded;
}

// Fails with not_found if the task has ended or does not exist.
inline base::Result<statement::ExpectedSignals> expected_signals_of(Store& store,
                                                                    const TaskId& id) {
  ZKP_TRY(const auto unfinished, store.tasks().find_unfinished({id}));
  if (unfinished.empty()) return no_inputs(id);
  return unfinished.at(id).expected;
}

// Claims up to `limit` tasks whose circuits have keys, in the order of task::place_of(). Returns
// the tasks with the numbers of their new attempts.
inline base::Result<std::vector<task::Task>> claim_first(Store& store, Term term, std::size_t limit,
                                                         base::Time now,
                                                         const WorkerId& worker = {"worker-1"}) {
  std::vector<task::Task> claimed;
  ZKP_TRY(auto heads, store.tasks().queue_heads(limit, now));
  for (task::QueuedTask& head : heads) {
    if (!head.has_key || claimed.size() == limit) continue;
    head.task.attempt = head.task.attempt.next();
    ZKP_TRY(const auto inputs,
            claim_one(store, term, head.task.id, head.task.attempt, worker, now));
    if (inputs) claimed.push_back(std::move(head.task));
  }
  return claimed;
}

}  // namespace zkp::cluster::store
