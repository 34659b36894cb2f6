#include "cluster/coordinator/worker_sessions.h"

#include <utility>

#include "cluster/coordinator/messages.h"

namespace zkp::cluster::coordinator {

using task::WorkerId;

void WorkerSessions::add(const WorkerId& worker, const Connection& connection) {
  close(worker);
  by_worker_[worker] = connection;
  by_session_[connection.session] = worker;
}

WorkerSessions::Connection* WorkerSessions::find(const WorkerId& worker) {
  const auto found = by_worker_.find(worker);
  return found == by_worker_.end() ? nullptr : &found->second;
}

std::optional<WorkerId> WorkerSessions::remove(const SessionPtr& session) {
  const auto found = by_session_.extract(session);
  if (!found) return std::nullopt;
  by_worker_.erase(found.mapped());
  return found.mapped();
}

const WorkerId* WorkerSessions::worker_of(const SessionPtr& session) const {
  const auto found = by_session_.find(session);
  return found == by_session_.end() ? nullptr : &found->second;
}

void WorkerSessions::send(const WorkerId& worker, v1::Instruction instruction) {
  if (const Connection* found = find(worker)) found->session->send(std::move(instruction));
}

void WorkerSessions::close(const WorkerId& worker) {
  const auto found = by_worker_.extract(worker);
  if (!found) return;
  by_session_.erase(found.mapped().session);
  found.mapped().session->close();
}

void WorkerSessions::close_all() {
  by_session_.clear();
  for (const auto& [worker, connection] : std::exchange(by_worker_, {})) {
    connection.session->close();
  }
}

void WorkerSessions::redirect_all(const std::string& leader_address) {
  for (const auto& [worker, connection] : by_worker_) {
    connection.session->send(write_redirect(leader_address));
  }
  close_all();
}

}  // namespace zkp::cluster::coordinator
