#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/result.h"
#include "base/text/host.h"
#include "cluster/consensus/consensus.h"

// Parses and encodes the addresses of coordinators.
namespace zkp::cluster::consensus::raft {

constexpr std::size_t kMaxIdBytes = 64;
constexpr std::size_t kMaxAddressBytes = 300;  // The maximum size of one host:port.

// Parses the address of a coordinator, whose port must not be 0.
base::Result<base::HostPort> parse_raft_address(std::string_view text);

// Encodes a member as "1 id raft worker http", without `voter`. Raft's configuration is the only
// list of members and stores one address string for each, so that string must hold the id and all
// addresses. C-Raft compares the strings, so the encoding must be the same on every node.
base::Result<std::string> encode_address(const Member& member);
// Accepts only strings that encode_address() can produce.
base::Result<Member> decode_address(std::string_view text);

// Returns a coordinator's number in Raft, which is the start of the SHA-256 of its id and never 0.
std::uint64_t number_of(std::string_view id);

}  // namespace zkp::cluster::consensus::raft
