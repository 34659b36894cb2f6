#include "io/s3/signature.h"

#include <algorithm>
#include <cctype>

#include <fmt/format.h>
#include <openssl/hmac.h>

#include "base/crypto/sha256.h"
#include "base/hex.h"
#include "base/text/percent.h"
#include "base/text/strings.h"

namespace zkp::io::s3 {
namespace {

constexpr const char* kAlgorithm = "AWS4-HMAC-SHA256";

base::SecretBytes hmac_of(base::ByteView key, std::string_view text) {
  base::SecretBytes code(std::tuple_size_v<base::Sha256Digest>);
  const auto* const done =
      HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()), base::as_bytes(text).data(),
           text.size(), code.reveal_mutable().data(), nullptr);
  ZKP_ASSERT(done != nullptr);
  return code;
}

// Formats a time like 20130524T000000Z.
std::string compact_time(base::Time time) {
  std::string text = base::to_rfc3339(time).substr(0, 19) + 'Z';
  std::erase_if(text, [](char letter) { return letter == '-' || letter == ':'; });
  return text;
}

std::string scope_of(const Signer& signer) {
  return fmt::format("{}/{}/s3/aws4_request", compact_time(signer.now).substr(0, 8), signer.region);
}

std::string header_names(const Fields& headers) {
  std::string names;
  for (const auto& header : headers) names += (names.empty() ? "" : ";") + header.first;
  return names;
}

std::string signature_of(const Signer& signer, const Signer::Request& request,
                         std::string_view body_hash) {
  std::string headers;
  for (const auto& [name, value] : request.headers) headers += fmt::format("{}:{}\n", name, value);
  const std::string canonical =
      fmt::format("{}\n{}\n{}\n{}\n{}\n{}", request.method, request.path, query_text(request.query),
                  headers, header_names(request.headers), body_hash);
  const std::string time = compact_time(signer.now);
  const std::string text = fmt::format("{}\n{}\n{}\n{}", kAlgorithm, time, scope_of(signer),
                                       base::to_hex(base::sha256(base::as_bytes(canonical))));
  base::GrowingSecret<std::uint8_t> secret;
  secret.append(base::as_bytes("AWS4"));
  secret.append(signer.credentials.secret_key.reveal());
  base::SecretBytes key = hmac_of(secret.reveal(), time.substr(0, 8));
  key = hmac_of(key.reveal(), signer.region);
  key = hmac_of(key.reveal(), "s3");
  key = hmac_of(key.reveal(), "aws4_request");
  return base::to_hex(hmac_of(key.reveal(), text).reveal());
}

}  // namespace

base::Result<AccessKey> AccessKey::make(std::string_view key_id, std::string_view secret_key,
                                        std::string_view session_token) {
  const auto is_visible = [](unsigned char letter) { return std::isgraph(letter) != 0; };
  if (key_id.empty() || secret_key.empty() || !std::ranges::all_of(key_id, is_visible) ||
      !std::ranges::all_of(session_token, is_visible)) {
    return base::Error{base::ErrorCode::invalid_argument,
                       "want an access key's id and its secret, without spaces or line breaks"};
  }
  return AccessKey{.key_id = std::string(key_id),
                   .secret_key = base::SecretBytes::copy_of(base::as_bytes(secret_key)),
                   .session_token = base::SecretBytes::copy_of(base::as_bytes(session_token))};
}

base::Result<AccessKey> AccessKey::parse(std::string_view file) {
  std::map<std::string, std::string_view> values;
  bool is_default = true;
  for (std::string_view line : base::split(file, '\n')) {
    line = base::trimmed(line);
    if (line.starts_with('[')) is_default = line == "[default]";
    const std::size_t equals = line.find('=');
    if (!is_default || equals == std::string_view::npos) continue;
    values[base::lower_case(base::trimmed(line.substr(0, equals)))] =
        base::trimmed(line.substr(equals + 1));
  }
  return make(values["aws_access_key_id"], values["aws_secret_access_key"],
              values["aws_session_token"]);
}

std::string query_text(const Fields& query) {
  std::string text;
  for (const auto& [name, value] : query) {
    text += fmt::format("{}{}={}", text.empty() ? "" : "&", base::percent_encoded(name),
                        base::percent_encoded(value));
  }
  return text;
}

Fields Signer::signed_headers(Request request, base::ByteView body) const {
  const std::string body_hash = base::to_hex(base::sha256(body));
  request.headers["x-amz-content-sha256"] = body_hash;
  request.headers["x-amz-date"] = compact_time(now);
  if (!credentials.session_token.empty()) {
    request.headers["x-amz-security-token"] = base::to_string(credentials.session_token.reveal());
  }
  const std::string authorization = fmt::format(
      "{} Credential={}/{},SignedHeaders={},Signature={}", kAlgorithm, credentials.key_id,
      scope_of(*this), header_names(request.headers), signature_of(*this, request, body_hash));
  request.headers["authorization"] = authorization;
  return std::move(request.headers);
}

std::string Signer::signed_query(Request request, std::chrono::seconds lifetime) const {
  request.query["X-Amz-Algorithm"] = kAlgorithm;
  request.query["X-Amz-Credential"] = credentials.key_id + '/' + scope_of(*this);
  request.query["X-Amz-Date"] = compact_time(now);
  request.query["X-Amz-Expires"] = std::to_string(lifetime.count());
  request.query["X-Amz-SignedHeaders"] = header_names(request.headers);
  if (!credentials.session_token.empty()) {
    request.query["X-Amz-Security-Token"] = base::to_string(credentials.session_token.reveal());
  }
  return query_text(request.query) +
         "&X-Amz-Signature=" + signature_of(*this, request, "UNSIGNED-PAYLOAD");
}

}  // namespace zkp::io::s3
