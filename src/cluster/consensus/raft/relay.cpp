#include "cluster/consensus/raft/relay.h"

namespace zkp::cluster::consensus::raft {

void Relay::on_received(Channel& from, base::ByteView bytes) {
  if (&from == raft_.get()) {
    peer_->send(bytes);
  } else {
    const auto messages = check_.take(bytes);
    if (!messages) return end(messages.error());
    if (messages->empty()) return;
    raft_->send(*messages);
  }
  from.pause();
}

}  // namespace zkp::cluster::consensus::raft
