#pragma once

#include <stop_token>

#include "cli/client/api_client.h"
#include "cli/doctor/findings.h"

namespace zkp::apps {

// Checks whether this machine can use the network, and what the network says of itself. The checks after one
// that makes them pointless are left out.
Findings check_network(const ApiOptions& options, const std::stop_token& stop);

}  // namespace zkp::apps
