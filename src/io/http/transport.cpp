#include "io/http/transport.h"

#include <boost/asio/write.hpp>

#include "base/secret.h"
#include "io/http/awaiting.h"

namespace zkp::io::http {

using boost::system::error_code;
using TlsStream = boost::asio::ssl::stream_base;

Awaitable<error_code> Transport::accept_tls(SSL* session) {
  tls_.emplace(tcp_, session);
  const auto [error] = co_await tls_->async_handshake(TlsStream::server, kNoThrow);
  co_return error;
}

// With TLS, this also waits until the peer answers or sends anything else.
Awaitable<void> Transport::end() {
  if (std::exchange(ended_, true)) co_return;
  if (tls_) co_await tls_->async_shutdown(kNoThrow);
  error_code ignored;
  socket().shutdown(Socket::shutdown_send, ignored);
}

Awaitable<std::size_t> Transport::discard() {
  std::array<char, 16384> scratch{};
  const auto [error, size] = co_await tcp_.async_read_some(boost::asio::buffer(scratch), kNoThrow);
  base::wipe(scratch.data(), scratch.size());
  co_return size;
}

Awaitable<boost::system::error_code> write(Transport& stream,
                                           std::array<std::string_view, 3> texts) {
  std::array<boost::asio::const_buffer, 3> buffers;
  for (std::size_t i = 0; i < texts.size(); ++i) buffers[i] = {texts[i].data(), texts[i].size()};
  const auto [error, size] = co_await boost::asio::async_write(stream, buffers, kNoThrow);
  co_return error;
}

}  // namespace zkp::io::http
