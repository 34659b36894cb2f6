#pragma once

#include <array>
#include <memory>
#include <string>

#include "base/bytes.h"
#include "base/result.h"
#include "cluster/consensus/raft/c_raft.h"
#include "cluster/consensus/raft/tls_session.h"

// Byte streams over libuv, with optional TLS, for the connections between coordinators.
namespace zkp::cluster::consensus::raft {

// Closes a libuv stream, and frees its memory when libuv no longer needs it. C-Raft can take such a
// stream over, because its memory comes from raft_malloc.
struct CloseStream {
  void operator()(uv_stream_t* stream) const;
};
using Stream = std::unique_ptr<uv_stream_t, CloseStream>;

// Returns a TCP socket that is not connected yet.
Stream make_socket(uv_loop_t& loop);

struct StreamPair {
  Stream first, second;
};
base::Result<StreamPair> make_stream_pair(uv_loop_t& loop);

// Moves bytes over a connected stream, with optional TLS. Only the loop's thread may use it.
class Channel {
 public:
  // Receives the channel's events. Calls come from the loop, never from within a function of the
  // channel. Each of them may destroy the channel.
  class Owner {
   public:
    virtual void on_received(Channel& channel, base::ByteView bytes) = 0;
    // Everything that was passed to send() has been written.
    virtual void on_sent(Channel& channel) = 0;
    // The code `unavailable` means that the connection was lost, and any other code that the peer
    // is not accepted. The owner must destroy the channel.
    virtual void on_end(Channel& channel, const base::Error& why) = 0;

   protected:
    ~Owner() = default;
  };

  // `tls` may be null.
  Channel(Stream stream, std::unique_ptr<TlsSession> tls, Owner& owner);
  Channel(const Channel&) = delete;
  Channel& operator=(const Channel&) = delete;

  void set_owner(Owner& owner) { owner_ = &owner; }
  void send(base::ByteView bytes);
  void pause() { uv_read_stop(stream_.get()); }
  void resume();
  // Returns the coordinator's id in the peer's certificate, or an empty string without TLS.
  [[nodiscard]] std::string peer_id() const { return tls_ == nullptr ? "" : tls_->peer_id(); }

 private:
  struct Write {
    uv_write_t request;
    base::Bytes bytes;
  };
  void on_read(ssize_t size);
  void write_next();
  void on_written(int status);

  Stream stream_;
  const std::unique_ptr<TlsSession> tls_;
  Owner* owner_;
  std::array<std::uint8_t, 16UL * 1024> buffer_{};
  base::Bytes unsent_;  // The bytes that wait to be written. With TLS, tls_ holds them instead.
  bool writing_ = false;
};

}  // namespace zkp::cluster::consensus::raft
