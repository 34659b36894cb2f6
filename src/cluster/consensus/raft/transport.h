#pragma once

#include <list>
#include <memory>
#include <string>

#include "base/result.h"
#include "cluster/consensus/raft/handshake.h"
#include "cluster/consensus/raft/relay.h"

namespace zkp::cluster::consensus::raft {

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
