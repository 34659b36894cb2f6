#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <string>

#include "io/http/router.h"
#include "io/http/server_certificate.h"
#include "io/http/sites.h"

namespace zkp::io::http {

// The summary of a request and its response, for metrics and the log.
struct Exchange {
  std::string_view method, route;  // `route` is the pattern, or empty if none matched.
  int status = 0;
  std::chrono::microseconds duration{};
};

struct HttpServerOptions {
  // HOST:PORT, with an IPv6 host in brackets. Port 0 means any free port.
  std::string listen = "127.0.0.1:8080";
  // A listening socket to use instead of `listen`, which other processes may share. The server
  // closes the descriptor, but does not shut down the socket.
  std::optional<int> listen_socket;
  std::optional<CertificateFiles> certificate;  // If set, the server uses HTTPS.
  std::size_t threads = 2;
  Sites sites;                         // The host names and web origins that requests may have.
  std::size_t max_connections = 4800;  // One Request::owner gets at most 7/8 of them.
  // Further connections from one client_of() are closed at once, so silent ones count too.
  std::size_t max_connections_per_address = SIZE_MAX;
  // The number of extra connections, which serve one probe (such as /health) each and answer 503
  // to other requests. Clients beyond these wait in the kernel's queue.
  std::size_t probe_connections = 64;
  std::chrono::milliseconds probe_timeout{2'000};  // The header_timeout of those connections.
  std::uint32_t max_header_bytes = 16 << 10;
  std::uint64_t max_body_bytes = 5 << 20;  // Streamed routes have their own limits.
  // The memory for requests, for what handlers keep, and for responses. Above it, requests get 503.
  std::uint64_t max_memory_bytes = 384 << 20;
  std::chrono::milliseconds header_timeout{30'000};  // The time to receive a request's header.
  // The timeout between two requests. While more than half of max_connections are open,
  // header_timeout applies instead.
  std::chrono::milliseconds idle_timeout{30'000};
  // The longest pause within a body. A whole body may take this long, plus one second for each
  // min_bytes_per_second bytes.
  std::chrono::milliseconds body_timeout{60'000};
  std::uint64_t min_bytes_per_second = 32 << 10;
  std::chrono::milliseconds write_timeout{30'000};  // The time to send a response or piece.
  // stop() keeps idle connections open for idle_grace, because a request may be on its way. Then
  // requests have stop_timeout to finish.
  std::chrono::milliseconds idle_grace{0};
  std::chrono::milliseconds stop_timeout{5'000};
  // This optional callback runs before the body of a request for an existing route is read. It
  // returns an error response, or nullopt to admit the request.
  std::function<Awaitable<std::optional<Response>>(Request&, const Router::Route&)> admit;
  // This optional callback runs on any thread after each response, and must return quickly.
  std::function<void(const Exchange&)> on_exchange;
};

}  // namespace zkp::io::http
