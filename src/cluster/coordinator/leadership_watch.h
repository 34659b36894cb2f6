#pragma once

#include <chrono>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "cluster/consensus/consensus.h"
#include "cluster/coordinator/event_loop.h"
#include "cluster/rpc/tls.h"
#include "cluster/status/durations.h"
#include "cluster/store/network_clock.h"
#include "zkp/v1/administration.pb.h"

namespace zkp::cluster::coordinator {

// Monitors whether this coordinator can act as the leader: the store must answer, and must let it
// take over. A leader that cannot act transfers leadership to a coordinator that can. If there is
// no such coordinator, it retries later. Thread-safe.
class LeadershipWatch {
 public:
  using Duration = std::chrono::milliseconds;
  using Descriptions = std::vector<base::Result<v1::ClusterDescription>>;
  // A blocking function that asks the coordinators at these addresses for their state.
  using AskCoordinators = std::function<Descriptions(const std::vector<std::string>& addresses)>;
  struct Options {
    Duration poll_interval{500};
    Duration store_timeout{2'000};   // After this time, a silent store counts as unreachable.
    Duration transfer_after{1'000};  // A leader that cannot act for this long hands over.
    Duration transfer_retry{2'000};  // The search for another leader is retried after this time.
    // The next three members are for MembershipWatch. It reports a problem if an election or
    // catching up takes longer than election_grace, and uses the other two to advise the operator.
    Duration election_grace{5'000};
    std::string own_addresses = "RAFT/WORKER/HTTP";  // As `zkp cluster add` takes them.
    bool store_has_had_leader = false;  // The database has had a leader before this start.
    AskCoordinators ask_coordinators = ask_by_grpc(nullptr);
  };
  static AskCoordinators ask_by_grpc(const rpc::Certificates& certificates);

  // REQUIRES: the arguments outlive this object, and the loop is stopped before it is destroyed.
  LeadershipWatch(const Options& options, store::NetworkClock& clock,
                  consensus::Consensus& consensus, EventLoop& loop);

  // Reports the result of an attempt to take over in the store.
  void on_take_over(const base::Status& status);
  // Returns why this coordinator cannot act, or an empty string if it can. Does not block.
  [[nodiscard]] std::string problem() const;
  // Returns a histogram of the times in which the store has answered the polls.
  [[nodiscard]] const status::Durations& latency() const { return latency_; }

 private:
  using Moment = EventLoop::Moment;
  struct Problem {
    std::string what;
    Moment since;
  };
  [[nodiscard]] std::optional<Problem> find_problem() const;
  void poll_store();
  void watch_leadership();
  void hand_over(const std::string& problem);

  const Options options_;
  store::NetworkClock& clock_;
  consensus::Consensus& consensus_;
  EventLoop& loop_;
  status::Durations latency_{"zkp_store_latency_seconds",
                             "Time until the database answers a small query"};
  mutable std::mutex mutex_;
  Moment answered_at_;
  std::string error_;               // The last poll failed with this error, unless it is empty.
  std::optional<Problem> refusal_;  // Why takeovers in the store fail, and since when.
  Moment refused_at_;
};

}  // namespace zkp::cluster::coordinator
