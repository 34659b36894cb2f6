#include "cluster/gateway/requests/caller.h"

namespace zkp::cluster::gateway {

bool Caller::sees_times_of(const task::Task& task) const {
  const bool is_uniform =
      task.timing && plan_work(*task.timing).is_uniform && !task.witness_time_varies;
  const bool is_submitter =
      task.submitter == key_id.value_or("") && (task.is_from_visitor || !is_visitor());
  return is_uniform || is_submitter || is_admin();
}

const Caller& caller_of(const io::http::Request& request) {
  const auto* const caller = std::any_cast<Caller>(&request.sender);
  ZKP_ASSERT(caller != nullptr);
  return *caller;
}

// With open metrics, the request is not authenticated, and therefore has no sender.
bool sees_all_metrics(const io::http::Request& request) {
  return !request.sender.has_value() || caller_of(request).sees_all_metrics;
}

const statement::ProjectId& project_of(const io::http::Request& request) {
  return caller_of(request).project;
}

}  // namespace zkp::cluster::gateway
