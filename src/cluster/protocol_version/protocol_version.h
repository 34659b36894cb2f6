#pragma once

#include <cstdint>
#include <string_view>

#include "base/result.h"

// The number that says whether two programs can be in one cluster (decision 7 in docs/decisions).
// It covers their messages (api/zkp/v1) and their use of PostgreSQL (api/sql/postgres). Raise it
// with each change of these that does more than add something.
namespace zkp::cluster {

std::uint32_t protocol_version();

// One end of a connection. The role is a noun such as "worker". A program that announces no
// protocol has the number 0.
struct Speaker {
  std::string_view role;
  std::uint32_t protocol = protocol_version();
};

// Fails with failed_precondition if the protocols differ. The message says which end to upgrade.
base::Status check_protocols(const Speaker& first, const Speaker& second);

}  // namespace zkp::cluster
