#pragma once

#include "cluster/gateway/lookup/circuit_directory.h"
#include "io/http/message.h"

namespace zkp::cluster::gateway {

// Serves PUT and DELETE /api/v1/circuits/{type}/revocation, which revoke the key of a version and
// undo that. If a request fails halfway, repeating it completes the work. The call blocks.
base::Result<io::http::Response> change_revocation(const io::http::Request& request,
                                                   const CircuitDirectory& directory,
                                                   store::Store& store, base::Time now);

}  // namespace zkp::cluster::gateway
