#include "io/s3/errors.h"

#include <algorithm>
#include <initializer_list>

#include <fmt/format.h>

#include "io/s3/address.h"
#include "io/s3/xml.h"

namespace zkp::io::s3 {
namespace {

// A 403 is blamed on the clocks if they differ by more than this. A presigned URL lasts 5 minutes.
constexpr std::chrono::minutes kNoticedSkew{4};

bool is_one_of(std::string_view code, std::initializer_list<std::string_view> codes) {
  return std::ranges::find(codes, code) != codes.end();
}

// Returns the server's text if it is a short name, and else "". Other text can quote the request.
std::string safe_name(const std::string& text) {
  return text.size() <= 64 && is_plain_name(text) ? text : "";
}

bool is_about_token(std::string_view code) {
  return is_one_of(code, {"ExpiredToken", "InvalidToken", "TokenRefreshRequired"});
}

// Amazon answers an ended session with status 400, and without a code if the request was HEAD.
// MinIO and Ceph answer with status 403, as for an unknown key or a missing permission.
bool may_be_expiry(long status, std::string_view code) {
  if (status == 401 || status == 403) return code != "RequestTimeTooSkewed";
  return is_about_token(code) || (status == 400 && code.empty());
}

std::string explain(const S3Response& response, const Element& error, base::Time now) {
  const std::string code = error.text_of("Code");
  const auto skew = std::chrono::abs(response.date.value_or(now) - now);
  if (code == "RequestTimeTooSkewed" || (response.status == 403 && skew > kNoticedSkew)) {
    return fmt::format("its clock and this machine's differ by {} s",
                       std::chrono::round<std::chrono::seconds>(skew).count());
  }
  if (response.status / 100 == 3 ||
      is_one_of(code, {"AuthorizationHeaderMalformed", "AuthorizationQueryParametersError"})) {
    const std::string region =
        safe_name(response.region.empty() ? error.text_of("Region") : response.region);
    return fmt::format("the bucket is in {}, or at another address; see --s3-region and --s3-url",
                       region.empty() ? "another region" : "the region " + region);
  }
  if (code == "NoSuchBucket") return "the bucket does not exist";
  if (code == "NoSuchKey") return "the object is missing";
  if (code == "InvalidRange") return "the object is shorter than it was stored";
  if (is_one_of(code, {"InvalidAccessKeyId", "SignatureDoesNotMatch"})) {
    return "it does not accept the credentials";
  }
  if (is_about_token(code)) return "the session token has expired, or is wrong";
  if (is_one_of(code, {"BadDigest", "XAmzContentSHA256Mismatch"})) {
    return "it has received wrong bytes";
  }
  if (response.status == 403) return "access is denied";
  if (code == "SlowDown" || response.status == 429) return "it is overloaded";
  return "the request failed";
}

}  // namespace

base::Error storage_error(std::string_view cause) {
  return base::Error{base::ErrorCode::unavailable, fmt::format("object storage: {}", cause),
                     base::Reason::storage_failed}
      .with_text_for_clients("the object storage does not work at present; `zkp doctor` says why");
}

bool is_storage_error(const base::Error& error) {
  return error.reason == base::Reason::storage_failed;
}

std::optional<Refusal> find_refusal(const S3Response& response, base::Time now) {
  const Element error = parse_xml(response.body).value_or(Element());
  const bool is_success = response.status / 100 == 2;
  if (is_success && error.name != "Error") return std::nullopt;
  const std::string code = safe_name(error.text_of("Code"));
  return Refusal{
      .code = code,
      .is_transient = is_success || response.status >= 500 || response.status == 408 ||
                      response.status == 429 ||
                      is_one_of(code, {"RequestTimeout", "OperationAborted", "IncompleteBody",
                                       "BadDigest", "XAmzContentSHA256Mismatch", "ExpiredToken"}),
      .may_be_expiry = may_be_expiry(response.status, code),
      .cause = fmt::format("{} (status {}{}{})", explain(response, error, now), response.status,
                           code.empty() ? "" : ", ", code)};
}

}  // namespace zkp::io::s3
