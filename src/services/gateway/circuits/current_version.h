#pragma once

#include "network/http/message.h"
#include "services/gateway/lookup/circuit_directory.h"
#include "services/gateway/requests/compatibility.h"

namespace zkp::services::gateway {

// Serves PUT /api/v1/circuits/{type}/current, which changes the current version of a registered
// circuit. The response describes the consequences for verifiers. Blocks, and is thread-safe.
base::Result<network::http::Response> change_current_version(const network::http::Request& request,
                                                             const CircuitDirectory& directory,
                                                             network::store::Store& store,
                                                             Compatibility compatibility);

}  // namespace zkp::services::gateway
