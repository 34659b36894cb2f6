#pragma once

#include "network/store/accounts.h"
#include "zkp/v1/worker.pb.h"

namespace zkp::services::coordinator {

// Adds the background work that a heartbeat reports to the usage of the projects, and blocks. It
// skips invalid entries. Work is lost after an error, because a retry could count it twice.
void count_background_work(const v1::Heartbeat& heartbeat, network::store::AccountStore& accounts,
                           base::Time now);

}  // namespace zkp::services::coordinator
