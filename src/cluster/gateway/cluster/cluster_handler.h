#pragma once

#include <chrono>
#include <filesystem>
#include <map>
#include <mutex>
#include <optional>
#include <string>

#include <nlohmann/json.hpp>

#include "base/time.h"
#include "cluster/gateway/lookup/cluster_view.h"
#include "cluster/gateway/lookup/problems.h"
#include "cluster/gateway/tasks/submission.h"
#include "cluster/gateway/webhooks/webhook_handler.h"
#include "cluster/store/store.h"
#include "io/http/message.h"

namespace zkp::cluster::gateway {

nlohmann::ordered_json workers_json(const ClusterState& cluster);

// Serves GET /api/v1/cluster. Concurrent requests get the same response, so many viewers cost
// little more than one. Calls block. REQUIRES: each project has at most one call at a time.
class ClusterHandler {
 public:
  using Reply = base::Result<io::http::Response>;
  struct Options {
    std::size_t max_pending;  // The queue is reported as full with this many pending tasks.
    std::string version;
    std::optional<std::filesystem::path> https_certificate;
    bool has_pools;  // An autoscaler starts workers when there are tasks.
    bool is_open;    // Other machines can use this gateway without an API key.
  };
  // REQUIRES: all of these objects outlive the handler.
  struct Dependencies {
    store::Store& store;
    const ClusterView& cluster;
    const Submissions& submissions;
    const WebhookHandler& webhooks;
    const base::Clock& clock;
  };
  ClusterHandler(Options options, const Dependencies& deps)
      : options_(std::move(options)), deps_(deps) {}

  // Reuses the project's last response if its query began after this request `arrived`.
  Reply get(const io::http::Request& request, std::chrono::steady_clock::time_point arrived);

 private:
  struct Answer {
    std::optional<Reply> reply;
    std::chrono::steady_clock::time_point begun_at;
  };
  Reply read(const statement::ProjectId& project);
  base::Result<NetworkState> read_state(const statement::ProjectId& project);

  const Options options_;
  const Dependencies deps_;
  std::mutex mutex_;  // The mutex guards the map, but not its entries.
  std::map<statement::ProjectId, Answer> answers_;
};

}  // namespace zkp::cluster::gateway
