#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>

#include "cluster/coordinator/event_loop.h"
#include "cluster/coordinator/leader_work.h"
#include "cluster/coordinator/scheduler/effects.h"

namespace zkp::cluster::coordinator {

// Schedules the LeaderWork of one Raft term. Its calls block, so they run in the event loop's
// lanes, and their results are posted back to the loop. A call is retried until it succeeds, or
// until the store refuses it because of a newer term ("fencing").
//
// Claims, starts, progress and proofs are batched: those that arrive during one call of the store
// go into the next call. So an idle leader adds no delay, and a busy one works less per task.
//
// Only the loop may use this object. After its destruction, no call starts and results are ignored.
class TermWork {
 public:
  // REQUIRES: the references outlive the loop. Only on_fenced may destroy the TermWork.
  struct Dependencies {
    LeaderWork& work;
    EventLoop& loop;
    std::atomic<std::uint64_t>& retries;      // The number of calls that were retried.
    std::function<base::Status()> mark_time;  // It calls NetworkClock::mark(), in a lane.
    // Records the term in the store, and returns the scheduler's first event. It runs in a lane.
    std::function<base::Result<scheduler::TookOver>()> take_over;
    std::function<void(scheduler::TookOver)> on_taken_over;
    std::function<void(scheduler::Event)> on_answer;
    std::function<void()> on_fenced;  // The store has refused a call because of a newer term.
  };
  // Takes over in the store. From then on, it also marks the network's time, and removes
  // unused files every hour.
  [[nodiscard]] static std::unique_ptr<TermWork> start(task::Term term, Dependencies deps);
  virtual ~TermWork() = default;

  // REQUIRES: the effect concerns the store.
  virtual void carry_out(scheduler::Effect effect) = 0;
};

}  // namespace zkp::cluster::coordinator
