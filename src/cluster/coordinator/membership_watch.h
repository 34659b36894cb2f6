#pragma once

#include <mutex>
#include <string>

#include "cluster/coordinator/leadership_watch.h"

namespace zkp::cluster::coordinator {

// Diagnoses why this coordinator is not a voter that has caught up with a leader, and logs each new
// reason that persists. Elections and catching up only count as a problem once they take longer
// than `election_grace`. Thread-safe.
class MembershipWatch {
 public:
  // REQUIRES: the arguments outlive this object, and the loop is stopped before it is destroyed.
  MembershipWatch(const LeadershipWatch::Options& options, const consensus::Consensus& consensus,
                  EventLoop& loop);

  // Returns what is wrong and what to do, or an empty string. It does not block.
  [[nodiscard]] std::string problem() const;

 private:
  void watch();
  // Returns why this coordinator is not a voter that has caught up. It blocks, because it may ask
  // the other coordinators.
  [[nodiscard]] std::string explain() const;
  void log_problem(const std::string& problem);
  [[nodiscard]] std::string why_no_vote(const consensus::State& state) const;

  const LeadershipWatch::Options options_;
  const consensus::Consensus& consensus_;
  EventLoop& loop_;
  // The last moment at which the coordinator was a caught-up voter. Only the loop uses it.
  EventLoop::Moment last_healthy_at_;
  mutable std::mutex mutex_;
  std::string logged_problem_;  // This problem was logged last. It is empty if the problem is over.
};

}  // namespace zkp::cluster::coordinator
