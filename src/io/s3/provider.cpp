#include "io/s3/provider.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "base/control_characters.h"
#include "base/os/file.h"
#include "base/text/host.h"
#include "base/text/strings.h"

namespace zkp::io::s3 {
namespace {

constexpr const char* kWebIdentityFile = "AWS_WEB_IDENTITY_TOKEN_FILE";
constexpr const char* kRelativeUri = "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI";
constexpr const char* kFullUri = "AWS_CONTAINER_CREDENTIALS_FULL_URI";
constexpr const char* kContainerToken = "AWS_CONTAINER_AUTHORIZATION_TOKEN";
constexpr const char* kContainerFile = "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE";
constexpr std::string_view kEcsAgent = "169.254.170.2", kEksAgent = "169.254.170.23",
                           kEksAgentIpv6 = "[fd00:ec2::23]";
constexpr std::size_t kMaxTokenBytes = 64 << 10, kMaxSessionBytes = 128 << 10;

// Maps the start of a region's name to its domain. All other regions are in amazonaws.com.
constexpr std::array<std::pair<std::string_view, std::string_view>, 6> kPartitions{{
    {"cn-", "amazonaws.com.cn"},
    {"eusc-", "amazonaws.eu"},
    {"eu-isoe-", "cloud.adc-e.uk"},
    {"us-iso-", "c2s.ic.gov"},
    {"us-isob-", "sc2s.sgov.gov"},
    {"us-isof-", "csp.hci.ic.gov"},
}};

base::Error wrong_variable(std::string_view name, std::string_view problem) {
  return {base::ErrorCode::invalid_argument, fmt::format("{}: {}", name, problem)};
}

// Returns the name of the first variable if it is set, and otherwise the second name.
const char* first_set(const Variables& variable, std::array<const char*, 2> names) {
  return variable(names[0]).empty() ? names[1] : names[0];
}

base::Result<Provider> provider_at(const std::string& text, Provider::Kind kind, const char* name) {
  auto url = curl::Url::parse(text);
  if (!url.ok()) return wrong_variable(name, url.error().message);
  std::string target = std::exchange(url->path, "") + std::exchange(url->query, "");
  return Provider{.kind = kind, .address = {*url}, .target = std::move(target)};
}

// Amazon's roles are arn:PARTITION:iam::ACCOUNT:role/NAME with an account of 12 digits. The roles
// of MinIO and Ceph have no such account.
bool is_amazons_role(const std::string& role) {
  const std::vector<std::string_view> parts = base::split(role, ':');
  return parts.size() >= 6 && parts[0] == "arn" && parts[1].starts_with("aws") &&
         parts[4].size() == 12 && parts[4].find_first_not_of("0123456789") == std::string::npos;
}

base::Result<std::string> amazons_sts(const Variables& variable, const std::string& bucket_region) {
  if (!is_amazons_role(variable("AWS_ROLE_ARN"))) {
    return wrong_variable(kWebIdentityFile,
                          "want AWS_ROLE_ARN such as arn:aws:iam::123456789012:role/NAME for "
                          "Amazon's STS, or AWS_ENDPOINT_URL_STS for another one");
  }
  const char* const name = first_set(variable, {"AWS_REGION", "AWS_DEFAULT_REGION"});
  const std::string region = variable(name).empty() ? bucket_region : variable(name);
  if (!is_plain_name(region)) return wrong_variable(name, "want a name such as eu-west-1");
  if (region == "aws-global") return std::string("https://sts.amazonaws.com");
  const auto* const partition = std::ranges::find_if(
      kPartitions, [&](const auto& entry) { return region.starts_with(entry.first); });
  return fmt::format("https://sts.{}.{}", region,
                     partition == kPartitions.end() ? "amazonaws.com" : partition->second);
}

base::Result<Provider> web_identity_provider(const Variables& variable,
                                             const std::string& bucket_region) {
  const char* const name = first_set(variable, {"AWS_ENDPOINT_URL_STS", "AWS_ENDPOINT_URL"});
  std::string url = variable(name);
  if (url.empty()) {
    ZKP_TRY(url, amazons_sts(variable, bucket_region));
  }
  ZKP_TRY(Provider provider, provider_at(url, Provider::Kind::web_identity, name));
  provider.token_file = variable(kWebIdentityFile);
  provider.role = variable("AWS_ROLE_ARN");
  provider.session_name = variable("AWS_ROLE_SESSION_NAME");
  if (provider.session_name.empty()) {
    provider.session_name = fmt::format("zkp-{}", base::to_unix_ms(base::SystemClock().now()));
  }
  return provider;
}

// Returns whether the host is loopback or an agent of ECS or EKS, which may get the token without
// TLS. No name except localhost is accepted, because a name server could send the token elsewhere.
bool is_local_agent(const Address& address) {
  const std::string& host = address.host;
  return base::is_loopback_host(host) || host == kEcsAgent || host == kEksAgent ||
         host == kEksAgentIpv6;
}

base::Result<Provider> container_provider(const Variables& variable) {
  const char* const name = first_set(variable, {kRelativeUri, kFullUri});
  std::string url = variable(name);
  if (name == kRelativeUri) {
    if (!url.starts_with('/')) return wrong_variable(name, "want a path that begins with '/'");
    url = fmt::format("http://{}{}", kEcsAgent, url);
  }
  ZKP_TRY(Provider provider, provider_at(url, Provider::Kind::container, name));
  if (!provider.address.https && !is_local_agent(provider.address)) {
    return wrong_variable(name, fmt::format("want https://, or http:// to loopback, {}, {} or {}",
                                            kEcsAgent, kEksAgent, kEksAgentIpv6));
  }
  provider.token_file = variable(kContainerFile);
  if (!provider.token_file.empty()) return provider;
  const std::string token(base::trimmed(variable(kContainerToken)));
  if (base::has_control_characters(token)) return wrong_variable(kContainerToken, "want one line");
  provider.token = base::SecretBytes::copy_of(base::as_bytes(token));
  return provider;
}

// Kubernetes lets a group or everybody read these files, so their mode is not checked. Errors omit
// the path, which is the token itself if somebody has confused the variables.
base::Result<std::string> read_token(const Provider& provider) {
  if (provider.token_file.empty()) return base::to_string(provider.token.reveal());
  const auto unusable = [&](std::string_view problem) {
    const char* const name =
        provider.kind == Provider::Kind::container ? kContainerFile : kWebIdentityFile;
    return base::Error{base::ErrorCode::unavailable,
                       fmt::format("the file that {} names {}", name, problem)};
  };
  auto token = base::read_file(provider.token_file, kMaxTokenBytes);
  if (!token.ok()) {
    const base::ErrorCode code = token.error().code;
    if (code == base::ErrorCode::not_found) return unusable("does not exist");
    if (code == base::ErrorCode::too_large) return unusable("has more than 64 KiB");
    return unusable("is no regular file that this user may read");
  }
  *token = std::string(base::trimmed(*token));
  if (token->empty()) return unusable("is empty");
  if (base::has_control_characters(*token)) return unusable("is not one line of text");
  return token;
}

}  // namespace

base::Result<std::optional<Provider>> Provider::find(const Variables& variable,
                                                     const std::string& bucket_region) {
  std::optional<Provider> provider;
  if (!variable(kWebIdentityFile).empty()) {
    ZKP_TRY(provider, web_identity_provider(variable, bucket_region));
  } else if (!variable(kRelativeUri).empty() || !variable(kFullUri).empty()) {
    ZKP_TRY(provider, container_provider(variable));
  }
  return provider;
}

Endpoint::Options Provider::endpoint_options(Endpoint::Options options) const {
  options.address = address;
  options.max_answer_bytes = kMaxSessionBytes;
  options.error_start = fmt::format("no credentials from {}: ", name());
  return options;
}

base::Result<TemporaryKey> Provider::fetch(Endpoint& endpoint, const std::stop_token& stop) const {
  const auto current_token = read_token(*this);
  if (!current_token.ok()) return endpoint.error(current_token.error().message);
  Endpoint::Request request{.method = "GET", .target = target, .stop = stop};
  std::string body;
  if (kind == Kind::container) {
    request.headers["accept"] = "application/json";
    if (!current_token->empty()) request.headers["authorization"] = *current_token;
  } else {
    Fields form{{"Action", "AssumeRoleWithWebIdentity"},
                {"Version", "2011-06-15"},
                {"RoleSessionName", session_name},
                {"WebIdentityToken", *current_token}};
    if (!role.empty()) form["RoleArn"] = role;
    body = query_text(form);
    request.method = "POST";
    request.headers["content-type"] = "application/x-www-form-urlencoded; charset=utf-8";
    request.body = base::as_bytes(body);
  }
  ZKP_TRY(const S3Response response, endpoint.send(request));
  const auto read = kind == Kind::container ? read_container_answer : read_sts_answer;
  auto session = read(response, base::SystemClock().now());
  if (!session.ok()) return endpoint.error(session.error().message);
  return session;
}

}  // namespace zkp::io::s3
