#pragma once

#include "network/http/message.h"
#include "services/gateway/lookup/circuit_directory.h"
#include "services/gateway/requests/compatibility.h"

namespace zkp::services::gateway {

// PUT /api/v1/circuits/{type}/current: changes the current version of a registered circuit. The
// response describes the consequences for clients that verify proofs. Blocks. Thread-safe.
base::Result<network::http::Response> change_current_version(const network::http::Request& request,
                                                             const CircuitDirectory& directory,
                                                             network::store::Store& store,
                                                             Compatibility compatibility);

}  // namespace zkp::services::gateway
