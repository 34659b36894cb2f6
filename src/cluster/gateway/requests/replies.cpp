#include "cluster/gateway/requests/replies.h"

#include <algorithm>
#include <cctype>

#include "base/text/strings.h"
#include "io/http/problem.h"

namespace zkp::cluster::gateway {

std::string json_text(const nlohmann::ordered_json& json) {
  return json.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

http::Response json_reply(int status, const nlohmann::ordered_json& body) {
  return {.status = status, .body = json_text(body)};
}

bool has_json_body(const http::Request& request) {
  const std::string_view type = request.header("Content-Type").value_or("");
  return base::equal_without_case(base::trimmed(type.substr(0, type.find(';'))),
                                  "application/json");
}

http::Response unsupported_media_type(const http::Request& request, std::string_view wanted) {
  return http::problem(415, "unsupported_media_type", "want Content-Type: " + std::string(wanted),
                       request.request_id);
}

}  // namespace zkp::cluster::gateway
