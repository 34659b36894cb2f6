#pragma once

#include "cluster/gateway/circuits/stored_files.h"
#include "cluster/gateway/lookup/circuit_directory.h"
#include "cluster/status/metrics.h"
#include "cluster/store/store.h"
#include "io/http/message.h"

namespace zkp::cluster::gateway {

// Reports the tasks, worker time and storage that projects have used. Calls block. Thread-safe.
class UsageHandler {
 public:
  // REQUIRES: all of these objects outlive the handler.
  struct Dependencies {
    store::AccountStore& store;
    const CircuitDirectory& directory;
    FileSizes& sizes;
    const base::Clock& clock;
  };
  UsageHandler(const Dependencies& deps, std::uint64_t max_project_bytes)
      : deps_(deps), max_project_bytes_(max_project_bytes) {}

  // Serves GET /api/v1/usage. Only operators see other projects than their own.
  [[nodiscard]] base::Result<io::http::Response> get(const io::http::Request& request) const;
  // Adds the metrics of the project `only`, or of all projects. After an error, some are missing.
  base::Status add_metrics(const std::optional<statement::ProjectId>& only,
                           status::Metrics& metrics) const;

 private:
  [[nodiscard]] base::Result<io::http::Response> get_projects(
      const io::http::Request& request) const;
  // Returns the bytes of each project's circuits, of the project `only` or of all that have any.
  [[nodiscard]] base::Result<std::map<statement::ProjectId, std::uint64_t>> stored_bytes(
      const std::optional<statement::ProjectId>& only) const;

  const Dependencies deps_;
  const std::uint64_t max_project_bytes_;
};

}  // namespace zkp::cluster::gateway
