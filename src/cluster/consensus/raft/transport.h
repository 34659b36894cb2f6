#pragma once

#include <functional>
#include <list>
#include <memory>
#include <string>

#include "base/result.h"
#include "cluster/consensus/raft/channel.h"
#include "cluster/consensus/raft/handshake.h"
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

// Creates connections for C-Raft. Each begins with a Handshake, and then a Relay connects it with
// C-Raft, which either only sends or only receives on it. Only the loop's thread may use the
// transport. It must outlive the loop's last run.
class PeerTransport {
 public:
  explicit PeerTransport(HandshakeContext context);
  PeerTransport(const PeerTransport&) = delete;
  PeerTransport& operator=(const PeerTransport&) = delete;

  // Listens on all addresses of host:port. Connections are rejected until Raft has started.
  base::Status listen(const std::string& address);
  // Returns the interface for raft_uv_init(), through which C-Raft also calls close().
  raft_uv_transport* for_raft() { return &interface_; }
  // Closes the listeners and all connections. Then calls `closed`, unless it is null.
  void close(std::function<void()> closed);
  [[nodiscard]] bool is_closing() const { return closing_; }

 private:
  static PeerTransport& self_of(raft_uv_transport* transport) {
    return *static_cast<PeerTransport*>(transport->impl);
  }
  int listen_on(const sockaddr* address);
  void on_connection(uv_stream_t* listener);
  int connect(raft_uv_connect* request, const char* address, raft_uv_connect_cb done);
  void close_oldest_client();
  Handshake& start(Side side, Handshake::Done done);
  void remove_handshake(Handshake* handshake);
  uv_stream_t* start_relay(std::unique_ptr<Channel> channel, const std::string& peer_id);
  void maybe_closed();

  const HandshakeContext context_;
  raft_uv_transport interface_{};
  raft_uv_accept_cb accepted_ = nullptr;
  std::list<uv_tcp_t> listeners_;
  std::size_t open_listeners_ = 0;
  std::list<std::unique_ptr<Handshake>> handshakes_;
  std::list<std::unique_ptr<Relay>> relays_;
  bool closing_ = false;
  std::function<void()> closed_;
};

}  // namespace zkp::cluster::consensus::raft
