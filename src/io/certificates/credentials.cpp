#include "io/certificates/credentials.h"

#include <fmt/format.h>
#include <openssl/err.h>

#include "base/log/log.h"
#include "base/os/file.h"
#include "base/os/secret_file.h"
#include "io/certificates/authority.h"
#include "io/certificates/x509.h"

namespace zkp::io::certificates {
namespace {

using base::Error;
using base::ErrorCode;

std::shared_ptr<SSL_CTX> make_tls(const std::vector<Certificate>& trusted) {
  std::shared_ptr<SSL_CTX> tls(SSL_CTX_new(TLS_method()), SSL_CTX_free);
  ZKP_ASSERT(tls != nullptr);
  ZKP_ASSERT(SSL_CTX_set_min_proto_version(tls.get(), TLS1_3_VERSION) == 1);
  SSL_CTX_set_verify(tls.get(), SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
  // A resumed connection would skip the check of the certificates.
  SSL_CTX_set_session_cache_mode(tls.get(), SSL_SESS_CACHE_OFF);
  ZKP_ASSERT(SSL_CTX_set_num_tickets(tls.get(), 0) == 1);
  for (const Certificate& ca : trusted) {
    ZKP_ASSERT(X509_STORE_add_cert(SSL_CTX_get_cert_store(tls.get()), ca.get()) == 1);
  }
  return tls;
}

// Turns a missing or malformed identity into `permission_denied`, even if our CA signed it.
base::Result<Identity> accept(const base::Result<Identity>& identity) {
  if (identity.ok()) return identity;
  return Error{ErrorCode::permission_denied, identity.error().message};
}

// Reads the credentials, and checks that their certificate has the wanted role and allows the
// wanted id. An empty id is not checked.
base::Result<Credentials> read_credentials_for(const Identity& wanted,
                                               const std::filesystem::path& folder) {
  ZKP_TRY(Credentials credentials, read_credentials(folder));
  const Identity& got = credentials.identity;
  if (got.role != wanted.role || (!wanted.id.empty() && !allows_id(got, wanted.id))) {
    return Error{ErrorCode::invalid_argument,
                 fmt::format("{}: want a certificate for {}, got one for {}",
                             (folder / kCertificateFile).native(), to_uri(wanted), to_uri(got))};
  }
  if (credentials.expires - base::SystemClock().now() < kWarnBeforeExpiry) {
    base::log_warning("{}: the certificate expires at {}; replace it with `zkp certs renew`",
                      (folder / kCertificateFile).native(), base::to_rfc3339(credentials.expires));
  }
  return credentials;
}

}  // namespace

base::Result<Credentials> read_credentials(const std::filesystem::path& folder) {
  const auto ca_file = folder / kCaFile;
  const auto certificate_file = folder / kCertificateFile;
  const auto key_file = folder / kKeyFile;
  ZKP_TRY(std::string ca_pem, base::read_file(ca_file));
  ZKP_TRY(std::string certificate_pem, base::read_file(certificate_file));
  ZKP_TRY(base::SecretBytes key_pem, base::read_secret_file(key_file));
  ZKP_TRY(const auto trusted, in_file(ca_file, parse_certificates(ca_pem)));
  ZKP_TRY(const Certificate certificate,
          in_file(certificate_file, parse_certificate(certificate_pem)));
  ZKP_TRY(const PrivateKey key, in_file(key_file, parse_key(key_pem)));

  const std::shared_ptr<SSL_CTX> tls = make_tls(trusted);
  const base::Time expires = validity_of(*certificate).end;
  if (expires <= base::SystemClock().now()) {
    return Error{ErrorCode::permission_denied,
                 fmt::format("{}: the certificate has expired at {}; replace it with `zkp certs "
                             "renew`, or correct the clock of this machine",
                             certificate_file.native(), base::to_rfc3339(expires))};
  }
  ZKP_CHECK(in_file(certificate_file, verify(*certificate, *SSL_CTX_get_cert_store(tls.get()))));
  ZKP_TRY(Identity identity, in_file(certificate_file, identity_of(*certificate)));
  if (X509_check_private_key(certificate.get(), key.get()) != 1 ||
      SSL_CTX_use_certificate(tls.get(), certificate.get()) != 1 ||
      SSL_CTX_use_PrivateKey(tls.get(), key.get()) != 1) {
    ERR_clear_error();
    return Error{ErrorCode::invalid_argument, fmt::format("{}: want the key of {}, got another key",
                                                          key_file.native(), kCertificateFile)};
  }
  return Credentials{.identity = std::move(identity),
                     .expires = expires,
                     .ca_pem = std::move(ca_pem),
                     .certificate_pem = std::move(certificate_pem),
                     .key_pem = std::move(key_pem),
                     .tls = tls};
}

base::Result<Identity> peer_of(const SSL& connection) {
  const long result = SSL_get_verify_result(&connection);
  if (result != X509_V_OK) {
    return Error{ErrorCode::permission_denied,
                 "the peer's certificate " + explain_verification(result)};
  }
  const X509* const certificate = SSL_get0_peer_certificate(&connection);
  if (certificate == nullptr) {
    return Error{ErrorCode::permission_denied, "the peer has sent no certificate"};
  }
  return accept(identity_of(*certificate));
}

base::Result<Identity> verify_peer(std::string_view certificate_pem, const Credentials& own) {
  ZKP_TRY(const Certificate certificate, parse_certificate(certificate_pem));
  const base::Result<Identity> identity = identity_of(*certificate);
  const base::Status valid = verify(*certificate, *SSL_CTX_get_cert_store(own.tls.get()));
  if (valid.ok()) return accept(identity);
  const std::string name = identity.ok() ? to_uri(*identity) : "unknown peer";
  return Error{valid.error().code, fmt::format("{}: {}", name, valid.error().message)};
}

base::Result<std::shared_ptr<CredentialsFolder>> CredentialsFolder::open(
    const std::filesystem::path& folder, Role role, const std::string& id) {
  ZKP_TRY(auto credentials, base::Reloaded<Credentials>::open(
                                {folder / kCertificateFile, folder / kKeyFile, folder / kCaFile},
                                [folder, wanted = Identity{.role = role, .id = id}] {
                                  return read_credentials_for(wanted, folder);
                                }));
  return std::shared_ptr<CredentialsFolder>(new CredentialsFolder(folder, std::move(credentials)));
}

}  // namespace zkp::io::certificates
