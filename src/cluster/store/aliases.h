#pragma once

#include "cluster/task/queue.h"
#include "cluster/task/transitions.h"
#include "statement/setup_kind.h"

// Short names for the types of other modules that the store's interfaces use throughout.
namespace zkp::cluster::store {

using statement::CircuitId;
using statement::CircuitName;
using statement::ProjectId;
using statement::SetupKind;
using task::Allowance;
using task::Attempt;
using task::Outcome;
using task::TaskId;
using task::Term;
using task::WorkerId;

}  // namespace zkp::cluster::store
