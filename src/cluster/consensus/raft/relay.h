#pragma once

#include <functional>
#include <memory>

#include "cluster/consensus/raft/channel.h"
#include "cluster/consensus/raft/message_check.h"

namespace zkp::cluster::consensus::raft {

// Connects C-Raft with another coordinator. C-Raft only reads from and writes to libuv streams, so
// it gets one end of a pair, and the relay moves the bytes between the other end and the peer. It
// stops reading from one side while the other is congested. Only the loop's thread may use it.
class Relay final : public Channel::Owner {
 public:
  // The callback for when a side hangs up or the peer sends bad data. It must destroy the relay.
  using OnEnd = std::function<void(Relay* relay, const base::Error& why)>;

  // REQUIRES: none of the bytes that the peer has sent so far are meant for C-Raft.
  Relay(std::unique_ptr<Channel> peer, Stream to_raft, OnEnd on_end)
      : peer_(std::move(peer)),
        raft_(std::make_unique<Channel>(std::move(to_raft), nullptr, *this)),
        on_end_(std::move(on_end)) {
    peer_->set_owner(*this);
  }

 private:
  void on_received(Channel& from, base::ByteView bytes) override;
  void on_sent(Channel& to) override { (&to == peer_.get() ? raft_ : peer_)->resume(); }
  void on_end(Channel&, const base::Error& why) override { end(why); }
  void end(const base::Error& why) {
    const OnEnd on_end = std::move(on_end_);  // The callback must outlive the relay.
    on_end(this, why);
  }

  const std::unique_ptr<Channel> peer_, raft_;
  OnEnd on_end_;
  MessageCheck check_;
};

}  // namespace zkp::cluster::consensus::raft
