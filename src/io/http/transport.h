#pragma once

#include <array>
#include <chrono>
#include <optional>
#include <string_view>
#include <utility>

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/beast/core/tcp_stream.hpp>

#include "io/http/message.h"

namespace zkp::io::http {

// A TCP connection with optional TLS, which Asio and Beast use as a stream. It is not thread-safe.
class Transport {
 public:
  using executor_type = boost::beast::tcp_stream::executor_type;
  using Socket = boost::asio::ip::tcp::socket;

  explicit Transport(Socket socket) : tcp_(std::move(socket)) {}

  executor_type get_executor() noexcept { return tcp_.get_executor(); }
  Socket& socket() { return tcp_.socket(); }
  // When this time is over, the connection is closed and operations end with an error.
  void expires_after(std::chrono::nanoseconds time) { tcp_.expires_after(time); }

  // Takes ownership of `session`, and does the TLS handshake. REQUIRES: this was not called before.
  Awaitable<boost::system::error_code> accept_tls(SSL* session);

  template <class Buffers, class Token>
  auto async_read_some(const Buffers& buffers, Token&& token) {
    if (tls_) return tls_->async_read_some(buffers, std::forward<Token>(token));
    return tcp_.async_read_some(buffers, std::forward<Token>(token));
  }
  template <class Buffers, class Token>
  auto async_write_some(const Buffers& buffers, Token&& token) {
    if (tls_) return tls_->async_write_some(buffers, std::forward<Token>(token));
    return tcp_.async_write_some(buffers, std::forward<Token>(token));
  }

  // Tells the other side that nothing follows. Afterwards, only discard() works.
  Awaitable<void> end();
  // Receives and drops bytes without decrypting them. Returns their number, or 0 at the end.
  Awaitable<std::size_t> discard();
  void close() { tcp_.close(); }

 private:
  boost::beast::tcp_stream tcp_;
  std::optional<boost::asio::ssl::stream<boost::beast::tcp_stream&>> tls_;
  bool ended_ = false;
};

// Writes the texts one after another. Everything that the server sends goes through this function:
// Asio compiles its code again for each type of buffer, which takes the compiler seconds.
Awaitable<boost::system::error_code> write(Transport& stream,
                                           std::array<std::string_view, 3> texts);

}  // namespace zkp::io::http
