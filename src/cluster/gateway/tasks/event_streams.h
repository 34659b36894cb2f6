#pragma once

#include <expected>
#include <functional>
#include <memory>
#include <string>

#include <nlohmann/json.hpp>

#include "cluster/gateway/requests/caller.h"
#include "cluster/gateway/requests/limiters.h"
#include "io/http/budget.h"

namespace zkp::cluster::gateway {

// The place of one open event stream, and its memory. It is not thread-safe.
class EventStream : public std::enable_shared_from_this<EventStream> {
 public:
  // A stream can always hold this much text.
  static constexpr std::size_t kFreeBytes = 16 << 10;

  // Reserves the memory for a text of this size, in place of that for the previous one. Returns
  // false if the project would then have more than `share` of the gateway's memory.
  [[nodiscard]] bool hold(std::size_t bytes, double share = kShareOfStreams);

  using Writer = std::function<io::http::Awaitable<void>(io::http::StreamWriter&)>;
  // The response keeps this object alive.
  io::http::Response respond(Writer writer);

 private:
  friend class EventStreams;
  // A project's streams leave it memory for other requests.
  static constexpr double kShareOfStreams = 0.5;
  explicit EventStream(io::http::Budget& memory) : memory_(memory) {}

  io::http::Budget::Reservation memory_;
  std::size_t held_bytes_ = 0;
  std::shared_ptr<void> of_project_, of_caller_;
};

// Opens responses with server-sent events. It limits their number and their memory, so that a
// project can still make other requests. Each API key has its own quota, and so has each visitor (an
// application's user with a token). Thread-safe.
class EventStreams {
 public:
  // Returns the refusal if too many are open. REQUIRES: this object outlives the stream.
  std::expected<std::shared_ptr<EventStream>, io::http::Response> open(
      const io::http::Request& request);

  // Returns the text of an event, which has no id if `id` is empty.
  static std::string event(const char* name, const nlohmann::ordered_json& data,
                           const std::string& id = {});
  static constexpr const char* kHeartbeat = ": nothing new\n\n";

 private:
  Permits of_projects_{{.per_owner = 2048}};
  Permits of_callers_{{.per_owner = 256}};
};

}  // namespace zkp::cluster::gateway
