#pragma once

#include "io/http/message.h"

namespace zkp::io::http {

// Maps methods and paths to handlers. It is thread-safe after the last call of an add function.
//
// A pattern is a path whose segments may be parameters: "/api/v1/proof/{id}/events". If several
// patterns match, they are compared from the left, and a literal segment wins over a parameter.
class Router {
 public:
  struct Route {
    std::string method, pattern;
    Handler handler;  // Exactly one of `handler` and `streamed` is set.
    StreamedHandler streamed;
    std::uint64_t max_body_bytes = 0;  // Only `streamed` routes have a limit of their own.
    bool is_probe = false;
    std::vector<std::string> segments;
  };

  // REQUIRES: there is no route with the same method and pattern.
  void add(std::string method, std::string pattern, Handler handler);
  // Adds a route whose body is processed in pieces. Bodies above `max_body_bytes` are rejected.
  void add_streamed(std::string method, std::string pattern, std::uint64_t max_body_bytes,
                    StreamedHandler handler);
  // Adds a page for monitoring, such as /health. It is served for every Host header, and even when
  // max_connections is reached.
  void add_probe(std::string pattern, Handler handler);

  struct Found {
    const Route* route = nullptr;  // The router's matching route, or null if there is none.
    std::map<std::string, std::string, std::less<>> parameters;
    std::string allow;  // The Allow header, if the path exists but not for this method.
  };
  // HEAD finds the route of GET. Returns `invalid_argument` if the path has an incomplete escape.
  [[nodiscard]] base::Result<Found> find(std::string_view method, std::string_view path) const;

  [[nodiscard]] const std::vector<Route>& routes() const { return routes_; }

 private:
  void add(Route route);

  std::vector<Route> routes_;
};

}  // namespace zkp::io::http
