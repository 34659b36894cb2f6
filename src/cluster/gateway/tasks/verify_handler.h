#pragma once

#include "cluster/gateway/lookup/circuit_directory.h"
#include "io/http/message.h"

namespace zkp::cluster::gateway {

// Serves POST /api/v1/verify, which verifies a proof with a circuit's key. Blocks. Thread-safe.
base::Result<io::http::Response> verify_proof(const io::http::Request& request,
                                              std::string_view body,
                                              const CircuitDirectory& directory,
                                              const proofs::Checker& checker);

}  // namespace zkp::cluster::gateway
