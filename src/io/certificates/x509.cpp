#include "io/certificates/x509.h"

#include <array>
#include <ctime>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/sha.h>
#include <openssl/x509v3.h>

#include "base/os/file.h"

namespace zkp::io::certificates {
namespace {

using base::Error;
using base::ErrorCode;
using Bio = std::unique_ptr<BIO, Free<BIO_free_all>>;
using StoreContext = std::unique_ptr<X509_STORE_CTX, Free<X509_STORE_CTX_free>>;
using GeneralNames = std::unique_ptr<GENERAL_NAMES, Free<GENERAL_NAMES_free>>;

Bio reader(base::ByteView bytes) {
  const void* const data = bytes.data();  // OpenSSL refuses the null pointer of an empty file.
  Bio bio(BIO_new_mem_buf(data == nullptr ? "" : data, static_cast<int>(bytes.size())));
  ZKP_ASSERT(bio != nullptr);
  return bio;
}

base::ByteView content_of(const Bio& bio) {
  char* text = nullptr;
  const long size = BIO_get_mem_data(bio.get(), &text);
  return base::as_bytes({text, static_cast<std::size_t>(size)});
}

// This password callback fails, so that OpenSSL does not prompt on the terminal.
int no_password(char*, int, int, void*) { return -1; }

base::Time time_of(const ASN1_TIME* time) {
  std::tm parts{};
  if (ASN1_TIME_to_tm(time, &parts) != 1) return {};
  return base::Time(std::chrono::seconds(timegm(&parts)));
}

StoreContext open_context(X509& certificate, X509_STORE& trusted) {
  StoreContext context(X509_STORE_CTX_new());
  ZKP_ASSERT(X509_STORE_CTX_init(context.get(), &trusted, &certificate, nullptr) == 1);
  return context;
}

base::Status verify(X509_STORE_CTX& context) {
  if (X509_verify_cert(&context) == 1) return {};
  ERR_clear_error();
  return Error{ErrorCode::permission_denied,
               "the certificate " + explain_verification(X509_STORE_CTX_get_error(&context))};
}

}  // namespace

base::Result<std::vector<Certificate>> parse_certificates(std::string_view pem) {
  const Bio bio = reader(base::as_bytes(pem));
  std::vector<Certificate> certificates;
  while (X509* next = PEM_read_bio_X509(bio.get(), nullptr, no_password, nullptr)) {
    certificates.emplace_back(next);
  }
  const bool at_end = ERR_GET_REASON(ERR_peek_last_error()) == PEM_R_NO_START_LINE;
  ERR_clear_error();
  if (!at_end || certificates.empty()) {
    return Error{ErrorCode::invalid_argument, "want a certificate in PEM format"};
  }
  return certificates;
}

base::Result<Certificate> parse_certificate(std::string_view pem) {
  ZKP_TRY(std::vector<Certificate> certificates, parse_certificates(pem));
  Certificate first = std::move(certificates.front());
  return first;
}

base::Result<PrivateKey> parse_key(const base::SecretBytes& pem) {
  PrivateKey key(
      PEM_read_bio_PrivateKey(reader(pem.reveal()).get(), nullptr, no_password, nullptr));
  ERR_clear_error();
  if (key == nullptr) {
    return Error{ErrorCode::invalid_argument, "want a private key in PEM format, without password"};
  }
  return key;
}

std::string to_pem(const X509& certificate) {
  const Bio bio(BIO_new(BIO_s_mem()));
  ZKP_ASSERT(PEM_write_bio_X509(bio.get(), &certificate) == 1);
  return base::to_string(content_of(bio));
}

base::Bytes to_der(const X509& certificate) {
  const int size = i2d_X509(&certificate, nullptr);
  ZKP_ASSERT(size > 0);
  base::Bytes der(static_cast<std::size_t>(size));
  unsigned char* end = der.data();
  ZKP_ASSERT(i2d_X509(&certificate, &end) == size);
  return der;
}

base::Result<Certificate> parse_der(base::ByteView der) {
  const unsigned char* end = der.data();
  Certificate certificate(d2i_X509(nullptr, &end, static_cast<long>(der.size())));
  ERR_clear_error();
  if (certificate != nullptr && end == der.data() + der.size()) return certificate;
  return Error{ErrorCode::invalid_argument, "want a certificate in DER format"};
}

base::SecretBytes to_pem(const EVP_PKEY& key) {
  const Bio bio(BIO_new(BIO_s_secmem()));  // A secmem BIO is wiped when it is freed.
  ZKP_ASSERT(PEM_write_bio_PrivateKey(bio.get(), &key, nullptr, nullptr, 0, nullptr, nullptr) == 1);
  return base::SecretBytes::copy_of(content_of(bio));
}

Validity validity_of(const X509& certificate) {
  return {.begin = time_of(X509_get0_notBefore(&certificate)),
          .end = time_of(X509_get0_notAfter(&certificate))};
}

base::Result<base::Time> expiry_of(const std::filesystem::path& file) {
  ZKP_TRY(const std::string pem, base::read_file(file));
  ZKP_TRY(const Certificate certificate, parse_certificate(pem));
  return validity_of(*certificate).end;
}

std::string name_of(const X509& certificate) {
  std::array<char, 256> name{};
  X509_NAME_get_text_by_NID(X509_get_subject_name(&certificate), NID_commonName, name.data(),
                            static_cast<int>(name.size()));
  return name.data();
}

std::string fingerprint_of(const X509& certificate) {
  std::array<unsigned char, SHA256_DIGEST_LENGTH> digest{};
  ZKP_ASSERT(X509_digest(&certificate, EVP_sha256(), digest.data(), nullptr) == 1);
  return fmt::format("{:02X}", fmt::join(digest, ":"));
}

base::Result<Identity> identity_of(const X509& certificate) {
  const GeneralNames names(static_cast<GENERAL_NAMES*>(
      X509_get_ext_d2i(&certificate, NID_subject_alt_name, nullptr, nullptr)));
  std::string found;
  for (int i = 0; i < sk_GENERAL_NAME_num(names.get()); ++i) {
    const GENERAL_NAME* name = sk_GENERAL_NAME_value(names.get(), i);
    if (name->type != GEN_URI) continue;
    const ASN1_IA5STRING* text = name->d.uniformResourceIdentifier;
    const std::string uri = base::to_string(
        {ASN1_STRING_get0_data(text), static_cast<std::size_t>(ASN1_STRING_length(text))});
    if (!uri.starts_with("zkp:")) continue;
    if (!found.empty()) {
      return Error{ErrorCode::invalid_argument,
                   "certificate: want one zkp:// URI among the alternative names, got several"};
    }
    found = uri;
  }
  if (found.empty()) {
    return Error{ErrorCode::invalid_argument,
                 "certificate: want one zkp:// URI among the alternative names, got none"};
  }
  return parse_uri(found);
}

std::string explain_verification(long result) {
  switch (result) {
    case X509_V_ERR_CERT_HAS_EXPIRED:
      return "has expired";
    case X509_V_ERR_CERT_NOT_YET_VALID:
      return "is not valid yet; compare the clocks";
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT:
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
    case X509_V_ERR_CERT_SIGNATURE_FAILURE:
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
      return "was not signed by the CA of this cluster";
    case X509_V_ERR_INVALID_PURPOSE:
      return "has a role that must not be used for this";
    default:
      return fmt::format("is not accepted: {}", X509_verify_cert_error_string(result));
  }
}

base::Status verify(X509& certificate, X509_STORE& trusted) {
  const StoreContext context = open_context(certificate, trusted);
  ZKP_ASSERT(X509_STORE_CTX_set_default(context.get(), "ssl_client") == 1);
  return verify(*context);
}

base::Status verify_signer(X509& certificate, const std::vector<Certificate>& trusted,
                           base::Time signed_at) {
  const std::unique_ptr<X509_STORE, Free<X509_STORE_free>> store(X509_STORE_new());
  ZKP_ASSERT(store != nullptr);
  for (const Certificate& ca : trusted) {
    ZKP_ASSERT(X509_STORE_add_cert(store.get(), ca.get()) == 1);
  }
  const StoreContext context = open_context(certificate, *store);
  X509_STORE_CTX_set_time(context.get(), 0, base::to_unix_ms(signed_at) / 1000);
  return verify(*context);
}

}  // namespace zkp::io::certificates
