#pragma once

#include "cluster/gateway/lookup/circuit_directory.h"
#include "io/http/message.h"

namespace zkp::cluster::gateway {

// Serves PUT /api/v1/circuits/{type}/current, which selects the version that a circuit's name alone
// refers to. The response says whether verifiers need a new key. Blocks, and is thread-safe.
base::Result<io::http::Response> change_current_version(const io::http::Request& request,
                                                        const CircuitDirectory& directory,
                                                        store::Store& store, base::Time now);

// Serves PUT and DELETE /api/v1/circuits/{type}/revocation, which revoke the key of a version and
// undo that. If a request fails halfway, repeating it completes the work. The call blocks.
base::Result<io::http::Response> change_revocation(const io::http::Request& request,
                                                   const CircuitDirectory& directory,
                                                   store::Store& store, base::Time now);

}  // namespace zkp::cluster::gateway
