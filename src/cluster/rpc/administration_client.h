#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "base/result.h"
#include "cluster/rpc/channel.h"
#include "zkp/v1/administration.pb.h"

namespace zkp::cluster::rpc {

// Queries coordinators, and sends commands to the leader. It is thread-safe. Calls block, at most
// for their timeouts. Each call opens new connections, because a host name may now resolve to
// another address, and another coordinator may answer at the old one.
class AdministrationClient {
 public:
  struct Options {
    std::vector<std::string> coordinators;  // Each is the HOST:PORT of a gRPC server.
    ChannelFactory make_channel;
    std::chrono::milliseconds describe_timeout{1'000};
    // The timeout of each command. It is long because a new coordinator has to catch up.
    std::chrono::milliseconds change_timeout{30'000};
    // add_coordinator() retries for add_retry_timeout, and waits for add_pause between tries.
    std::chrono::milliseconds add_retry_timeout{60'000}, add_pause{1'000};
  };
  // REQUIRES: options.coordinators is not empty.
  explicit AdministrationClient(const Options& options);

  // Returns the replies of all coordinators, in the order of the options.
  [[nodiscard]] std::vector<base::Result<v1::ClusterDescription>> describe_each() const;
  // Returns the leader's reply, or else `unavailable` with a message that lists the other replies.
  [[nodiscard]] base::Result<v1::ClusterDescription> describe() const;

  // Retries for `add_retry_timeout` while there is no leader or the new coordinator has not caught
  // up. Fails at once if no coordinator answers at all.
  base::Status add_coordinator(const v1::CoordinatorAddress& coordinator) const;
  base::Status remove_coordinator(const std::string& id) const;
  base::Status transfer_leadership(const std::string& id) const;
  // Stops giving new tasks to the worker. It does not wait for the worker's running tasks.
  base::Status drain_worker(const std::string& id) const;
  // Ends the worker's quarantine. It does not undo drain_worker().
  base::Status release_worker(const std::string& id) const;

 private:
  template <class Method, class Request>
  base::Status ask_leader(Method method, const Request& request) const;
  [[nodiscard]] base::Result<std::string> find_leader() const;  // Returns its address.

  const Options options_;
};

// Returns the reply of the leader with the highest term, or null if there is none.
const v1::ClusterDescription* leaders_description(
    const std::vector<base::Result<v1::ClusterDescription>>& descriptions);

}  // namespace zkp::cluster::rpc
