#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "base/random.h"
#include "network/http/router.h"
#include "network/http/server_certificate.h"
#include "network/http/sites.h"

namespace zkp::network::http {

// A request whose response was sent.
struct Exchange {
  std::string_view method, route;  // route: the pattern, or empty if none matched
  int status = 0;
  std::chrono::microseconds duration{};
};

// An HTTP/1.1 server, with or without TLS.
//
// Each response has an X-Request-Id: the client's, if it consists of 1 to 64 characters of
// [A-Za-z0-9._-], or else a random one. Errors are problem+json. Clients that are too slow are
// disconnected. Handlers run on the server's threads, one at a time for each connection. They may
// suspend, but must not block: that is what BlockingPool is for.
class Server {
 public:
  struct Options {
    std::string listen = "127.0.0.1:8080";  // HOST:PORT, IPv6 in brackets. Port 0: any free one
    // Used instead of `listen`: a listening socket, which other processes may share. The server
    // closes the descriptor, but does not shut down the socket.
    std::optional<int> listen_socket;
    std::optional<CertificateFiles> certificate;  // for HTTPS; else HTTP without TLS
    std::size_t threads = 2;
    Sites sites;
    std::size_t max_connections = 4800;  // one Request::owner gets seven eighths of them
    // Further connections, which serve one probe each and answer 503 to other requests. Clients
    // beyond these wait in the kernel's queue.
    std::size_t probe_connections = 64;
    std::chrono::milliseconds probe_timeout{2'000};  // header_timeout for these
    std::uint32_t max_header_bytes = 16 << 10;
    std::uint64_t max_body_bytes = 5 << 20;  // for routes that are not streamed
    // For the bodies of all requests and what handlers store of them. Above it, requests get 503.
    std::uint64_t max_memory_bytes = 384 << 20;
    std::chrono::milliseconds header_timeout{30'000};
    // Between two requests. While more than half of max_connections are open, header_timeout applies.
    std::chrono::milliseconds idle_timeout{30'000};
    // The longest pause within a body. A whole body may take this long, plus one second for each
    // min_bytes_per_second bytes.
    std::chrono::milliseconds body_timeout{60'000};
    std::uint64_t min_bytes_per_second = 32 << 10;
    std::chrono::milliseconds write_timeout{30'000};  // for a response, or one piece of a stream
    // stop() keeps idle connections open for idle_grace, because a request may be on its way. Then
    // requests have stop_timeout to finish.
    std::chrono::milliseconds idle_grace{0};
    std::chrono::milliseconds stop_timeout{5'000};
    // Called before the body of a request for an existing route is read. It returns an error
    // response, or nullopt to admit the request. May be empty.
    std::function<Task<std::optional<Response>>(Request&, const Router::Route&)> admit;
    std::function<void(const Exchange&)> on_exchange;  // any thread; quick; may be empty
  };

  // invalid_argument if `listen` is not an address, `listen_socket` is not a listening socket, or the
  // certificate does not fit its key; unavailable if the address cannot be bound.
  // REQUIRES: random outlives the server.
  static base::Result<std::unique_ptr<Server>> start(Options options, Router router,
                                                     base::Random& random);
  virtual ~Server() = default;  // stops

  // HOST:PORT, with the actual port.
  [[nodiscard]] virtual std::string address() const = 0;

  // Accepts no more connections. Open ones are closed after the current response, or after the next
  // one within idle_grace; that response has `Connection: close`. Requests that take longer than
  // stop_timeout stay suspended until the server is destroyed. No handler runs after this returns.
  virtual void stop() = 0;
};

// HOST:PORT of a listening TCP socket. invalid_argument for anything else.
base::Result<std::string> address_of(int listen_socket);

}  // namespace zkp::network::http
