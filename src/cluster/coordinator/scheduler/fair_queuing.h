#pragma once

#include <map>
#include <span>
#include <vector>

#include "cluster/task/queue.h"

namespace zkp::cluster::coordinator::scheduler {

using statement::ProjectId;

// Decides which project gets the next free slot: the one whose usage (slot time divided by weight)
// is lowest. Time is measured while tasks run, so their cost need not be known in advance. This is
// start-time fair queuing (Goyal, Vin and Cheng, 1996). It is not thread-safe.
//
// A project earns no credit while it has no tasks or cannot use a slot. Otherwise it could stall
// the other projects later.
class FairQueuing {
 public:
  // Adds the time that has passed to the usage of each project, once for each slot that it holds.
  void charge(base::Duration time);
  void take_slot(const ProjectId& project);
  void free_slot(const ProjectId& project, base::Duration held);

  // Sets the projects that have tasks in their queues.
  void set_waiting(const std::map<ProjectId, task::Allowance>& waiting);
  // Returns the waiting projects, the one with the lowest usage first.
  [[nodiscard]] std::vector<ProjectId> order() const;
  [[nodiscard]] bool is_at_limit(const ProjectId& project) const;
  // Records that order[place] gets a slot, because the projects before it cannot use one.
  void serve(const std::vector<ProjectId>& order, std::size_t place);
  // Records that no waiting project can use a free slot, so they earn no credit for waiting.
  void serve_nobody(const std::vector<ProjectId>& order);

 private:
  struct Account {
    task::Allowance allowance;
    bool is_waiting = false;
    std::size_t slots = 0;
    double usage = 0;        // The slot time in ms, divided by the weight. Only differences matter.
    double attempt_ms = 0;   // A moving average of the attempts' durations.
    std::uint64_t turn = 0;  // The value of turns_ when the project was last served.

    [[nodiscard]] bool is_busy() const { return is_waiting || slots > 0; }
    [[nodiscard]] double usage_after(double ms) const {
      return usage + ms * static_cast<double>(slots) / static_cast<double>(allowance.weight);
    }
  };

  void raise_usage(std::span<const ProjectId> passed_over, double level);

  std::map<ProjectId, Account> accounts_;
  std::uint64_t turns_ = 0;
};

}  // namespace zkp::cluster::coordinator::scheduler
