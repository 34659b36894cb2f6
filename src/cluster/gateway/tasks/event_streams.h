#pragma once

#include <functional>
#include <string>

#include <nlohmann/json.hpp>

#include "cluster/gateway/requests/caller.h"
#include "cluster/gateway/requests/limiters.h"

namespace zkp::cluster::gateway {

// Opens responses with server-sent events, and limits their number, so that a project keeps
// connections for other requests. Each API key has its own quota, and so has each visitor (an
// application's user with a token). Thread-safe.
class EventStreams {
 public:
  using Writer = std::function<io::http::Awaitable<void>(io::http::StreamWriter&)>;
  // Fails with resource_exhausted if too many are open. REQUIRES: this object outlives the response.
  base::Result<io::http::Response> open(const Caller& caller, Writer writer);

  // Returns the text of an event, which has no id if `id` is empty.
  static std::string event(const char* name, const nlohmann::ordered_json& data,
                           const std::string& id = {});
  static constexpr const char* kHeartbeat = ": nothing new\n\n";

 private:
  Permits of_projects_{{.per_owner = 2048}};
  Permits of_callers_{{.per_owner = 256}};
};

}  // namespace zkp::cluster::gateway
