#include "io/certificates/authority.h"

#include <algorithm>
#include <initializer_list>

#include <fmt/format.h>
#include <openssl/bn.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/x509v3.h>

#include "base/os/file.h"
#include "base/os/folder.h"
#include "base/os/new_file.h"
#include "base/os/secret_file.h"

namespace zkp::io::certificates {
namespace {

using base::Error;
using base::ErrorCode;
using std::filesystem::path;
using Extension = std::unique_ptr<X509_EXTENSION, Free<X509_EXTENSION_free>>;
using Number = std::unique_ptr<BIGNUM, Free<BN_free>>;

constexpr const char* kCaName = "zkp-network CA";

// Returns what the key of a certificate may be used for, as in x509v3_config(5).
std::string usage_of(Role role) {
  return role == Role::coordinator ? "clientAuth,serverAuth" : "clientAuth";
}
constexpr const char* kDocumentSigning = "1.3.6.1.5.5.7.3.36";  // A key usage from RFC 9336.

PrivateKey make_key() {
  PrivateKey key(EVP_EC_gen("P-256"));
  ZKP_ASSERT(key != nullptr);
  return key;
}

// Sets a random positive serial number of at most 20 bytes (RFC 5280, section 4.1.2.2).
void set_random_serial(X509& certificate) {
  const Number number(BN_new());
  ZKP_ASSERT(BN_rand(number.get(), 159, BN_RAND_TOP_ONE, BN_RAND_BOTTOM_ANY) == 1);
  ZKP_ASSERT(BN_to_ASN1_INTEGER(number.get(), X509_get_serialNumber(&certificate)) != nullptr);
}

std::time_t to_seconds(base::Time time) {
  return std::chrono::floor<std::chrono::seconds>(time).time_since_epoch().count();
}

// Returns a certificate without issuer, extensions and signature.
Certificate begin_certificate(const std::string& name, EVP_PKEY& key, const Validity& validity) {
  Certificate certificate(X509_new());
  ZKP_ASSERT(certificate != nullptr);
  ZKP_ASSERT(X509_set_version(certificate.get(), X509_VERSION_3) == 1);
  set_random_serial(*certificate);
  ASN1_TIME_set(X509_getm_notBefore(certificate.get()), to_seconds(validity.begin));
  ASN1_TIME_set(X509_getm_notAfter(certificate.get()), to_seconds(validity.end));
  ZKP_ASSERT(X509_NAME_add_entry_by_NID(X509_get_subject_name(certificate.get()), NID_commonName,
                                        MBSTRING_ASC, base::as_bytes(name).data(),
                                        static_cast<int>(name.size()), -1, 0) == 1);
  ZKP_ASSERT(X509_set_pubkey(certificate.get(), &key) == 1);
  return certificate;
}

// `value` is in the format of x509v3_config(5).
void add_extension(X509& certificate, X509& issuer, int id, const std::string& value) {
  X509V3_CTX context;
  X509V3_set_ctx(&context, &issuer, &certificate, nullptr, nullptr, 0);
  X509V3_set_ctx_nodb(&context);
  const Extension extension(X509V3_EXT_nconf_nid(nullptr, &context, id, value.c_str()));
  ZKP_ASSERT(extension != nullptr);
  ZKP_ASSERT(X509_add_ext(&certificate, extension.get(), -1) == 1);
}

void sign_certificate(X509& certificate, const X509& issuer, EVP_PKEY& key) {
  ZKP_ASSERT(X509_set_issuer_name(&certificate, X509_get_subject_name(&issuer)) == 1);
  ZKP_ASSERT(X509_sign(&certificate, &key, EVP_sha256()) > 0);
}

base::Status check_absent(const path& folder, std::initializer_list<const char*> names) {
  for (const char* name : names) {
    std::error_code unknown;
    if (std::filesystem::exists(folder / name, unknown)) {
      return Error{ErrorCode::conflict, fmt::format("{} exists already", (folder / name).native())};
    }
  }
  return {};
}

base::Status write_text(const path& file, std::string_view text) {
  return base::write_file(file, base::as_bytes(text));
}

base::Status write_key(const path& file, const EVP_PKEY& key) {
  return base::write_file(file, to_pem(key).reveal(), base::kPrivateFileMode);
}

}  // namespace

Validity valid_for(std::chrono::days lifetime) {
  const base::Time now = base::SystemClock().now();
  return {.begin = now - std::chrono::hours(1), .end = now + lifetime};
}

base::Result<Authority> Authority::create(const path& folder) {
  ZKP_CHECK(base::make_folder(folder));
  ZKP_CHECK(check_absent(folder, {kCaFile, kCaKeyFile}));
  PrivateKey key = make_key();
  std::vector<Certificate> trusted;
  trusted.push_back(begin_certificate(kCaName, *key, valid_for(kCaLifetime)));
  X509& certificate = *trusted.front();
  add_extension(certificate, certificate, NID_basic_constraints, "critical,CA:TRUE,pathlen:0");
  add_extension(certificate, certificate, NID_key_usage, "critical,keyCertSign,cRLSign");
  add_extension(certificate, certificate, NID_subject_key_identifier, "hash");
  sign_certificate(certificate, certificate, *key);
  std::string ca_pem = to_pem(certificate);
  ZKP_CHECK(write_key(folder / kCaKeyFile, *key));
  ZKP_CHECK(write_text(folder / kCaFile, ca_pem));
  return Authority(std::move(ca_pem), std::move(trusted), std::move(key));
}

base::Result<Authority> Authority::read(const path& folder) {
  ZKP_TRY(std::string ca_pem, base::read_file(folder / kCaFile));
  ZKP_TRY(std::vector<Certificate> trusted, in_file(folder / kCaFile, parse_certificates(ca_pem)));
  ZKP_TRY(const base::SecretBytes key_pem, base::read_secret_file(folder / kCaKeyFile));
  ZKP_TRY(PrivateKey key, in_file(folder / kCaKeyFile, parse_key(key_pem)));
  if (X509_check_private_key(trusted.front().get(), key.get()) != 1) {
    return Error{ErrorCode::invalid_argument,
                 fmt::format("{}: want the key of the first certificate in {}, got another key",
                             (folder / kCaKeyFile).native(), kCaFile)};
  }
  return Authority(std::move(ca_pem), std::move(trusted), std::move(key));
}

Certificate Authority::sign(const Identity& identity, EVP_PKEY& key, const Validity& validity,
                            const std::string& usage) const {
  Certificate certificate = begin_certificate(identity.id, key, validity);
  X509& ca = *trusted_.front();
  const auto add = [&](int id, const std::string& value) {
    add_extension(*certificate, ca, id, value);
  };
  add(NID_basic_constraints, "critical,CA:FALSE");
  add(NID_key_usage, "critical,digitalSignature");
  add(NID_ext_key_usage, usage);
  const bool is_server = identity.role == Role::coordinator;
  add(NID_subject_alt_name,
      "URI:" + to_uri(identity) + (is_server ? fmt::format(",DNS:{}", kCoordinatorName) : ""));
  add(NID_subject_key_identifier, "hash");
  add(NID_authority_key_identifier, "keyid:always");
  sign_certificate(*certificate, ca, *key_);
  return certificate;
}

base::Status Authority::issue(const Identity& identity, const path& folder,
                              const Validity& validity) const {
  ZKP_CHECK(check(identity));
  ZKP_CHECK(base::make_folder(folder));
  ZKP_CHECK(check_absent(folder, {kCaFile, kCertificateFile, kKeyFile}));
  const PrivateKey key = make_key();
  ZKP_CHECK(write_key(folder / kKeyFile, *key));
  ZKP_CHECK(write_text(folder / kCaFile, ca_pem_));
  return write_text(folder / kCertificateFile,
                    to_pem(*sign(identity, *key, validity, usage_of(identity.role))));
}

base::Result<Certificate> Authority::read_own(const path& file) const {
  ZKP_TRY(const std::string pem, base::read_file(file));
  ZKP_TRY(Certificate certificate, in_file(file, parse_certificate(pem)));
  const bool is_ours = std::ranges::any_of(trusted_, [&](const Certificate& ca) {
    return X509_verify(certificate.get(), X509_get0_pubkey(ca.get())) == 1;
  });
  ERR_clear_error();
  if (is_ours) return certificate;
  return Error{ErrorCode::permission_denied,
               fmt::format("{}: the certificate was not signed by this CA", file.native())};
}

// The old certificate must belong to this cluster. Otherwise, a node could put another identity
// into its folder, and get a certificate for it.
base::Status Authority::renew(const path& folder, const Validity& validity) const {
  const path file = folder / kCertificateFile;
  ZKP_TRY(const Certificate old, read_own(file));
  ZKP_TRY(const Identity identity, in_file(file, identity_of(*old)));
  ZKP_CHECK(write_text(folder / kCaFile, ca_pem_));
  return write_text(file, to_pem(*sign(identity, *X509_get0_pubkey(old.get()), validity,
                                       usage_of(identity.role))));
}

base::Status Authority::certify_receipts(const Identity& worker, const path& folder,
                                         const Validity& validity) const {
  const path file = folder / kReceiptCertificateFile;
  std::error_code unknown;
  PrivateKey key;
  if (std::filesystem::exists(file, unknown)) {
    ZKP_TRY(const Certificate old, read_own(file));
    key.reset(X509_get_pubkey(old.get()));  // The public key is enough here.
  } else {
    key.reset(EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519"));
    ZKP_CHECK(write_key(folder / kReceiptKeyFile, *key));
  }
  ZKP_ASSERT(key != nullptr);
  return write_text(file, to_pem(*sign(worker, *key, validity, kDocumentSigning)));
}

}  // namespace zkp::io::certificates
