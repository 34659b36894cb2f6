#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/result.h"
#include "network/consensus/consensus.h"

namespace zkp::network::consensus::raft {

constexpr std::size_t kMaxIdBytes = 64;
constexpr std::size_t kMaxAddressBytes = 300;  // of one host:port

struct HostPort {
  std::string host;  // without brackets
  std::string port;  // 1 to 65535, in decimal
};
// Parses name:port, 192.0.2.1:port or [2001:db8::1]:port.
base::Result<HostPort> parse_host_port(std::string_view text);

// Raft's configuration is the only list of members. It stores one address string for each of them,
// so that string contains the id and all addresses: "1 id raft worker http". `voter` is not
// included. C-Raft compares the strings, so the encoding is the same on each node.
base::Result<std::string> encode_address(const Member& member);
// Accepts only strings of encode_address().
base::Result<Member> decode_address(std::string_view text);

// A coordinator's number in Raft: the start of the SHA-256 of its id. Never 0.
std::uint64_t number_of(std::string_view id);

}  // namespace zkp::network::consensus::raft
