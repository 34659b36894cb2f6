#include "cluster/task/task.h"

#include <algorithm>

#include <fmt/format.h>

namespace zkp::cluster::task {
namespace {

constexpr std::array kStatuses = {Status::pending,   Status::assigned, Status::running,
                                  Status::completed, Status::failed,   Status::cancelled};

constexpr base::Duration kFirstBackoff = std::chrono::milliseconds(200);
constexpr base::Duration kMaxBackoff = std::chrono::seconds(30);
constexpr base::Duration kRankPerPriority = std::chrono::minutes(1);

template <class Values>
auto value_of_name(const char* what, const Values& values, std::string_view text)
    -> base::Result<typename Values::value_type> {
  std::string names;
  for (const auto value : values) {
    if (name_of(value) == text) return value;
    names += names.empty() ? "" : ", ";
    names += name_of(value);
  }
  return base::Error{base::ErrorCode::invalid_argument,
                     fmt::format("{}: expected one of {}", what, names)};
}

}  // namespace

const char* name_of(Status status) {
  switch (status) {
    case Status::pending:
      return "pending";
    case Status::assigned:
      return "assigned";
    case Status::running:
      return "running";
    case Status::completed:
      return "completed";
    case Status::failed:
      return "failed";
    case Status::cancelled:
      return "cancelled";
  }
  ZKP_ASSERT(false);
}

base::Result<Status> parse_status(std::string_view text) {
  return value_of_name("status", kStatuses, text);
}

bool is_terminal(Status status) {
  return status == Status::completed || status == Status::failed || status == Status::cancelled;
}

const char* name_of(FailureCode code) {
  switch (code) {
    case FailureCode::invalid_input:
      return "invalid_input";
    case FailureCode::unsatisfied:
      return "unsatisfied";
    case FailureCode::witness_error:
      return "witness_error";
    case FailureCode::wrong_constraints:
      return "wrong_constraints";
    case FailureCode::deadline_exceeded:
      return "deadline_exceeded";
    case FailureCode::attempts_exhausted:
      return "attempts_exhausted";
    case FailureCode::out_of_memory:
      return "out_of_memory";
    case FailureCode::internal:
      return "internal";
    case FailureCode::declined:
      return "declined";
  }
  ZKP_ASSERT(false);
}

base::Result<FailureCode> parse_failure_code(std::string_view text) {
  if (text == name_of(FailureCode::declined)) return FailureCode::declined;
  return value_of_name("failure code", kFailureCodes, text);
}

bool is_retryable(FailureCode code) {
  return code == FailureCode::out_of_memory || code == FailureCode::internal;
}

bool must_move(const Task& task) {
  return task.losses >= kLossesBeforeIsolation ||
         task.failures >= std::clamp(task.max_attempts - 1, 1, 2);
}

void add_once(std::vector<WorkerId>& workers, const WorkerId& worker) {
  if (std::ranges::find(workers, worker) == workers.end()) workers.push_back(worker);
}

base::LogFields log_fields(const Task& task) {
  return {{"task_id", task.id.to_string()}, {"trace_id", task.trace.id()}};
}

std::int64_t queue_rank(base::Time created_at, int priority) {
  return base::to_unix_ms(created_at - priority * kRankPerPriority);
}

base::Duration back_off(int failures, std::uint64_t jitter) {
  if (failures <= 0) return base::Duration::zero();
  const int doublings = std::min(failures - 1, 20);
  const base::Duration longest = std::min(kFirstBackoff * (1 << doublings), kMaxBackoff);
  const std::int64_t half_ms = longest.count() / 2;
  // The conversion is exact, and the fraction is in [0, 1).
  const double fraction = static_cast<double>(jitter >> 11) * 0x1p-53;
  return base::Duration(half_ms +
                        static_cast<std::int64_t>(static_cast<double>(half_ms) * fraction));
}

}  // namespace zkp::cluster::task
