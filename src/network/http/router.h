#pragma once

#include "network/http/message.h"

namespace zkp::network::http {

// Maps methods and paths to handlers. Thread-safe after the last call of an add function.
//
// A pattern is a path whose segments may be parameters: "/api/v1/proof/{id}/events". If several
// patterns match, they are compared from the left, and a literal segment wins over a parameter.
class Router {
 public:
  struct Route {
    std::string method, pattern;
    Handler handler;                   // exactly one of these
    StreamedHandler streamed;          // two is set
    std::uint64_t max_body_bytes = 0;  // for `streamed`; other routes use the server's limit
    bool is_probe = false;
    std::vector<std::string> segments;  // of the pattern
  };

  // REQUIRES: there is no route with the same method and pattern.
  void add(std::string method, std::string pattern, Handler handler);
  // A route whose body is processed in pieces. Bodies above `max_body_bytes` are rejected.
  void add_streamed(std::string method, std::string pattern, std::uint64_t max_body_bytes,
                    StreamedHandler handler);
  // A page for monitoring, such as /health. It is served for every Host header, and also when
  // max_connections is reached.
  void add_probe(std::string pattern, Handler handler);

  struct Found {
    const Route* route = nullptr;  // null if none matches. Valid as long as the router
    std::map<std::string, std::string, std::less<>> parameters;
    std::string allow;  // the value of Allow, if the path exists but not for this method
  };
  // HEAD finds the route of GET. invalid_argument if the path has an incomplete escape.
  [[nodiscard]] base::Result<Found> find(std::string_view method, std::string_view path) const;

  [[nodiscard]] const std::vector<Route>& routes() const { return routes_; }

 private:
  void add(Route route);

  std::vector<Route> routes_;
};

}  // namespace zkp::network::http
