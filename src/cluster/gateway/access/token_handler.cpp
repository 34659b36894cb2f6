#include "cluster/gateway/access/token_handler.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/hex.h"
#include "base/json/json_text.h"
#include "cluster/gateway/access/access.h"
#include "cluster/gateway/requests/body_reader.h"
#include "cluster/gateway/requests/replies.h"

namespace zkp::cluster::gateway {
namespace {

constexpr std::int64_t kDefaultSeconds = 600, kMaxSeconds = 3600;  // The lifetime of a token.
constexpr std::int64_t kDefaultRate = 5, kMaxRate = 1000;          // A token's requests per second.
constexpr std::int64_t kDefaultRequestKib = 256, kMaxRequestKib = 1 << 20;
constexpr std::size_t kMaxCircuits = 20, kMaxNameBytes = 64;

std::vector<std::string> read_circuits(const nlohmann::json& body, BodyReader& reader) {
  const auto list = body.find("circuits");
  const auto is_name = [](const nlohmann::json& name) {
    return name.is_string() && !name.get_ref<const std::string&>().empty() &&
           name.get_ref<const std::string&>().size() <= kMaxNameBytes &&
           name.get_ref<const std::string&>().find_first_of("/@") == std::string::npos;
  };
  if (list != body.end() && list->is_array() && !list->empty() && list->size() <= kMaxCircuits &&
      std::ranges::all_of(*list, is_name)) {
    return list->get<std::vector<std::string>>();
  }
  reader.refuse("/circuits",
                fmt::format("want a list of 1 to {} names of circuits, without versions and sizes",
                            kMaxCircuits));
  return {};
}

nlohmann::ordered_json session_json(const Caller& caller, bool has_session) {
  nlohmann::ordered_json json{{"project", caller.project.value}, {"role", name_of(caller.role)}};
  if (caller.key_id) json["key_id"] = *caller.key_id;
  json["session"] = has_session;
  if (caller.sees_all_metrics) json["all_metrics"] = true;
  return json;
}

// Returns the value of the header Set-Cookie. Requests from other websites do not carry the cookie,
// and no script can read it. It can only be marked Secure if the page was loaded over HTTPS.
std::string set_cookie(const http::Request& request, std::string_view value,
                       std::chrono::seconds age) {
  const bool is_secure = request.header("Origin").value_or("").starts_with("https://");
  return fmt::format("{}={}; Path=/; Max-Age={}; HttpOnly; SameSite=Strict{}",
                     is_secure ? kSecureSessionCookie : kSessionCookie, value, age.count(),
                     is_secure ? "; Secure" : "");
}

}  // namespace

TokenHandler::Reply TokenHandler::issue(const http::Request& request) const {
  if (!has_json_body(request)) return unsupported_media_type(request);
  ZKP_TRY(const nlohmann::json body, base::parse_json(request.body));
  BodyReader reader;
  Grant grant{.key_id = caller_of(request).key_id.value_or("")};
  VisitorLimits& limits = grant.limits.emplace();
  if (reader.is_object(body, "",
                       {"circuits", "origin", "visitor", "duration_s", "most_requests_per_second",
                        "most_request_kib"})) {
    limits.visitor =
        body.contains("visitor") ? reader.name(body, "visitor") : base::random_id(random_);
    limits.circuits = read_circuits(body, reader);
    const auto origin = body.find("origin");
    if (origin != body.end() && origin->is_string()) limits.origin = origin->get<std::string>();
    if (std::ranges::find(cors_origins_, limits.origin) == cors_origins_.end()) {
      reader.refuse("/origin", "want one of the origins in the gateway's setting --cors-origin");
    }
    const std::int64_t rate =
        reader.number(body, "", "most_requests_per_second", 1, kMaxRate).value_or(kDefaultRate);
    limits.max_requests_per_second = static_cast<std::uint64_t>(rate);
    const std::int64_t kib =
        reader.number(body, "", "most_request_kib", 1, kMaxRequestKib).value_or(kDefaultRequestKib);
    limits.max_request_bytes = static_cast<std::size_t>(kib) << 10;
    grant.end =
        clock_.now() +
        std::chrono::seconds(
            reader.number(body, "", "duration_s", 1, kMaxSeconds).value_or(kDefaultSeconds));
  }
  ZKP_CHECK(std::move(reader).status());
  return json_reply(201,
                    {{"token", tokens_.issue(grant)}, {"expires_at", base::to_rfc3339(grant.end)}});
}

TokenHandler::Reply TokenHandler::show_session(const http::Request& request) {
  const Caller& caller = caller_of(request);
  return json_reply(200, session_json(caller, caller.session.has_value()));
}

TokenHandler::Reply TokenHandler::log_in(const http::Request& request) const {
  const Caller& caller = caller_of(request);
  if (!caller.key_id) {
    return Error{ErrorCode::conflict, "this gateway needs no login: it runs without API keys"};
  }
  if (caller.session) {
    return Error{ErrorCode::permission_denied,
                 "a session cannot begin another one: send the API key"};
  }
  const std::string token = tokens_.issue({.key_id = *caller.key_id,
                                           .end = clock_.now() + kSessionDuration,
                                           .session_id = base::random_id(random_)});
  auto reply = json_reply(201, session_json(caller, true));
  reply.headers.emplace_back("Set-Cookie", set_cookie(request, token, kSessionDuration));
  return reply;
}

TokenHandler::Reply TokenHandler::log_out(const http::Request& request,
                                          store::AccountStore& store) {
  if (request.sender.has_value() && caller_of(request).session) {
    ZKP_CHECK(store.end_session(*caller_of(request).session));
  }
  auto reply = json_reply(200, nlohmann::ordered_json::object());
  reply.headers.emplace_back("Set-Cookie", set_cookie(request, "", {}));
  return reply;
}

}  // namespace zkp::cluster::gateway
