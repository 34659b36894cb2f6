#pragma once

#include <string_view>

#include "base/result.h"
#include "cluster/consensus/consensus.h"

namespace zkp::cluster::settings {

// Parses a coordinator's id and its addresses for Raft, for workers and for HTTP, as in
// "coordinator-1=HOST:7000/HOST:9090/HOST:8090". Fails with invalid_argument for any other text.
base::Result<consensus::Member> parse_member(std::string_view text);

}  // namespace zkp::cluster::settings
