#include "cluster/gateway/access/access.h"

#include <fmt/format.h>

#include "base/secret.h"
#include "base/text/strings.h"
#include "io/http/problem.h"

namespace zkp::cluster::gateway {
namespace {

namespace http = io::http;
using store::Role;

// Returns VALUE from the header "a=1; NAME=VALUE; b=2", or an empty string if NAME is missing.
std::string_view cookie_of(std::string_view cookies, const char* cookie_name) {
  const std::string begin = std::string(cookie_name) + "=";
  for (const std::string_view part : base::split(cookies, ';')) {
    const std::string_view cookie = base::trimmed(part);
    if (cookie.starts_with(begin)) return cookie.substr(begin.size());
  }
  return {};
}

const char* what_is_missing(const http::Request& request, bool has_credentials, bool has_keys) {
  if (!has_keys) {
    return "pages of other websites need a token that has not expired, in the header "
           "`Authorization: Bearer ...`. This gateway runs without API keys: get the token on the "
           "dashboard's page Access, or let your server call POST /api/v1/tokens without a key";
  }
  if (has_credentials)
    return "the API key is malformed, unknown or revoked, or the token or session has ended";
  if (request.is_cross_origin) {
    return "pages of other websites need a token, in the header `Authorization: Bearer ...`. Your "
           "server gets it from POST /api/v1/tokens with its API key";
  }
  return "this operation needs an API key, in the header `Authorization: Bearer zkp_...`. "
         "The command zkp and the packages read it from the variable ZKP_API_KEY";
}

// Builds the response with status 401, as in RFC 6750, section 3.
http::Response unauthenticated(const http::Request& request, bool has_credentials, bool has_keys) {
  const char* const detail = what_is_missing(request, has_credentials, has_keys);
  auto response = http::problem(401, "unauthenticated", detail, request.request_id);
  response.headers.emplace_back("WWW-Authenticate",
                                has_credentials ? R"(Bearer error="invalid_token")" : "Bearer");
  return response;
}

// All tabs of a browser share one cookie, which a login in any of them replaces. So each tab names
// the key that it shows, and must not act with another one.
std::optional<http::Response> refuse_other_key(const http::Request& request, std::string_view id) {
  if (request.header("X-Key-Id").value_or(id) == id) return std::nullopt;
  return http::problem(409, "other_key",
                       "nothing was done, because the request has another API key than X-Key-Id "
                       "names. Another tab may have logged in",
                       request.request_id);
}

}  // namespace

Access::Access(const Options& options, const Dependencies& deps)
    : open_metrics_(options.open_metrics),
      store_(deps.store),
      lanes_(deps.lanes),
      clock_(deps.clock),
      tokens_(deps.fingerprints, deps.clock) {
  if (!options.needs_api_keys) return;
  keys_ = std::make_unique<KnownKeys>(
      deps.store, KnownKeys::Times{options.key_refresh_interval, options.trust_keys});
}

struct Access::Credentials {
  bool are_sent = false;  // Malformed credentials count as sent.
  // At most one of `key` and `grant` is set.
  std::optional<store::SentApiKey> key;
  std::optional<Grant> grant;
  std::string token;  // The grant was read from this token.

  // Returns nullopt without valid credentials, and "" for a token that was issued without a key.
  [[nodiscard]] std::optional<std::string> key_id() const {
    if (key) return key->id;
    return grant ? std::optional(grant->key_id) : std::nullopt;
  }
  [[nodiscard]] std::optional<store::DashboardSession> session() const {
    if (!grant || grant->limits) return std::nullopt;
    return store::DashboardSession{grant->key_id, grant->end, grant->session_id};
  }
};

// Reads the credentials, and wipes them from the request. A cookie counts only if there are no
// other credentials, and only for the dashboard's own pages.
Access::Credentials Access::take_credentials(http::Request& request) const {
  constexpr std::string_view kScheme = "Bearer ";
  bool are_sent = false;
  std::string authorization, cookies;
  for (auto& [name, value] : request.headers) {
    const bool is_authorization = base::equal_without_case(name, "Authorization");
    if (!is_authorization && !base::equal_without_case(name, "Cookie")) continue;
    are_sent = are_sent || is_authorization;
    (is_authorization ? authorization : cookies) = value;
    base::wipe(value.data(), value.size());
    value.clear();
  }
  std::string_view text = authorization;
  if (are_sent) {
    const bool is_bearer = base::equal_without_case(text.substr(0, kScheme.size()), kScheme);
    text = is_bearer ? text.substr(kScheme.size()) : "";
  } else if (!request.is_cross_origin) {
    text = cookie_of(cookies, kSecureSessionCookie);
    if (text.empty()) text = cookie_of(cookies, kSessionCookie);
    are_sent = !text.empty();
  }
  Credentials credentials{.are_sent = are_sent, .key = store::parse_api_key(text)};
  if (!credentials.key) credentials.grant = tokens_.read(text);
  if (credentials.grant) credentials.token = text;
  base::wipe(authorization.data(), authorization.size());
  base::wipe(cookies.data(), cookies.size());
  return credentials;
}

http::Awaitable<std::optional<http::Response>> Access::admit(http::Request& request,
                                                             const Operation& operation) {
  const Credentials credentials = take_credentials(request);
  const bool is_logout = operation.method == "DELETE" && operation.pattern == "/api/v1/session";
  if (!operation.role && !(is_logout && credentials.session())) co_return std::nullopt;
  if (open_metrics_ && operation.pattern == "/metrics") co_return std::nullopt;
  if (!keys_ && !request.is_cross_origin) {
    request.owner = statement::kDefaultProject.value;
    request.sender = Caller{
        .project = statement::kDefaultProject, .role = Role::admin, .sees_all_metrics = true};
    co_return refuse_other_key(request, "none");
  }
  const auto known = co_await authenticate(credentials);
  if (!known.ok()) co_return http::problem_of(known.error(), request.request_id);
  if (*known == nullptr) {
    if (is_logout) co_return std::nullopt;
    co_return unauthenticated(request, credentials.are_sent, keys_ != nullptr);
  }
  if (auto refused = refuse_other_key(request, (*known)->key.id)) co_return refused;
  if (!is_logout) {
    if (auto refused = refusal(request, operation, credentials, **known)) co_return refused;
  }

  const store::ApiKey& key = (*known)->key;
  const auto& grant = credentials.grant;
  Caller caller{.project = key.project,
                .role = key.role,
                .max_pending_tasks = key.max_pending_tasks,
                .key_id = keys_ ? std::optional(key.id) : std::nullopt,
                .session = credentials.session(),
                .sees_all_metrics = key.sees_all_metrics};
  caller.rates.emplace_back(*known, &(*known)->rate);
  if (grant && grant->limits) {
    caller.rates.push_back(token_rates_.rate_of(credentials.token, *grant, clock_.now()));
    caller.visitor = grant->limits->visitor;
    caller.circuits = grant->limits->circuits;
    caller.max_request_bytes = grant->limits->max_request_bytes;
  }
  request.owner = key.project.value;
  request.sender = std::move(caller);
  co_return std::nullopt;
}

http::Awaitable<base::Result<std::shared_ptr<KnownKeys::Key>>> Access::authenticate(
    const Credentials& credentials) {
  const std::shared_ptr<KnownKeys::Key> none;
  const std::optional<std::string> id = credentials.key_id();
  if (!id) co_return none;
  const auto known = co_await find_key(*id);
  if (!known.ok() || *known == nullptr) co_return known;
  if (credentials.key && !credentials.key->matches((*known)->key)) co_return none;
  const std::optional<store::DashboardSession> session = credentials.session();
  if (!session) co_return known;
  const auto ended = co_await has_ended(*session, (*known)->key.project);
  if (!ended.ok()) co_return ended.error();
  co_return *ended ? none : *known;
}

http::Awaitable<base::Result<bool>> Access::has_ended(const store::DashboardSession& session,
                                                      const statement::ProjectId& project) {
  co_return co_await lanes_.run(Lane::quick, project.value,
                                [&] { return store_.has_ended(session); });
}

// If the gateway needs no API keys, tokens have the empty key id, which stands for an admin key.
http::Awaitable<base::Result<std::shared_ptr<KnownKeys::Key>>> Access::find_key(
    const std::string& id) {
  if (keys_) co_return co_await keys_->find(id);
  if (!id.empty()) co_return std::shared_ptr<KnownKeys::Key>();
  co_return std::make_shared<KnownKeys::Key>(
      store::ApiKey{.project = statement::kDefaultProject, .role = Role::admin});
}

http::Awaitable<base::Status> Access::check_again(const Caller& caller) {
  if (!caller.key_id) co_return base::Status();
  const auto key = co_await find_key(*caller.key_id);
  if (!key.ok()) co_return key.error();
  if (!*key) co_return base::Error{base::ErrorCode::permission_denied, "the API key was revoked"};
  if (!caller.session) co_return base::Status();
  const auto ended = co_await has_ended(*caller.session, caller.project);
  if (!ended.ok()) co_return ended.error();
  if (!*ended && clock_.now() < caller.session->expires_at) co_return base::Status();
  co_return base::Error{base::ErrorCode::permission_denied, "the session has ended"};
}

// Returns the error response if the request is not allowed. A request with a token also counts
// towards the rate limit of the API key that issued the token.
std::optional<http::Response> Access::refusal(const http::Request& request,
                                              const Operation& operation,
                                              const Credentials& credentials, KnownKeys::Key& key) {
  const auto forbid = [&](const std::string& detail) {
    return http::problem(403, "permission_denied", detail, request.request_id);
  };
  const auto limit = [&](const char* what, std::uint64_t max) {
    auto response = http::problem(429, "resource_exhausted",
                                  fmt::format("this {} allows {} requests per second", what, max),
                                  request.request_id);
    response.headers.emplace_back("RateLimit-Limit", std::to_string(max));
    return response;
  };
  if (credentials.grant && credentials.grant->limits) {
    const VisitorLimits& limits = *credentials.grant->limits;
    if (!operation.takes_tokens) return forbid("this operation needs an API key, not a token");
    if (request.header("Origin") != limits.origin) {
      return forbid("this token is for pages of another origin");
    }
    if (!token_rates_.rate_of(credentials.token, *credentials.grant, clock_.now())
             ->try_acquire(RateLimit::Clock::now())) {
      return limit("token", limits.max_requests_per_second);
    }
  }
  if (!key.rate.try_acquire(RateLimit::Clock::now())) {
    return limit("API key", key.key.max_requests_per_second);
  }
  if (key.key.role >= *operation.role) return std::nullopt;
  if (key.key.sees_all_metrics && operation.pattern == "/metrics") return std::nullopt;
  return forbid(
      fmt::format("this operation needs an API key with the role {}; the role of this key is {}",
                  name_of(*operation.role), name_of(key.key.role)));
}

}  // namespace zkp::cluster::gateway
