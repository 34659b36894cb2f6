#pragma once

#include "network/http/message.h"
#include "network/store/store.h"
#include "services/gateway/circuits/file_sizes.h"
#include "services/status/metrics.h"

namespace zkp::services::gateway {

// Reports the tasks, worker time and storage that projects have used. Calls block. Thread-safe.
class UsageHandler {
 public:
  // REQUIRES: all of these objects outlive the handler.
  struct Dependencies {
    network::store::AccountStore& store;
    FileSizes& sizes;
    const base::Clock& clock;
  };
  UsageHandler(const Dependencies& deps, std::uint64_t max_project_bytes)
      : deps_(deps), max_project_bytes_(max_project_bytes) {}

  // Serves GET /api/v1/usage, for the caller's project.
  [[nodiscard]] base::Result<network::http::Response> get(
      const network::http::Request& request) const;
  // Adds the metrics of the project `only`, or of all projects. After an error, some are missing.
  base::Status add_metrics(const std::optional<statement::ProjectId>& only,
                           status::Metrics& metrics) const;

 private:
  const Dependencies deps_;
  const std::uint64_t max_project_bytes_;
};

}  // namespace zkp::services::gateway
