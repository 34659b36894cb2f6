#pragma once

#include "base/time.h"

namespace zkp::cluster::coordinator::scheduler {

// The clock for leases, which counts from the leader's start. It stands still while the leader's
// process is paused, because no heartbeat can arrive then.
using LeaseTime = base::Duration;

}  // namespace zkp::cluster::coordinator::scheduler
