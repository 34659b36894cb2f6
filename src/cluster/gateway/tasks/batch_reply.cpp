#include "cluster/gateway/tasks/batch_reply.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cluster/gateway/requests/body_reader.h"
#include "cluster/gateway/requests/replies.h"
#include "cluster/gateway/tasks/task_json.h"
#include "io/http/problem.h"

namespace zkp::cluster::gateway {
namespace {

std::string place_in_batch(std::size_t index) { return fmt::format("/tasks/{}", index); }

}  // namespace

base::Status BatchReply::accept(std::size_t index, const task::Task& task,
                                const std::vector<base::ErrorDetail>& warnings) {
  accepted_by_index_[index] = {task.id, warnings};
  ZKP_TRY(auto json, writer_.summarize(task));
  show(index, std::move(json));
  return {};
}

void BatchReply::show(std::size_t index, nlohmann::ordered_json task) {
  if (task.contains("warnings")) {
    for (auto& warning : task["warnings"])
      warning["pointer"] = place_in_batch(index) + warning["pointer"].get<std::string>();
  }
  for (const auto& [pointer, detail] : accepted_by_index_.at(index).warnings) {
    add_warning({place_in_batch(index) + pointer, detail}, task);
  }
  results_[index] = fmt::format(R"({{"task":{}}})", json_text(task));
}

void BatchReply::refuse(std::size_t index, Error error) {
  namespace http = io::http;
  // The message of a server error is not for clients, so it must not get into the list of errors.
  if (http::status_of(error) < 500) error = in_member(place_in_batch(index), std::move(error));
  http::Response problem = http::problem_of(error, request_id_);
  results_[index] = fmt::format(R"({{"problem":{}}})", problem.body);
  // The only header of a problem is Retry-After.
  if (!problem.headers.empty()) reply_.headers = std::move(problem.headers);
  if (!problem.log_error.empty()) reply_.log_error = std::move(problem.log_error);
}

std::vector<task::TaskId> BatchReply::accepted_ids() const {
  std::vector<task::TaskId> ids;
  ids.reserve(accepted_by_index_.size());
  for (const auto& [index, task] : accepted_by_index_) ids.push_back(task.id);
  return ids;
}

std::size_t BatchReply::memory_bytes() const {
  std::size_t sum = accepted_by_index_.size() * BatchWait::kMemoryPerTask;
  for (const std::string& result : results_) sum += 2 * result.size();  // Warnings are kept twice.
  return sum;
}

http::Response BatchReply::finish() { return finish_with(""); }

http::Response BatchReply::finish_after_wait(BatchWait::Outcome outcome) {
  auto remaining = nlohmann::ordered_json::array();
  for (const auto& [index, task] : accepted_by_index_) {
    if (outcome.ended.contains(task.id)) {
      show(index, std::move(outcome.ended.at(task.id)));
    } else {
      remaining.push_back(task.id.to_string());
    }
  }
  return finish_with(R"(,"remaining":)" + json_text(remaining));
}

http::Response BatchReply::finish_with(const std::string& more_members) {
  reply_.body = fmt::format(R"({{"accepted":{},"refused":{},"results":[{}]{}}})",
                            accepted_by_index_.size(), results_.size() - accepted_by_index_.size(),
                            fmt::join(results_, ","), more_members);
  return std::move(reply_);
}

}  // namespace zkp::cluster::gateway
