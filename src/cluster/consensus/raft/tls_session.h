#pragma once

#include <memory>
#include <string>

#include "base/bytes.h"
#include "base/result.h"
#include "io/certificates/credentials.h"

namespace zkp::cluster::consensus::raft {

enum class Side { dialing, accepting };

// One side of a TLS 1.3 connection between coordinators, in memory: the caller moves the bytes.
// Both sides need a coordinator's certificate from the cluster's CA.
class TlsSession {
 public:
  TlsSession(std::shared_ptr<const io::certificates::Credentials> own, Side side);

  // Takes bytes from the peer, and returns the plaintext. After an error, the connection must end,
  // but output() can still tell the peer the reason. The error is `permission_denied` if one side
  // does not accept the other. REQUIRES: `bytes` is not empty.
  base::Result<base::Bytes> receive(base::ByteView bytes);
  // Queues bytes, which are encrypted as soon as the handshake allows it.
  void send(base::ByteView bytes) { unsent_.insert(unsent_.end(), bytes.begin(), bytes.end()); }
  // Returns the bytes to send to the peer. Call this at the start, and after receive() and send().
  base::Bytes output();

  // Returns whether bytes from send() have yet to appear in output().
  [[nodiscard]] bool has_unsent() const { return !unsent_.empty(); }
  // Returns the id in the peer's certificate, or an empty string until the handshake is complete.
  [[nodiscard]] const std::string& peer_id() const { return peer_id_; }

 private:
  struct Free {
    void operator()(SSL* session) const { SSL_free(session); }
  };
  // Returns true when the handshake is complete, and false if it needs more bytes from the peer.
  base::Result<bool> continue_handshake();
  [[nodiscard]] base::Error failure() const;

  const std::shared_ptr<const io::certificates::Credentials> own_;
  const std::unique_ptr<SSL, Free> session_;
  bool has_received_ = false;
  base::Bytes unsent_;
  std::string peer_id_;
};

}  // namespace zkp::cluster::consensus::raft
