#pragma once

#include <chrono>
#include <optional>

#include "cluster/store/store.h"

// A database of format 1 is converted in two steps (decision 7 in docs/decisions). The first
// program that opens it converts the tables, and puts the unfinished tasks on hold, because workers
// cannot read their inputs. Then a gateway, which has the keys, converts the inputs of each task
// and resumes the task.
namespace zkp::cluster::store {

// A task on hold is pending and has this not_before, so that no leader claims it.
inline constexpr base::Time kHeldUntil{std::chrono::sys_days{std::chrono::year{2200} / 1 / 1}};

// The work that remains after the first step. Only one thread at a time may use an object, but
// several processes may work on the same tasks.
class Unconverted {
 public:
  virtual ~Unconverted() = default;

  // Lists the registered circuits of the project `default` whose input signals are not known.
  virtual base::Result<std::vector<CircuitId>> circuits() = 0;
  // Lists the held tasks, oldest first.
  virtual base::Result<std::vector<TaskId>> tasks() = 0;
  // Returns the inputs in format 1, or nullopt if the task is no longer held.
  virtual base::Result<std::optional<base::Bytes>> sealed_inputs(const TaskId& id) = 0;

  struct Inputs {
    statement::InputKind kind = statement::InputKind::signals;
    base::Bytes sealed;
    statement::ExpectedSignals expected;
  };
  // Replaces a held task's inputs and makes it claimable, in one commit. Ignores other tasks.
  virtual base::Status resume(const TaskId& id, const Inputs& inputs) = 0;
};

}  // namespace zkp::cluster::store
