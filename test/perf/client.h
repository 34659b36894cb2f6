#pragma once

#include <chrono>
#include <optional>
#include <string>

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/core/tcp_stream.hpp>

#include "base/result.h"

// The HTTP client of the load generator.
namespace zkp::test::perf {

struct Address {
  std::string host, port;
  std::string api_key = {};  // If empty, no key is sent.
  bool https = false;
};
// Parses http://HOST:PORT, https://HOST:PORT or HOST:PORT. Takes the API key from ZKP_API_KEY.
base::Result<Address> parse_url(const std::string& url);
base::Result<boost::asio::ip::tcp::endpoint> resolve(const Address& address);

struct Answer {
  int status = 0;
  std::string body;
};

// A keep-alive connection, which is reopened if it broke or was idle for so long that the server
// may be closing it. Only one call may run at a time.
class Client {
 public:
  Client(const boost::asio::any_io_executor& executor, Address address,
         boost::asio::ip::tcp::endpoint endpoint);

  // Sends a POST if there is a body, or else a GET. Gives up after `limit`.
  boost::asio::awaitable<base::Result<Answer>> call(std::string target, std::string body,
                                                    std::chrono::milliseconds limit);

 private:
  using Tls = boost::asio::ssl::stream<boost::beast::tcp_stream&>;

  boost::asio::awaitable<base::Status> connect();
  template <class Stream>
  boost::asio::awaitable<base::Result<Answer>> exchange(Stream& stream, const std::string& request);

  const Address address_;
  const boost::asio::ip::tcp::endpoint endpoint_;
  boost::beast::tcp_stream stream_;
  std::optional<Tls> tls_;  // Only an https address uses TLS.
  boost::beast::flat_buffer buffer_;
  bool open_ = false;
  std::chrono::steady_clock::time_point last_used_;
};

}  // namespace zkp::test::perf
