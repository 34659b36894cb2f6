#pragma once

#include <map>
#include <span>
#include <vector>

#include "network/scheduler/workers.h"
#include "network/task/queue.h"

namespace zkp::network::scheduler {

using statement::ProjectId;

// Decides which project gets the next free slot: the one that has had the least slot time, divided by its
// weight. Time is measured while tasks run, so nobody has to know what a task costs. This is start-time
// fair queuing (Goyal, Vin and Cheng, 1996). Single-threaded.
//
// A project saves nothing up while it has no tasks, or cannot use a slot. Otherwise it could stall the
// others later.
class FairShare {
 public:
  // Charges the projects for the slots that they hold.
  void pass(base::Duration time);
  void take_slot(const ProjectId& project);
  void free_slot(const ProjectId& project, base::Duration held);

  // Sets the projects that have tasks in their queues.
  void set_waiting(const std::map<ProjectId, task::Allowance>& waiting);
  // Those projects, the one that is owed most first.
  [[nodiscard]] std::vector<ProjectId> order() const;
  [[nodiscard]] bool is_at_limit(const ProjectId& project) const;
  // The project at this place of order() gets a slot, because those before it cannot use one.
  void serve(const std::vector<ProjectId>& order, std::size_t place);
  // A slot is free, and none of them can use it. So what others use meanwhile is not taken from anybody.
  void serve_nobody(const std::vector<ProjectId>& order);

 private:
  struct Account {
    task::Allowance allowance;
    bool waits = false;
    std::size_t slots = 0;
    double used = 0;         // ms of slots, divided by the weight. Only differences matter
    double attempt_ms = 0;   // a moving average
    std::uint64_t turn = 0;  // when it was served last

    [[nodiscard]] bool is_busy() const { return waits || slots > 0; }
    [[nodiscard]] double used_after(double ms) const {
      return used + ms * static_cast<double>(slots) / static_cast<double>(allowance.weight);
    }
  };

  void raise(std::span<const ProjectId> passed_over, double level);

  std::map<ProjectId, Account> accounts_;
  std::uint64_t turns_ = 0;
};

}  // namespace zkp::network::scheduler
