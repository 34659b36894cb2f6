#include "cluster/gateway/tasks/event_streams.h"

#include <fmt/format.h>

#include "cluster/gateway/requests/replies.h"

namespace zkp::cluster::gateway {

base::Result<http::Response> EventStreams::open(const Caller& caller, Writer writer) {
  const std::string& project = caller.project.value;
  const std::pair permits(of_projects_.try_take(project),
                          of_callers_.try_take(caller.is_visitor() ? project + " " + caller.visitor
                                                                   : caller.key_id.value_or("")));
  if (!permits.first || !permits.second) {
    return Error{ErrorCode::resource_exhausted, "too many event streams are open"};
  }
  return http::Response{
      .content_type = "text/event-stream",
      .headers = {{"X-Accel-Buffering", "no"}},  // The header keeps nginx from buffering.
      .stream = [writer = std::move(writer), permits](http::StreamWriter& out) {
        return writer(out);
      }};
}

std::string EventStreams::event(const char* name, const nlohmann::ordered_json& data,
                                const std::string& id) {
  return fmt::format("{}event: {}\ndata: {}\n\n", id.empty() ? "" : "id: " + id + "\n", name,
                     json_text(data));
}

}  // namespace zkp::cluster::gateway
