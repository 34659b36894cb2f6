#pragma once

#include <vector>

#include "network/store/store.h"

namespace zkp::network::store {

// Claims up to `limit` tasks whose circuits have keys, in the order of their places. Returns them with
// their new attempts. For tests.
inline base::Result<std::vector<task::Task>> claim_first(Store& store, Term term, std::size_t limit,
                                                         base::Time now,
                                                         const WorkerId& worker = {"worker-1"}) {
  std::vector<task::Task> claimed;
  ZKP_TRY(auto heads, store.queue_heads(limit, now));
  for (task::QueuedTask& head : heads) {
    if (!head.has_key || claimed.size() == limit) continue;
    head.task.attempt = head.task.attempt.next();
    ZKP_TRY(const auto inputs, store.claim(term, head.task.id, head.task.attempt, worker, now));
    if (inputs) claimed.push_back(std::move(head.task));
  }
  return claimed;
}

}  // namespace zkp::network::store
