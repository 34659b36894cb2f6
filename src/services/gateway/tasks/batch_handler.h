#pragma once

#include <chrono>
#include <string_view>

#include "network/http/message.h"
#include "prover/checker.h"
#include "services/gateway/lookup/circuit_directory.h"
#include "services/gateway/requests/fingerprints.h"
#include "services/gateway/tasks/submission.h"

namespace zkp::services::gateway {

// Handles POST /api/v1/proofs: many tasks, each with its own result. Thread-safe.
class BatchHandler {
 public:
  static constexpr std::size_t kMaxTasks = 1000;

  // REQUIRES: all of these objects outlive the handler.
  struct Ports {
    network::store::Store& store;
    const prover::Checker& proofs;
    const CircuitDirectory& directory;
    const Fingerprints& fingerprints;
    Submissions& submissions;
  };
  // `max_time`: the processor time after which the remaining tasks of a batch are refused.
  BatchHandler(const Ports& ports, std::chrono::milliseconds max_time)
      : ports_(ports), max_time_(max_time) {}

  // Blocks. `text` is the body, and `memory` its source, which reserves what the tasks need.
  base::Result<network::http::Response> accept(const network::http::Request& request,
                                               std::string_view text,
                                               network::http::BodySource& memory) const;

 private:
  const Ports ports_;
  const std::chrono::milliseconds max_time_;
};

}  // namespace zkp::services::gateway
