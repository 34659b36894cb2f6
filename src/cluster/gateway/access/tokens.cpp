#include "cluster/gateway/access/tokens.h"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/crypto/constant_time.h"
#include "base/hex.h"

namespace zkp::cluster::gateway {
namespace {

constexpr std::string_view kPrefix = "zkt_";

}  // namespace

// A token is zkt_CLAIM_SIGNATURE. CLAIM is JSON, in hexadecimal digits.
std::string Tokens::issue(const Grant& grant) const {
  nlohmann::json claim{{"key", grant.key_id}, {"end_ms", base::to_unix_ms(grant.end)}};
  if (grant.limits) {
    claim["limits"] = {{"visitor", grant.limits->visitor},
                       {"circuits", grant.limits->circuits},
                       {"origin", grant.limits->origin},
                       {"requests_per_second", grant.limits->max_requests_per_second},
                       {"request_bytes", grant.limits->max_request_bytes}};
  }
  if (!grant.limits) claim["session"] = grant.session_id;
  const std::string text = base::to_hex(base::as_bytes(claim.dump()));
  return fmt::format("{}{}_{}", kPrefix, text, sign(text));
}

std::optional<Grant> Tokens::read(std::string_view token) const {
  if (!token.starts_with(kPrefix)) return std::nullopt;
  token.remove_prefix(kPrefix.size());
  const std::size_t end_of_claim = std::min(token.find('_'), token.size());
  const std::string_view text = token.substr(0, end_of_claim);
  const std::string_view signature = token.substr(std::min(end_of_claim + 1, token.size()));
  if (!base::equal_constant_time(base::as_bytes(signature), base::as_bytes(sign(text)))) {
    return std::nullopt;
  }
  // The claim is signed, so it has the form that issue() writes.
  const auto claim = nlohmann::json::parse(base::as_text(base::from_hex(text).value()));
  Grant grant{.key_id = claim.at("key"), .end = base::from_unix_ms(claim.at("end_ms"))};
  grant.session_id = claim.value("session", "");
  if (const auto limits = claim.find("limits"); limits != claim.end()) {
    grant.limits = VisitorLimits{.visitor = limits->at("visitor"),
                                 .circuits = limits->at("circuits"),
                                 .origin = limits->at("origin"),
                                 .max_requests_per_second = limits->at("requests_per_second"),
                                 .max_request_bytes = limits->at("request_bytes")};
  }
  if (clock_.now() >= grant.end) return std::nullopt;
  return grant;
}

// No request begins with "token ", so the fingerprint of a request is never a valid signature.
std::string Tokens::sign(std::string_view claim) const {
  return fingerprints_.compute(base::as_bytes(fmt::format("token {}", claim)));
}

}  // namespace zkp::cluster::gateway
