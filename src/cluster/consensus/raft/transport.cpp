#include "cluster/consensus/raft/transport.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "base/log/log.h"
#include "cluster/consensus/raft/address.h"

namespace zkp::cluster::consensus::raft {
namespace {

constexpr int kBacklog = 64;
// At most this many clients may have an unfinished handshake.
constexpr std::ptrdiff_t kMaxUnknownClients = 64;

bool is_unsupported(int failure) {
  return failure == UV_EADDRNOTAVAIL || failure == UV_EAFNOSUPPORT;
}

}  // namespace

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

PeerTransport::PeerTransport(HandshakeContext context) : context_(std::move(context)) {
  interface_.version = 1;
  interface_.impl = this;
  interface_.init = [](raft_uv_transport*, raft_id, const char*) { return 0; };
  interface_.listen = [](raft_uv_transport* transport, raft_uv_accept_cb accepted) {
    self_of(transport).accepted_ = accepted;
    return 0;
  };
  interface_.connect = [](raft_uv_transport* transport, raft_uv_connect* request, raft_id,
                          const char* address, raft_uv_connect_cb done) {
    return self_of(transport).connect(request, address, done);
  };
  interface_.close = [](raft_uv_transport* transport, raft_uv_transport_close_cb closed) {
    self_of(transport).close([transport, closed] { closed(transport); });
  };
}

base::Status PeerTransport::listen(const std::string& address) {
  ZKP_TRY(const base::HostPort place, parse_raft_address(address));
  addrinfo hints{};
  hints.ai_family = AF_UNSPEC;
  hints.ai_socktype = SOCK_STREAM;
  hints.ai_flags = AI_PASSIVE | AI_NUMERICSERV;
  uv_getaddrinfo_t request;
  int failure = uv_getaddrinfo(context_.loop, &request, nullptr, place.host.c_str(),
                               std::to_string(place.port).c_str(), &hints);
  if (failure != 0) {
    return base::Error{base::ErrorCode::unavailable,
                       fmt::format("Raft's address {}: {}", address, uv_strerror(failure))};
  }
  // A name may have IPv4 and IPv6 addresses, and this machine may support only one kind.
  for (const addrinfo* entry = request.addrinfo; entry != nullptr; entry = entry->ai_next) {
    const int outcome = listen_on(entry->ai_addr);
    if (outcome != 0) failure = outcome;
    if (outcome != 0 && !is_unsupported(outcome)) break;
  }
  uv_freeaddrinfo(request.addrinfo);
  if (failure == 0 || (open_listeners_ > 0 && is_unsupported(failure))) return {};
  return base::Error{base::ErrorCode::unavailable,
                     fmt::format("Raft's address {}: {}", address, uv_strerror(failure))};
}

int PeerTransport::listen_on(const sockaddr* address) {
  uv_tcp_t* const listener = &listeners_.emplace_back();
  uv_tcp_init(context_.loop, listener);
  listener->data = this;
  ++open_listeners_;
  const bool is_ipv6 = address->sa_family == AF_INET6;
  int failure = uv_tcp_bind(listener, address, is_ipv6 ? UV_TCP_IPV6ONLY : 0);
  if (failure == 0) {
    failure = uv_listen(reinterpret_cast<uv_stream_t*>(listener), kBacklog,
                        [](uv_stream_t* stream, int status) {
                          auto* const self = static_cast<PeerTransport*>(stream->data);
                          if (status == 0) self->on_connection(stream);
                        });
  }
  if (failure == 0) return 0;
  uv_close(reinterpret_cast<uv_handle_t*>(listener), nullptr);
  --open_listeners_;
  return failure;
}

void PeerTransport::on_connection(uv_stream_t* listener) {
  close_oldest_client();
  Handshake& handshake = start(Side::accepting, [this](Handshake::Outcome outcome) {
    if (outcome.channel == nullptr) return;
    const auto address = encode_address(outcome.peer);
    ZKP_ASSERT(address.ok());
    uv_stream_t* const stream = start_relay(std::move(outcome.channel), outcome.peer.id);
    if (stream == nullptr) return;
    accepted_(&interface_, number_of(outcome.peer.id), address->c_str(), stream);
  });
  handshake.accept(listener);
  if (accepted_ == nullptr) handshake.cancel();
}

// Makes room for another client. A coordinator needs only milliseconds for its handshake, so the
// oldest client is unlikely to be a coordinator.
void PeerTransport::close_oldest_client() {
  const auto is_unknown = [](const auto& handshake) { return handshake->awaits_client(); };
  if (std::ranges::count_if(handshakes_, is_unknown) < kMaxUnknownClients) return;
  (*std::ranges::find_if(handshakes_, is_unknown))->cancel();
}

// Returns C-Raft's end of a new relay, or null if the system cannot create the socket pair.
uv_stream_t* PeerTransport::start_relay(std::unique_ptr<Channel> channel,
                                        const std::string& peer_id) {
  auto pair = make_stream_pair(*context_.loop);
  if (!pair) {
    base::log_warning("Raft connection with {}: {}", peer_id, pair.error().message);
    return nullptr;
  }
  relays_.push_back(std::make_unique<Relay>(
      std::move(channel), std::move(pair->first),
      [this, peer_id](Relay* ended, const base::Error& why) {
        if (why.code != base::ErrorCode::unavailable) {
          context_.rejections->add(
              fmt::format("Raft connection with {}: {}", peer_id, why.message));
        }
        relays_.remove_if([&](const auto& entry) { return entry.get() == ended; });
      }));
  return pair->second.release();
}

int PeerTransport::connect(raft_uv_connect* request, const char* address, raft_uv_connect_cb done) {
  if (closing_) return RAFT_CANCELED;
  const auto peer = decode_address(address);
  if (!peer) return RAFT_INVALID;
  request->cb = done;
  start(Side::dialing, [this, request](Handshake::Outcome outcome) {
    uv_stream_t* const stream = outcome.channel == nullptr
                                    ? nullptr
                                    : start_relay(std::move(outcome.channel), outcome.peer.id);
    const int failure = closing_ ? RAFT_CANCELED : RAFT_NOCONNECTION;
    request->cb(request, stream, stream == nullptr ? failure : 0);
  }).dial(*peer);
  return 0;
}

Handshake& PeerTransport::start(Side side, Handshake::Done done) {
  return *handshakes_.emplace_back(
      std::make_unique<Handshake>(context_, side, std::move(done),
                                  [this](Handshake* handshake) { remove_handshake(handshake); }));
}

void PeerTransport::remove_handshake(Handshake* handshake) {
  handshakes_.remove_if(
      [&](const std::unique_ptr<Handshake>& entry) { return entry.get() == handshake; });
  maybe_closed();
}

void PeerTransport::close(std::function<void()> closed) {
  ZKP_ASSERT(!closing_);
  closing_ = true;
  closed_ = std::move(closed);
  for (uv_tcp_t& listener : listeners_) {
    auto* const handle = reinterpret_cast<uv_handle_t*>(&listener);
    if (uv_is_closing(handle) != 0) continue;
    uv_close(handle, [](uv_handle_t* closing) {
      auto* const self = static_cast<PeerTransport*>(closing->data);
      --self->open_listeners_;
      self->maybe_closed();
    });
  }
  for (const auto& handshake : handshakes_) handshake->cancel();
  relays_.clear();
  maybe_closed();
}

void PeerTransport::maybe_closed() {
  if (!closing_ || open_listeners_ > 0 || !handshakes_.empty() || !closed_) return;
  std::exchange(closed_, nullptr)();
}

}  // namespace zkp::cluster::consensus::raft
