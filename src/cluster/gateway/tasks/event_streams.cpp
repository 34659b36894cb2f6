#include "cluster/gateway/tasks/event_streams.h"

#include <fmt/format.h>

#include "cluster/gateway/requests/replies.h"
#include "io/http/problem.h"

namespace zkp::cluster::gateway {
namespace {

// The state of a connection, and what the kernel holds for a client that does not read.
constexpr std::size_t kBytesOfOpenStream = 64 << 10;

}  // namespace

bool EventStream::hold(std::size_t bytes, double share) {
  const std::size_t wanted = kBytesOfOpenStream + std::max(bytes, kFreeBytes);
  if (wanted > held_bytes_ && !memory_.grow(wanted - held_bytes_, share)) return false;
  memory_.shrink_to(held_bytes_ = wanted);
  return true;
}

http::Response EventStream::respond(Writer writer) {
  return {.content_type = "text/event-stream",
          .headers = {{"X-Accel-Buffering", "no"}},  // The header keeps nginx from buffering.
          .stream = [writer = std::move(writer),
                     self = shared_from_this()](http::StreamWriter& out) { return writer(out); }};
}

std::expected<std::shared_ptr<EventStream>, http::Response> EventStreams::open(
    const http::Request& request) {
  const Caller& caller = caller_of(request);
  const std::string& project = caller.project.value;
  std::shared_ptr<EventStream> stream(new EventStream(*request.memory));
  stream->of_project_ = of_projects_.try_take(project);
  stream->of_caller_ = of_callers_.try_take(caller.is_visitor() ? project + " " + caller.visitor
                                                                : caller.key_id.value_or(""));
  if (!stream->of_project_ || !stream->of_caller_) {
    http::Response refusal = http::problem_of(
        {ErrorCode::resource_exhausted, "too many event streams are open"}, request.request_id);
    refusal.ends_connection = true;
    return std::unexpected(std::move(refusal));
  }
  stream->memory_.set_owner(request.owner);
  if (!stream->hold(0)) return std::unexpected(http::out_of_memory(request.request_id));
  return stream;
}

std::string EventStreams::event(const char* name, const nlohmann::ordered_json& data,
                                const std::string& id) {
  return fmt::format("{}event: {}\ndata: {}\n\n", id.empty() ? "" : "id: " + id + "\n", name,
                     json_text(data));
}

}  // namespace zkp::cluster::gateway
