#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "base/result.h"
#include "cluster/consensus/consensus.h"
#include "cluster/consensus/raft/c_raft.h"
#include "cluster/consensus/raft/channel.h"
#include "io/certificates/credentials.h"
#include "io/certificates/rejection_log.h"

namespace zkp::cluster::consensus::raft {

// The first message in each direction of a connection, before Raft's messages. It consists of
// "zkpR", the payload's size (32 bits), and the payload, which is a ClusterHello of cluster.proto.
struct Hello {
  std::string cluster_id;
  std::string wanted_id;  // The client names the coordinator that it wants. A reply has none.
  Member sender;
};
constexpr std::size_t kHelloHeaderBytes = 8;
constexpr std::size_t kMaxHelloBytes = 4096;  // The maximum size of the payload.

// REQUIRES: encode_address() accepts the sender.
base::Bytes encode_hello(const Hello& hello);

// Returns the payload's size. REQUIRES: `header` has kHelloHeaderBytes.
base::Result<std::size_t> decode_hello_header(base::ByteView header);
base::Result<Hello> decode_hello(base::ByteView payload);

// The settings that all handshakes of a transport share.
struct HandshakeContext {
  uv_loop_t* loop = nullptr;
  std::shared_ptr<io::certificates::CredentialsFolder> certificates;  // If null, TLS is not used.
  std::string cluster_id;
  Member self;
  std::chrono::milliseconds connect_timeout{};  // The time limit for connecting to one address.
  std::chrono::milliseconds timeout{};          // The time limit for connecting and the handshake.
  std::shared_ptr<io::certificates::RejectionLog> rejections;
};

// Sets up one connection for Raft. The client resolves the address and connects. Then both sides
// begin TLS, if they have certificates, and each sends a Hello. Any error closes the connection.
// Only the loop's thread may use a handshake. It calls `done` exactly once, and later `gone`, after
// which it may be destroyed.
class Handshake final : public Channel::Owner {
 public:
  struct Outcome {
    std::unique_ptr<Channel> channel;  // Null after a failure. Otherwise `done` must set its owner.
    Member peer;
  };
  using Done = std::function<void(Outcome)>;
  using Gone = std::function<void(Handshake*)>;

  Handshake(const HandshakeContext& context, Side side, Done done, Gone gone);
  Handshake(const Handshake&) = delete;
  Handshake& operator=(const Handshake&) = delete;

  // Call exactly one of dial() and accept().
  void dial(const Member& peer);
  void accept(uv_stream_t* listener);
  // Fails the handshake at once, unless it has ended.
  void cancel() { finish(nullptr); }
  [[nodiscard]] bool awaits_client() const { return side_ == Side::accepting && !finished_; }

 private:
  template <class Handle>
  static Handshake& self_of(Handle* handle) {
    return *static_cast<Handshake*>(handle->data);
  }
  void resolve(const char* host, const char* port);
  void on_resolved(int status, addrinfo* found);
  void add_address(const sockaddr* address, std::size_t size);
  void connect_next();
  void on_connected(int status);
  void open_channel();
  void send_hello();
  void on_received(Channel& channel, base::ByteView bytes) override;
  void on_sent(Channel&) override {}
  void on_end(Channel&, const base::Error& why) override { fail(why); }
  base::Status check(const Hello& hello) const;
  void on_hello(const Hello& hello);
  void fail(const base::Error& why);
  void finish(std::unique_ptr<Channel> channel);
  void release_callback();

  const HandshakeContext& context_;
  const Side side_;
  Done done_;
  const Gone gone_;
  int pending_callbacks_ = 0;
  bool finished_ = false;
  Member peer_;
  std::string client_ip_;  // The peer's IP address for messages. Only the accepting side sets it.
  std::vector<sockaddr_storage> addresses_;
  std::size_t next_address_ = 0;
  Stream socket_;
  std::unique_ptr<Channel> channel_;
  uv_timer_t timer_{}, connect_timer_{};
  uv_getaddrinfo_t resolve_{};
  uv_connect_t connect_{};
  base::Bytes received_;
};

}  // namespace zkp::cluster::consensus::raft
