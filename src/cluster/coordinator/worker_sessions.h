#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "cluster/coordinator/background_usage.h"
#include "cluster/rpc/coordinator_server.h"
#include "cluster/task/ids.h"

namespace zkp::cluster::coordinator {

// Maps workers to their connections, and connections to their workers. It is not thread-safe.
class WorkerSessions {
 public:
  using SessionPtr = std::shared_ptr<rpc::Session>;
  struct Connection {
    SessionPtr session;
    std::string process_id;  // A random id from the Hello; it differs after a restart.
    BackgroundAllowance background = BackgroundAllowance();
  };

  // Adds the connection, and closes any older connection of the same worker.
  void add(const task::WorkerId& worker, const Connection& connection);
  // Returns null if the worker has no connection.
  Connection* find(const task::WorkerId& worker);
  // Removes a closed connection. Returns its worker, if it still had one.
  std::optional<task::WorkerId> remove(const SessionPtr& session);
  // Returns null if the connection belongs to no worker.
  const task::WorkerId* worker_of(const SessionPtr& session) const;
  // Does nothing if the worker has no connection.
  void send(const task::WorkerId& worker, v1::Instruction instruction);
  void close(const task::WorkerId& worker);
  void close_all();
  void redirect_all(const std::string& leader_address);

 private:
  std::map<task::WorkerId, Connection> by_worker_;
  std::map<SessionPtr, task::WorkerId> by_session_;
};

}  // namespace zkp::cluster::coordinator
