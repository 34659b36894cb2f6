#include "io/http/server_certificate.h"

#include <fmt/format.h>
#include <openssl/err.h>

#include "base/os/file.h"
#include "base/os/secret_file.h"
#include "io/certificates/x509.h"

namespace zkp::io::http {

base::Result<std::unique_ptr<ServerCertificate>> ServerCertificate::open(
    const CertificateFiles& files) {
  ZKP_TRY(auto tls, base::Reloaded<Tls>::open({files.certificate, files.key},
                                              [files] { return read(files); }));
  return std::unique_ptr<ServerCertificate>(new ServerCertificate(std::move(tls)));
}

SSL* ServerCertificate::new_session() {
  SSL* const session = SSL_new(tls_->current()->get());
  ZKP_ASSERT(session != nullptr);
  return session;
}

base::Result<ServerCertificate::Tls> ServerCertificate::read(const CertificateFiles& files) {
  using certificates::in_file;
  ZKP_TRY(const std::string pem, base::read_file(files.certificate));
  ZKP_TRY(const auto chain, in_file(files.certificate, certificates::parse_certificates(pem)));
  ZKP_TRY(const base::SecretBytes key_pem, base::read_secret_file(files.key));
  ZKP_TRY(const auto key, in_file(files.key, certificates::parse_key(key_pem)));

  Tls tls(SSL_CTX_new(TLS_server_method()), SSL_CTX_free);
  ZKP_ASSERT(tls != nullptr);
  ZKP_ASSERT(SSL_CTX_set_min_proto_version(tls.get(), TLS1_2_VERSION) == 1);
  SSL_CTX_set_options(tls.get(), SSL_OP_CLEANSE_PLAINTEXT);  // Requests contain private inputs.
  // These ciphers give TLS 1.2 forward secrecy and authenticated encryption.
  ZKP_ASSERT(SSL_CTX_set_cipher_list(tls.get(), "ECDHE+AESGCM:ECDHE+CHACHA20") == 1);
  bool accepted = SSL_CTX_use_certificate(tls.get(), chain.front().get()) == 1;
  for (std::size_t i = 1; i < chain.size(); ++i) {
    accepted = accepted && SSL_CTX_add1_chain_cert(tls.get(), chain[i].get()) == 1;
  }
  accepted = accepted && SSL_CTX_use_PrivateKey(tls.get(), key.get()) == 1;
  if (accepted) return tls;
  const char* const reason = ERR_reason_error_string(ERR_peek_last_error());
  ERR_clear_error();
  return base::Error{
      base::ErrorCode::invalid_argument,
      fmt::format("{} and {} are not a certificate and its key: {}", files.certificate.native(),
                  files.key.native(), reason == nullptr ? "unknown reason" : reason)};
}

}  // namespace zkp::io::http
