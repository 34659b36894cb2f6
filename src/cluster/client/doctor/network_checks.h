#pragma once

#include <stop_token>

#include "cluster/client/api_client.h"
#include "cluster/client/doctor/findings.h"

namespace zkp::cluster::client {

// Checks whether this machine can use the network, and which problems the network reports. If a
// failed check makes later ones pointless, they are skipped.
Findings check_network(const ApiOptions& options, const std::stop_token& stop);

}  // namespace zkp::cluster::client
