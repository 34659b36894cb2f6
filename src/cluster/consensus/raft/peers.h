#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "cluster/consensus/consensus.h"

namespace zkp::cluster::consensus::raft {

// Overrides the addresses in the log with those at which coordinators are reached. Node applies the
// overrides to all of its output: messages, State and Agreement. They are never stored, and being
// listed here does not make a coordinator a member.
class Peers {
 public:
  // REQUIRES: encode_address() accepts each peer.
  explicit Peers(const std::vector<Member>& peers);

  // Returns the member with the addresses at which it is reached.
  [[nodiscard]] Member locate(Member member) const;
  // Returns C-Raft's address string for the member with this number, or null if it is not listed.
  [[nodiscard]] const char* address_of(std::uint64_t number) const;

 private:
  struct Peer {
    Member member;
    std::string address;  // The result of encode_address().
  };
  std::map<std::uint64_t, Peer> peers_;  // The key is C-Raft's number of the member.
};

}  // namespace zkp::cluster::consensus::raft
