#include "cluster/consensus/raft/handshake.h"

#include <utility>

#include <fmt/format.h>
#include <netinet/tcp.h>

#include "base/log/log.h"
#include "cluster/consensus/raft/address.h"
#include "cluster/protocol_version/protocol_version.h"
#include "zkp/v1/cluster.pb.h"

namespace zkp::cluster::consensus::raft {
namespace {

using base::Error;
using base::ErrorCode;

constexpr std::string_view kMagic = "zkpR";
constexpr std::uint8_t kTlsHandshake = 22;  // A TLS client sends this byte first.

// Disconnects a peer that acknowledges nothing for this long. After an outage of the network, a new
// connection works at once, while TCP may wait long before it retransmits.
constexpr unsigned kUnansweredMs = 3000;
constexpr unsigned kKeepAliveSeconds = 5;  // TCP probes a connection that is idle for this long.

void set_socket_options(uv_tcp_t* socket) {
  uv_tcp_nodelay(socket, 1);
  uv_tcp_keepalive(socket, 1, kKeepAliveSeconds);
  uv_os_fd_t file = -1;
  if (uv_fileno(reinterpret_cast<uv_handle_t*>(socket), &file) != 0) return;
  setsockopt(file, IPPROTO_TCP, TCP_USER_TIMEOUT, &kUnansweredMs, sizeof kUnansweredMs);
}

std::string ip_of_peer(const uv_tcp_t* socket) {
  sockaddr_storage address{};
  int size = sizeof address;
  char text[INET6_ADDRSTRLEN] = "unknown";
  if (uv_tcp_getpeername(socket, reinterpret_cast<sockaddr*>(&address), &size) == 0) {
    uv_ip_name(reinterpret_cast<sockaddr*>(&address), text, sizeof text);
  }
  return text;
}

base::Error unreachable(int status) { return {ErrorCode::unavailable, uv_strerror(status)}; }

uv_tcp_t* tcp(const Stream& socket) { return reinterpret_cast<uv_tcp_t*>(socket.get()); }

}  // namespace

base::Bytes encode_hello(const Hello& hello) {
  auto address = encode_address(hello.sender);
  ZKP_ASSERT(address.ok());
  v1::ClusterHello message;
  message.set_protocol(protocol_version());
  message.set_cluster_id(hello.cluster_id);
  message.set_wanted_id(hello.wanted_id);
  message.set_address(*std::move(address));
  const std::string payload = message.SerializeAsString();
  ZKP_ASSERT(payload.size() <= kMaxHelloBytes);
  base::Bytes bytes = base::to_bytes(kMagic);
  bytes.resize(kHelloHeaderBytes);
  base::store_le(bytes.data() + kMagic.size(), static_cast<std::uint32_t>(payload.size()));
  bytes.insert(bytes.end(), payload.begin(), payload.end());
  return bytes;
}

base::Result<std::size_t> decode_hello_header(base::ByteView header) {
  ZKP_ASSERT(header.size() >= kHelloHeaderBytes);
  if (header.front() == kTlsHandshake) {
    return Error{ErrorCode::permission_denied,
                 "the peer uses TLS, but this coordinator has no certificates"};
  }
  if (base::as_text(header.first(kMagic.size())) != kMagic) {
    return Error{ErrorCode::invalid_argument, "hello: the peer is not a coordinator"};
  }
  const std::size_t size = base::load_le<std::uint32_t>(header.data() + kMagic.size());
  if (size == 0 || size > kMaxHelloBytes) {
    return Error{ErrorCode::too_large,
                 fmt::format("hello: {} bytes, expected 1 to {}", size, kMaxHelloBytes)};
  }
  return size;
}

base::Result<Hello> decode_hello(base::ByteView payload) {
  v1::ClusterHello message;
  if (payload.size() > kMaxHelloBytes ||
      !message.ParseFromArray(payload.data(), static_cast<int>(payload.size()))) {
    return Error{ErrorCode::invalid_argument, "hello: the peer is not a coordinator"};
  }
  ZKP_CHECK(check_protocols({"peer", message.protocol()}, {"local coordinator"}));
  Hello hello{.cluster_id = message.cluster_id(), .wanted_id = message.wanted_id()};
  ZKP_TRY(hello.sender, decode_address(message.address()));
  return hello;
}

Handshake::Handshake(const HandshakeContext& context, Side side, Done done, Gone gone)
    : context_(context), side_(side), done_(std::move(done)), gone_(std::move(gone)) {
  uv_timer_init(context_.loop, &timer_);
  uv_timer_init(context_.loop, &connect_timer_);
  pending_callbacks_ += 2;  // Each of the two timers calls back when it is closed.
  timer_.data = connect_timer_.data = resolve_.data = connect_.data = this;
  uv_timer_start(
      &timer_,
      [](uv_timer_t* timer) {
        self_of(timer).fail({ErrorCode::deadline_exceeded, "the handshake takes too long"});
      },
      static_cast<std::uint64_t>(context_.timeout.count()), 0);
}

void Handshake::release_callback() {
  if (--pending_callbacks_ == 0) gone_(this);
}

void Handshake::finish(std::unique_ptr<Channel> channel) {
  if (finished_) return;
  finished_ = true;
  for (uv_timer_t* timer : {&timer_, &connect_timer_}) {
    uv_close(reinterpret_cast<uv_handle_t*>(timer),
             [](uv_handle_t* closed) { self_of(closed).release_callback(); });
  }
  socket_.reset();
  channel_.reset();
  uv_cancel(reinterpret_cast<uv_req_t*>(&resolve_));
  std::exchange(done_, nullptr)({.channel = std::move(channel), .peer = peer_});
}

void Handshake::fail(const base::Error& why) {
  if (finished_) return;
  const std::string connection =
      side_ == Side::dialing
          ? fmt::format("Raft connection to {} at {}", peer_.id, peer_.raft_address)
          : fmt::format("Raft connection from {}", client_ip_);
  // A coordinator that is down, or a port check that hangs up, is routine and not a rejection.
  const bool is_silent = why.code == ErrorCode::deadline_exceeded && side_ == Side::dialing;
  if (why.code == ErrorCode::unavailable || is_silent) {
    base::log_debug("{}: {}", connection, why.message);
  } else {
    context_.rejections->add(fmt::format("{}: {}", connection, why.message));
  }
  finish(nullptr);
}

void Handshake::dial(const Member& peer) {
  peer_ = peer;
  const auto place = parse_raft_address(peer.raft_address);
  if (!place) return fail(place.error());
  sockaddr_in ipv4{};
  sockaddr_in6 ipv6{};
  if (uv_ip4_addr(place->host.c_str(), place->port, &ipv4) == 0) {
    add_address(reinterpret_cast<const sockaddr*>(&ipv4), sizeof ipv4);
  } else if (uv_ip6_addr(place->host.c_str(), place->port, &ipv6) == 0) {
    add_address(reinterpret_cast<const sockaddr*>(&ipv6), sizeof ipv6);
  } else {
    return resolve(place->host.c_str(), std::to_string(place->port).c_str());
  }
  connect_next();
}

void Handshake::resolve(const char* host, const char* port) {
  addrinfo hints{};
  hints.ai_family = AF_UNSPEC;
  hints.ai_socktype = SOCK_STREAM;
  hints.ai_flags = AI_NUMERICSERV;
  const int failure = uv_getaddrinfo(
      context_.loop, &resolve_,
      [](uv_getaddrinfo_t* request, int status, addrinfo* found) {
        self_of(request).on_resolved(status, found);
      },
      host, port, &hints);
  if (failure != 0) return fail(unreachable(failure));
  ++pending_callbacks_;
}

void Handshake::on_resolved(int status, addrinfo* found) {
  for (const addrinfo* entry = found; entry != nullptr; entry = entry->ai_next) {
    add_address(entry->ai_addr, entry->ai_addrlen);
  }
  uv_freeaddrinfo(found);
  if (!finished_) {
    if (status != 0) {
      fail(unreachable(status));
    } else {
      connect_next();
    }
  }
  release_callback();
}

void Handshake::add_address(const sockaddr* address, std::size_t size) {
  if (size > sizeof(sockaddr_storage)) return;
  std::memcpy(&addresses_.emplace_back(), address, size);
}

void Handshake::connect_next() {
  if (next_address_ == addresses_.size()) return fail(unreachable(UV_ECONNREFUSED));
  const sockaddr_storage& address = addresses_[next_address_++];
  socket_ = make_socket(*context_.loop);
  const int failure = uv_tcp_connect(
      &connect_, tcp(socket_), reinterpret_cast<const sockaddr*>(&address),
      [](uv_connect_t* request, int status) { self_of(request).on_connected(status); });
  if (failure != 0) return connect_next();
  ++pending_callbacks_;
  // An attempt to connect has a time limit, because a load balancer sends all its packets to the
  // same host, even if that is gone. Closing the socket ends the attempt in on_connected().
  uv_timer_start(
      &connect_timer_, [](uv_timer_t* timer) { self_of(timer).socket_.reset(); },
      static_cast<std::uint64_t>(context_.connect_timeout.count()), 0);
}

void Handshake::on_connected(int status) {
  if (!finished_) {
    uv_timer_stop(&connect_timer_);
    if (status == 0 && socket_ != nullptr) {
      open_channel();
      send_hello();
    } else {
      connect_next();
    }
  }
  release_callback();
}

void Handshake::accept(uv_stream_t* listener) {
  socket_ = make_socket(*context_.loop);
  if (const int failure = uv_accept(listener, socket_.get()); failure != 0) {
    return fail(unreachable(failure));
  }
  client_ip_ = ip_of_peer(tcp(socket_));
  open_channel();
}

void Handshake::open_channel() {
  set_socket_options(tcp(socket_));
  std::unique_ptr<TlsSession> tls;
  if (context_.certificates != nullptr) {
    tls = std::make_unique<TlsSession>(context_.certificates->current(), side_);
  }
  channel_ = std::make_unique<Channel>(std::move(socket_), std::move(tls), *this);
}

void Handshake::send_hello() {
  channel_->send(encode_hello({.cluster_id = context_.cluster_id,
                               .wanted_id = side_ == Side::dialing ? peer_.id : "",
                               .sender = context_.self}));
}

void Handshake::on_received(Channel&, base::ByteView bytes) {
  received_.insert(received_.end(), bytes.begin(), bytes.end());
  if (received_.size() < kHelloHeaderBytes) return;
  const auto payload = decode_hello_header(received_);
  if (!payload) return fail(payload.error());
  const std::size_t expected = kHelloHeaderBytes + *payload;
  if (received_.size() < expected) return;
  // Raft's messages may only come after both Hellos.
  if (received_.size() > expected) {
    return fail({ErrorCode::invalid_argument,
                 fmt::format("hello: {} bytes, expected {}", received_.size(), expected)});
  }
  const auto hello = decode_hello(base::ByteView(received_).subspan(kHelloHeaderBytes));
  if (!hello) return fail(hello.error());
  on_hello(*hello);
}

base::Status Handshake::check(const Hello& hello) const {
  const std::string& id = hello.sender.id;
  const std::string proven_id = channel_->peer_id();
  const auto reject = [](const std::string& why) {
    return base::Error{ErrorCode::permission_denied, why};
  };
  if (hello.cluster_id != context_.cluster_id) {
    return reject(fmt::format("{} at {} belongs to another cluster, expected {}", id,
                              hello.sender.raft_address, context_.cluster_id));
  }
  if (!proven_id.empty() && id != proven_id) {
    return reject(fmt::format("has the certificate of {}, but says that it is {}", proven_id, id));
  }
  if (side_ == Side::dialing && id != peer_.id) {
    return reject(fmt::format("expected {}, but {} answered", peer_.id, id));
  }
  if (side_ == Side::accepting && hello.wanted_id != context_.self.id) {
    return reject(fmt::format("{} at {} wants to reach another coordinator than {}", id,
                              hello.sender.raft_address, context_.self.id));
  }
  if (side_ == Side::accepting && id == context_.self.id) {
    return reject(fmt::format("another coordinator has the same id, {}", id));
  }
  return {};
}

void Handshake::on_hello(const Hello& hello) {
  if (const base::Status fits = check(hello); !fits) return fail(fits.error());
  if (side_ == Side::accepting) {
    peer_ = hello.sender;
    send_hello();
  }
  finish(std::move(channel_));
}

}  // namespace zkp::cluster::consensus::raft
