#pragma once

#include "network/http/message.h"
#include "services/gateway/lookup/circuit_directory.h"

namespace zkp::services::gateway {

// Serves PUT and DELETE /api/v1/circuits/{type}/revocation, which revoke the key of a version and
// undo that. If a request fails halfway, repeating it completes the work. The call blocks.
base::Result<network::http::Response> change_revocation(const network::http::Request& request,
                                                        const CircuitDirectory& directory,
                                                        network::store::Store& store,
                                                        base::Time now);

}  // namespace zkp::services::gateway
