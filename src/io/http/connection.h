#pragma once

#include <atomic>
#include <memory>

#include <boost/asio/awaitable.hpp>
#include <boost/asio/ip/tcp.hpp>

#include "base/random.h"
#include "io/http/budget.h"
#include "io/http/request_body.h"
#include "io/http/server_certificate.h"
#include "io/http/server_options.h"
#include "io/http/transport.h"

namespace zkp::io::http {

// The state that all connections of a server share. It outlives them.
struct ServerContext {
  HttpServerOptions options;
  Router router;
  std::unique_ptr<ServerCertificate> certificate;  // If null, the server uses plain HTTP.
  base::Random& random;
  Budget memory{options.max_memory_bytes};
  Budget connections{options.max_connections};
  std::atomic<bool> stopping = false;
  // Whether more than half of max_connections are open (see HttpServerOptions::idle_timeout).
  std::atomic<bool> is_crowded = false;
};

// A client's connection. It serves one request at a time, on the socket's strand.
class Connection {
 public:
  // With `only_probes`, it serves one request, and answers 503 unless that is a probe like /health.
  Connection(boost::asio::ip::tcp::socket socket, ServerContext& context, bool only_probes);

  [[nodiscard]] bool only_probes() const { return only_probes_; }

  Awaitable<void> serve();

  // Closes the connection as soon as no request is being received or served. It is thread-safe.
  // `self` keeps the connection alive.
  static void close_when_idle(const std::shared_ptr<Connection>& self);

 private:
  struct ResponseInfo;

  Awaitable<bool> begin();
  Awaitable<boost::system::error_code> wait_for_request();
  Awaitable<bool> serve_one();
  Awaitable<bool> serve(RequestParser& parser, ResponseInfo& info);
  Awaitable<Response> respond(Request& request, std::string_view target, RequestBody& body,
                              Budget::Reservation& held, ResponseInfo& info);
  bool reserve_connection(const std::string& owner);
  Awaitable<base::Result<Response>> handle(const Router::Route& route, Request& request,
                                           RequestBody& body);
  Awaitable<bool> send(Response response, const ResponseInfo& info);
  Awaitable<void> drain();

  Transport stream_;
  ServerContext& context_;
  const bool only_probes_;
  std::string peer_;
  // The connection counts towards the quota of the latest request's owner.
  Budget::Reservation reservation_{context_.connections};
  ReadBuffer buffer_;
  bool serving_ = false;  // The flag is true from a request's first byte to its response's last.
  bool has_served_ = false;
  bool closing_ = false;  // The connection accepts no further request.
};

}  // namespace zkp::io::http
