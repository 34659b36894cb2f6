#pragma once

#include <algorithm>
#include <memory>
#include <optional>
#include <vector>

#include "cluster/gateway/requests/limiters.h"
#include "cluster/store/store.h"
#include "io/http/message.h"

namespace zkp::cluster::gateway {

// The authenticated sender of a request, with its permissions and limits.
struct Caller {
  statement::ProjectId project;
  store::Role role = store::Role::read;
  std::uint64_t max_pending_tasks = 0;  // The project's quota, or 0 for none.
  std::optional<std::string> key_id;
  std::optional<store::DashboardSession> session;  // It is set if the dashboard's cookie was sent.
  bool sees_all_metrics = false;  // The caller is an operator, who sees the usage of all projects.
  // A visitor is an application's end user, whose browser has a token (tokens.h). The id is empty
  // for all other callers.
  std::string visitor;
  std::vector<std::string> circuits;  // A visitor may use only these circuits.
  std::size_t max_request_bytes = 0;  // This limit applies only to visitors.
  // The rate limits of the API key and of a visitor's token. Both have counted this request.
  std::vector<std::shared_ptr<RateLimit>> rates = {};

  [[nodiscard]] bool is_visitor() const { return !visitor.empty(); }
  // `circuit` is a name without version and sizes.
  [[nodiscard]] bool may_use(std::string_view circuit) const {
    return !is_visitor() || std::ranges::find(circuits, circuit) != circuits.end();
  }
  // Returns the size of the largest body or file that the caller may send. Visitors usually have a
  // low limit, because anybody can get a token, and each slow request keeps its body in memory.
  [[nodiscard]] std::size_t max_bytes(std::size_t general_limit) const {
    return is_visitor() ? std::min(general_limit, max_request_bytes) : general_limit;
  }

  // Returns how much of a project's quota the caller may use. All visitors together get half of it,
  // because anybody can become a visitor.
  [[nodiscard]] std::uint64_t usable_quota(std::uint64_t project_quota) const {
    return is_visitor() ? project_quota / 2 : project_quota;
  }

  // A visitor has the role of the token's key, but not its rights.
  [[nodiscard]] bool is_admin() const { return role == store::Role::admin && !is_visitor(); }
  // The times of a task can reveal its inputs, unless it has completed with uniform work. Only its
  // submitter and admins see such times. A key counts as the submitter of its visitors' tasks.
  [[nodiscard]] bool sees_times_of(const task::Task& task) const;

  [[nodiscard]] store::Author author() const { return {key_id ? "key " + *key_id : "anybody"}; }
};

// REQUIRES: Access has admitted the request, for an operation with a role.
const Caller& caller_of(const io::http::Request& request);
// Returns whether the sender of an admitted request for /metrics may see all projects' metrics.
bool sees_all_metrics(const io::http::Request& request);
const statement::ProjectId& project_of(const io::http::Request& request);

}  // namespace zkp::cluster::gateway
