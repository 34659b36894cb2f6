#pragma once

#include <new>

#include "cluster/task/task.h"
#include "statement/statement.h"

namespace zkp::cluster::worker {

// Says who is to blame for a failed attempt, and so whether its task is tried again. `kind` is what
// the task has submitted.
task::Failure failure_of(const base::Error& error, statement::InputKind kind);

// Calls `work`, which returns a Result, and converts std::bad_alloc to resource_exhausted.
template <class Work>
auto catch_bad_alloc(const Work& work) -> decltype(work()) {
  try {
    return work();
  } catch (const std::bad_alloc&) {
    return base::Error{base::ErrorCode::resource_exhausted,
                       "the worker has not enough memory for this circuit"};
  }
}

}  // namespace zkp::cluster::worker
