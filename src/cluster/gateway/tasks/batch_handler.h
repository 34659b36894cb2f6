#pragma once

#include <chrono>
#include <string_view>

#include "cluster/gateway/lookup/circuit_directory.h"
#include "cluster/gateway/requests/fingerprints.h"
#include "cluster/gateway/tasks/batch_reply.h"
#include "cluster/gateway/tasks/submission.h"
#include "cluster/proofs/checker.h"
#include "io/http/message.h"

namespace zkp::cluster::gateway {

// Serves POST /api/v1/proofs, which submits many tasks, each with its own result. Thread-safe.
class BatchHandler {
 public:
  static constexpr std::size_t kMaxTasks = BatchWait::kMaxTasks;

  // REQUIRES: all of these objects outlive the handler.
  struct Dependencies {
    store::Store& store;
    const proofs::Checker& checker;
    const CircuitDirectory& directory;
    const Retention& retention;
    const Fingerprints& fingerprints;
    Submissions& submissions;
  };
  // After `max_time` of processor time, the remaining tasks of a batch are refused.
  BatchHandler(const Dependencies& deps, std::chrono::milliseconds max_time)
      : deps_(deps), max_time_(max_time) {}

  // `text` is the request's body. The memory for its tasks is reserved from `memory`. Blocks.
  base::Result<BatchReply> accept(const io::http::Request& request, std::string_view text,
                                  io::http::BodySource& memory) const;

 private:
  const Dependencies deps_;
  const std::chrono::milliseconds max_time_;
};

}  // namespace zkp::cluster::gateway
