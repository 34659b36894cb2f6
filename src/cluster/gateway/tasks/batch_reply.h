#pragma once

#include <map>
#include <string>
#include <vector>

#include "cluster/gateway/tasks/batch_wait.h"

namespace zkp::cluster::gateway {

// Builds the response to a batch from the results of its tasks, which can be set in any order.
class BatchReply {
 public:
  BatchReply(std::size_t count, std::string request_id, ResultWriter writer)
      : request_id_(std::move(request_id)), writer_(std::move(writer)), results_(count) {}

  // For a repeated task that has ended, this blocks, and fails if the store does.
  base::Status accept(std::size_t index, const task::Task& task,
                      const std::vector<base::ErrorDetail>& warnings);
  void refuse(std::size_t index, base::Error error);

  [[nodiscard]] std::vector<task::TaskId> accepted_ids() const;
  [[nodiscard]] std::size_t memory_bytes() const;  // What this object and a wait for it need.

  io::http::Response finish();
  // Shows the tasks that have ended with their results, and lists the others as `remaining`.
  io::http::Response finish_after_wait(BatchWait::Outcome outcome);

 private:
  struct Accepted {
    task::TaskId id;
    std::vector<base::ErrorDetail> warnings;
  };
  void show(std::size_t index, nlohmann::ordered_json task);
  io::http::Response finish_with(const std::string& more_members);

  std::string request_id_;
  ResultWriter writer_;
  std::vector<std::string> results_;
  std::map<std::size_t, Accepted> accepted_by_index_;
  io::http::Response reply_;
};

}  // namespace zkp::cluster::gateway
