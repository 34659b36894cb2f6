#include "cluster/consensus/raft/tls_session.h"

#include <fmt/format.h>
#include <openssl/err.h>

namespace zkp::cluster::consensus::raft {
namespace {

// The limit on unsent output. A peer that never reads could pile up replies to KeyUpdate messages.
constexpr std::size_t kMaxOutputBytes = 256UL * 1024;

base::Error denied(const std::string& why) { return {base::ErrorCode::permission_denied, why}; }

}  // namespace

TlsSession::TlsSession(std::shared_ptr<const io::certificates::Credentials> own, Side side)
    : own_(std::move(own)), session_(SSL_new(own_->tls.get())) {
  BIO* const input = BIO_new(BIO_s_mem());
  BIO* const output = BIO_new(BIO_s_mem());
  ZKP_ASSERT(session_ != nullptr && input != nullptr && output != nullptr);
  SSL_set_bio(session_.get(), input, output);
  SSL_set_mode(session_.get(), SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);  // unsent_ can be reallocated.
  if (side == Side::dialing) {
    SSL_set_connect_state(session_.get());
  } else {
    SSL_set_accept_state(session_.get());
  }
  const auto begun = continue_handshake();
  ZKP_ASSERT(begun.ok());
}

base::Result<bool> TlsSession::continue_handshake() {
  ERR_clear_error();
  const int outcome = SSL_do_handshake(session_.get());
  if (outcome != 1) {
    if (SSL_get_error(session_.get(), outcome) == SSL_ERROR_WANT_READ) return false;
    return failure();
  }
  ZKP_TRY(io::certificates::Identity peer, io::certificates::peer_of(*session_));
  if (peer.role != io::certificates::Role::coordinator) {
    return denied(fmt::format("want a coordinator, got {}", io::certificates::to_uri(peer)));
  }
  peer_id_ = std::move(peer.id);
  return true;
}

base::Error TlsSession::failure() const {
  if (SSL_get_verify_result(session_.get()) != X509_V_OK) {
    return io::certificates::peer_of(*session_).error();
  }
  const unsigned long error = ERR_peek_error();
  const char* const reason = ERR_reason_error_string(error);
  const bool by_peer =
      ERR_GET_LIB(error) == ERR_LIB_SSL && ERR_GET_REASON(error) > SSL_AD_REASON_OFFSET;
  return denied(fmt::format("{}: {}", by_peer ? "the peer answered" : "TLS failed",
                            reason == nullptr ? "unknown error" : reason));
}

base::Result<base::Bytes> TlsSession::receive(base::ByteView bytes) {
  // A TLS peer's first byte is the type of a handshake or an alert (RFC 8446, section 5.1).
  if (!std::exchange(has_received_, true) && bytes.front() != SSL3_RT_HANDSHAKE &&
      bytes.front() != SSL3_RT_ALERT) {
    return denied("the peer does not use TLS");
  }
  std::size_t size = 0;
  ZKP_ASSERT(BIO_write_ex(SSL_get_rbio(session_.get()), bytes.data(), bytes.size(), &size) == 1 &&
             size == bytes.size());
  if (peer_id_.empty()) {
    ZKP_TRY(const bool complete, continue_handshake());
    if (!complete) return base::Bytes{};
  }
  base::Bytes content;
  int outcome = 1;
  do {
    const std::size_t before = content.size();
    content.resize(before + SSL3_RT_MAX_PLAIN_LENGTH);
    ERR_clear_error();
    size = 0;
    outcome = SSL_read_ex(session_.get(), content.data() + before, SSL3_RT_MAX_PLAIN_LENGTH, &size);
    content.resize(before + size);
  } while (outcome == 1);
  const int why = SSL_get_error(session_.get(), outcome);
  // A peer that has ended the session also closes the connection.
  if (why != SSL_ERROR_WANT_READ && why != SSL_ERROR_ZERO_RETURN) return failure();
  if (BIO_ctrl_pending(SSL_get_wbio(session_.get())) > kMaxOutputBytes) {
    return denied("the peer asks for answers, but does not read them");
  }
  return content;
}

base::Bytes TlsSession::output() {
  if (!peer_id_.empty() && !unsent_.empty()) {
    ERR_clear_error();
    std::size_t size = 0;
    // The write fails while OpenSSL waits for the rest of a message from the peer.
    if (SSL_write_ex(session_.get(), unsent_.data(), unsent_.size(), &size) == 1) unsent_.clear();
  }
  BIO* const output = SSL_get_wbio(session_.get());
  base::Bytes bytes(BIO_ctrl_pending(output));
  std::size_t size = 0;
  if (!bytes.empty()) {
    ZKP_ASSERT(BIO_read_ex(output, bytes.data(), bytes.size(), &size) == 1 && size == bytes.size());
  }
  return bytes;
}

}  // namespace zkp::cluster::consensus::raft
