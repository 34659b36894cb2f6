#pragma once

#include <memory>
#include <string>

#include "base/random.h"
#include "io/http/budget.h"
#include "io/http/server_options.h"

namespace zkp::io::http {

// An HTTP/1.1 server, with or without TLS.
//
// A response repeats the Idempotency-Key of its request, by which a client knows its own answer.
// Each response has an X-Request-Id: the client's, if it consists of 1 to 64 characters of
// [A-Za-z0-9._-], or else a random one. Errors are problem+json. Clients that are too slow are
// disconnected. Handlers run on the server's threads, one at a time for each connection. They may
// suspend, but must not block: that is what BlockingPool is for.
class Server {
 public:
  // Returns `invalid_argument` if `listen` is not an address, `listen_socket` is not a listening
  // socket, or the certificate does not match its key. Returns `unavailable` if the address cannot
  // be bound. REQUIRES: `random` outlives the server.
  static base::Result<std::unique_ptr<Server>> start(HttpServerOptions options, Router router,
                                                     base::Random& random);
  virtual ~Server() = default;  // The destructor calls stop().

  // Returns HOST:PORT, with the actual port.
  [[nodiscard]] virtual std::string address() const = 0;
  // Returns the budget of max_memory_bytes, for what is held for clients outside of their requests.
  virtual Budget& memory() = 0;

  // Accepts no more connections. Open ones are closed after the current response, or after the next
  // one within idle_grace; that response has `Connection: close`. Requests that take longer than
  // stop_timeout stay suspended until the server is destroyed. No handler runs after this returns.
  virtual void stop() = 0;
};

// Returns HOST:PORT of a listening TCP socket, and `invalid_argument` for any other descriptor.
base::Result<std::string> address_of(int listen_socket);

}  // namespace zkp::io::http
