#include "cluster/receipts/receipt.h"

#include <array>

#include <fmt/format.h>
#include <openssl/err.h>

#include "base/crypto/base64.h"
#include "base/json/json_text.h"
#include "base/os/file.h"
#include "base/os/format_version.h"
#include "base/os/secret_file.h"
#include "base/text/rfc3339.h"
#include "io/certificates/authority.h"

namespace zkp::cluster {
namespace {

namespace certificates = io::certificates;
using base::Error;
using base::ErrorCode;
using certificates::in_file;
using nlohmann::json;
using Digest = std::unique_ptr<EVP_MD_CTX, certificates::Free<EVP_MD_CTX_free>>;

constexpr const char* kAlgorithm = "EdDSA";
constexpr std::size_t kSignatureBytes = 64;  // The size of an Ed25519 signature.

std::string encode(const nlohmann::ordered_json& value) {
  return base::to_base64url(base::as_bytes(value.dump()));
}

base::Result<json> decode(std::string_view part) {
  ZKP_TRY(const base::Bytes bytes, base::from_base64url(part));
  return base::parse_json(base::as_text(bytes));
}

Error no_receipt(const std::string& why) {
  return {ErrorCode::invalid_argument, "this is no receipt: " + why};
}

// Returns the certificate in the header {"alg": "EdDSA", "x5c": [BASE64]}. This is format 2, the
// first format of receipts. Later formats have their number in the member "format".
base::Result<certificates::Certificate> read_header(const json& header) {
  if (header.contains("format") && header["format"].is_number_unsigned() && header["format"] > 2) {
    return base::unknown_format("the receipt", header["format"].get<std::uint64_t>(), 2);
  }
  const json x5c = header.is_object() ? header.value("x5c", json()) : json();
  if (header.size() != 2 || header.value("alg", json()) != kAlgorithm || !x5c.is_array() ||
      x5c.size() != 1 || !x5c[0].is_string()) {
    return no_receipt(R"(want the header {"alg": "EdDSA", "x5c": [CERTIFICATE]})");
  }
  ZKP_TRY(const base::Bytes der, base::from_base64(x5c[0].get<std::string>()));
  return certificates::parse_der(der);
}

base::Result<std::string> take_text(json& payload, const char* name) {
  const auto found = payload.find(name);
  if (found == payload.end() || !found->is_string()) {
    return no_receipt(fmt::format("want a text {}", name));
  }
  std::string text = found->get<std::string>();
  payload.erase(found);
  return text;
}

base::Result<Receipt> read_payload(json payload) {
  if (!payload.is_object()) return no_receipt("want an object");
  Receipt receipt;
  ZKP_TRY(receipt.task, take_text(payload, "task"));
  ZKP_TRY(receipt.circuit, take_text(payload, "circuit"));
  ZKP_TRY(receipt.key, take_text(payload, "key"));
  ZKP_TRY(receipt.worker, take_text(payload, "worker"));
  ZKP_TRY(const std::string started_at, take_text(payload, "started_at"));
  ZKP_TRY(receipt.started_at, base::parse_rfc3339(started_at));
  ZKP_TRY(const std::string finished_at, take_text(payload, "finished_at"));
  ZKP_TRY(receipt.finished_at, base::parse_rfc3339(finished_at));
  if (!payload.contains("attempt") || !payload["attempt"].is_number_unsigned()) {
    return no_receipt("want a number attempt");
  }
  receipt.attempt = payload["attempt"].get<std::uint64_t>();
  payload.erase("attempt");
  receipt.result = std::move(payload);
  return receipt;
}

bool is_signed(std::string_view text, base::ByteView signature, EVP_PKEY& key) {
  const Digest digest(EVP_MD_CTX_new());
  const bool valid = EVP_PKEY_is_a(&key, "ED25519") == 1 &&
                     EVP_DigestVerifyInit(digest.get(), nullptr, nullptr, nullptr, &key) == 1 &&
                     EVP_DigestVerify(digest.get(), signature.data(), signature.size(),
                                      base::as_bytes(text).data(), text.size()) == 1;
  ERR_clear_error();
  return valid;
}

}  // namespace

base::Result<ReceiptSigner::Key> ReceiptSigner::read(const std::filesystem::path& folder,
                                                     const std::string& worker) {
  const auto key_file = folder / certificates::kReceiptKeyFile;
  const auto certificate_file = folder / certificates::kReceiptCertificateFile;
  ZKP_TRY(const base::SecretBytes key_pem, base::read_secret_file(key_file));
  ZKP_TRY(auto key, in_file(key_file, certificates::parse_key(key_pem)));
  ZKP_TRY(const std::string pem, base::read_file(certificate_file));
  ZKP_TRY(const auto certificate, in_file(certificate_file, certificates::parse_certificate(pem)));
  ZKP_TRY(const auto identity, in_file(certificate_file, certificates::identity_of(*certificate)));
  if (identity.role != certificates::Role::worker || !allows_id(identity, worker)) {
    return Error{ErrorCode::invalid_argument,
                 fmt::format("{}: want a certificate for the worker {}, got one for {}",
                             certificate_file.native(), worker, to_uri(identity))};
  }
  if (EVP_PKEY_is_a(key.get(), "ED25519") != 1 ||
      X509_check_private_key(certificate.get(), key.get()) != 1) {
    ERR_clear_error();
    return Error{ErrorCode::invalid_argument,
                 fmt::format("{}: want the Ed25519 key of {}, got another key", key_file.native(),
                             certificates::kReceiptCertificateFile)};
  }
  const std::string x5c = base::to_base64(certificates::to_der(*certificate));
  return Key{encode({{"alg", kAlgorithm}, {"x5c", {x5c}}}), std::move(key)};
}

base::Result<std::unique_ptr<ReceiptSigner>> ReceiptSigner::open(
    const std::filesystem::path& folder, const std::string& worker) {
  ZKP_TRY(Files key, base::Reloaded<Key>::open({folder / certificates::kReceiptCertificateFile,
                                                folder / certificates::kReceiptKeyFile},
                                               [=] { return read(folder, worker); }));
  return std::unique_ptr<ReceiptSigner>(new ReceiptSigner(std::move(key)));
}

std::string ReceiptSigner::sign(const Receipt& receipt) {
  const std::shared_ptr<const Key> key = key_->current();
  nlohmann::ordered_json payload{{"task", receipt.task},
                                 {"circuit", receipt.circuit},
                                 {"key", receipt.key},
                                 {"worker", receipt.worker},
                                 {"attempt", receipt.attempt},
                                 {"started_at", base::to_rfc3339(receipt.started_at)},
                                 {"finished_at", base::to_rfc3339(receipt.finished_at)}};
  payload.update(nlohmann::ordered_json(receipt.result));
  const std::string text = key->header + '.' + encode(payload);
  const Digest digest(EVP_MD_CTX_new());
  std::array<std::uint8_t, kSignatureBytes> signature{};
  std::size_t size = signature.size();
  ZKP_ASSERT(EVP_DigestSignInit(digest.get(), nullptr, nullptr, nullptr, key->key.get()) == 1);
  ZKP_ASSERT(EVP_DigestSign(digest.get(), signature.data(), &size, base::as_bytes(text).data(),
                            text.size()) == 1);
  return text + '.' + base::to_base64url(signature);
}

base::Result<Receipt> verify_receipt(std::string_view receipt, std::string_view ca_pem) {
  const std::size_t last_dot = receipt.rfind('.');
  const std::size_t first_dot = receipt.find('.');
  if (first_dot == last_dot) return no_receipt("want three parts with dots between them");
  const std::string_view text = receipt.substr(0, last_dot);
  ZKP_TRY(const json header, decode(text.substr(0, first_dot)));
  ZKP_TRY(const auto certificate, read_header(header));
  ZKP_TRY(const base::Bytes signature, base::from_base64url(receipt.substr(last_dot + 1)));
  if (!is_signed(text, signature, *X509_get0_pubkey(certificate.get()))) {
    return Error{ErrorCode::permission_denied, "the signature of the receipt is wrong"};
  }
  ZKP_TRY(json payload, decode(text.substr(first_dot + 1)));
  ZKP_TRY(Receipt read, read_payload(std::move(payload)));

  ZKP_TRY(const auto trusted, certificates::parse_certificates(ca_pem));
  ZKP_CHECK(certificates::verify_signer(*certificate, trusted, read.finished_at));
  ZKP_TRY(const auto identity, certificates::identity_of(*certificate));
  if (identity.role != certificates::Role::worker || !allows_id(identity, read.worker)) {
    return Error{
        ErrorCode::permission_denied,
        fmt::format("the receipt of the worker {} is signed by {}", read.worker, to_uri(identity))};
  }
  return read;
}

}  // namespace zkp::cluster
