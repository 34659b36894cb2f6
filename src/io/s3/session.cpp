#include "io/s3/session.h"

#include <algorithm>
#include <cctype>
#include <optional>

#include <fmt/format.h>

#include "base/json/json_text.h"
#include "base/text/rfc3339.h"
#include "base/text/strings.h"
#include "io/s3/xml.h"

namespace zkp::io::s3 {
namespace {

using namespace std::chrono_literals;

constexpr base::Duration kMaxLifetime = 12h;
constexpr base::Duration kLifetimeWithoutExpiration = 1h;

base::Error bad_answer(const std::string& cause) { return {base::ErrorCode::unavailable, cause}; }

// The Date header has only whole seconds. So this machine's clock is used if it agrees with the
// header, and otherwise the end of the header's second.
base::Time time_of_provider(const S3Response& response, base::Time now) {
  if (!response.date || std::chrono::floor<std::chrono::seconds>(now) == *response.date) return now;
  return *response.date + 999ms;
}

base::Result<base::Duration> lifetime_until(const std::string& expiration, base::Time now) {
  const std::optional<base::Time> end = base::parse_any_rfc3339(expiration);
  if (!end) return bad_answer("its answer has no Expiration such as 2026-11-23T20:21:20Z");
  return std::clamp(*end - now, 0ms, kMaxLifetime);
}

base::Result<TemporaryKey> make_session(base::Result<AccessKey> credentials,
                                        base::Duration lifetime) {
  if (!credentials.ok()) return bad_answer("its answer has no credentials that can be used");
  return TemporaryKey{.credentials = *std::move(credentials), .lifetime = lifetime};
}

std::string_view explain_refusal(long status, std::string_view code) {
  if (status / 100 == 3) return "it redirects the request, and no redirect is followed";
  if (code == "ExpiredTokenException" || code == "ExpiredToken") return "the token has expired";
  if (code == "InvalidIdentityToken" || code == "IDPRejectedClaim" || status == 401) {
    return "it does not accept the token";
  }
  if (code == "InvalidParameterValue" || code == "ValidationError") {
    return "it does not accept the token, the role or the session's name";
  }
  if (code == "IDPCommunicationError") return "it cannot reach the issuer of the token";
  if (code == "Throttling" || status == 429) return "it is overloaded";
  if (status == 403) return "the token gives no access to the role";
  return "the request failed";
}

// A provider's message can quote the token, so only a code that is one word is repeated.
base::Error refusal_of_provider(long status, const std::string& code) {
  const bool is_word =
      !code.empty() && code.size() <= 40 &&
      std::ranges::all_of(code, [](unsigned char letter) { return std::isalpha(letter) != 0; });
  return bad_answer(fmt::format("{} (status {}{})", explain_refusal(status, code), status,
                                is_word ? ", " + code : ""));
}

// Searches the whole tree, because servers wrap the wanted element in different ways.
const Element* find_element(const Element& root, std::string_view name) {
  if (root.name == name) return &root;
  for (const Element& child : root.children) {
    if (const Element* const found = find_element(child, name)) return found;
  }
  return nullptr;
}

}  // namespace

base::Result<TemporaryKey> read_sts_answer(const S3Response& response, base::Time now) {
  const Element root = parse_xml(response.body).value_or(Element());
  const Element* const error = find_element(root, "Error");
  if (response.status != 200 || error != nullptr) {
    return refusal_of_provider(response.status, error == nullptr ? "" : error->text_of("Code"));
  }
  const Element* const found = find_element(root, "Credentials");
  if (found == nullptr) return bad_answer("its answer is not that of AssumeRoleWithWebIdentity");
  const auto field = [&](std::string_view name) {
    return std::string(base::trimmed(found->text_of(name)));
  };
  if (field("SessionToken").empty()) return bad_answer("its answer has no SessionToken");
  ZKP_TRY(const base::Duration lifetime,
          lifetime_until(field("Expiration"), time_of_provider(response, now)));
  return make_session(
      AccessKey::make(field("AccessKeyId"), field("SecretAccessKey"), field("SessionToken")),
      lifetime);
}

base::Result<TemporaryKey> read_container_answer(const S3Response& response, base::Time now) {
  const auto json = base::parse_json(response.body);
  const bool is_object = json.ok() && json->is_object();
  const auto has = [&](const char* name) {
    return is_object && json->contains(name) && !json->at(name).is_null();
  };
  const auto field = [&](const char* name) {
    return has(name) && json->at(name).is_string() ? json->at(name).get<std::string>() : "";
  };
  if (response.status != 200) {
    return refusal_of_provider(response.status, field(has("code") ? "code" : "Code"));
  }
  if (!is_object) return bad_answer("its answer is no JSON object");
  base::Duration lifetime = kLifetimeWithoutExpiration;
  if (has("Expiration")) {
    ZKP_TRY(lifetime, lifetime_until(field("Expiration"), time_of_provider(response, now)));
  }
  return make_session(
      AccessKey::make(field("AccessKeyId"), field("SecretAccessKey"), field("Token")), lifetime);
}

}  // namespace zkp::io::s3
