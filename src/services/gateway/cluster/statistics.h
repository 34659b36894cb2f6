#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "network/http/message.h"
#include "services/gateway/cluster/history.h"

namespace zkp::services::gateway {

// Serves GET /api/v1/statistics. Many viewers cause only one query, because responses are used again for
// a short time. Single-threaded: statistics use at most one connection to the database at a time.
class Statistics {
 public:
  using Reply = base::Result<network::http::Response>;

  // `reuse`: how long a response is used again. REQUIRES: `store` and `clock` outlive this object.
  Statistics(std::chrono::milliseconds reuse, network::store::Store& store,
             const base::Clock& clock)
      : reuse_(reuse), store_(store), clock_(clock) {}

  Reply get(const network::http::Request& request);

 private:
  using SteadyTime = std::chrono::steady_clock::time_point;
  struct View {
    History history;
    std::optional<Reply> reply;
    SteadyTime made_at, used_at;
  };
  static Reply refresh(History& history, base::Time now);

  const std::chrono::milliseconds reuse_;
  network::store::Store& store_;
  const base::Clock& clock_;
  std::map<std::pair<statement::ProjectId, std::string>, View> views_;  // by project and period
};

}  // namespace zkp::services::gateway
