#include "cluster/consensus/raft/peers.h"

#include "cluster/consensus/raft/address.h"

namespace zkp::cluster::consensus::raft {

Peers::Peers(const std::vector<Member>& peers) {
  for (const Member& peer : peers) {
    peers_[number_of(peer.id)] = {.member = peer, .address = encode_address(peer).value()};
  }
}

Member Peers::locate(Member member) const {
  const auto found = peers_.find(number_of(member.id));
  if (found == peers_.end()) return member;
  Member located = found->second.member;
  located.voter = member.voter;
  return located;
}

const char* Peers::address_of(std::uint64_t number) const {
  const auto found = peers_.find(number);
  return found == peers_.end() ? nullptr : found->second.address.c_str();
}

}  // namespace zkp::cluster::consensus::raft
