#pragma once

#include <vector>

#include "network/store/postgres/writer.h"
#include "network/store/store.h"

// Store::submit_all(): the call, and its result.
namespace zkp::network::store::postgres {

Call submit_all(const Batch& batch, std::size_t max_pending);

struct BatchAnswer {
  std::vector<base::Result<Submitted>> results;
  std::vector<Notification> notifications;  // to be sent
};
base::Result<BatchAnswer> read_batch(const Rows& rows, const Batch& batch);

}  // namespace zkp::network::store::postgres
