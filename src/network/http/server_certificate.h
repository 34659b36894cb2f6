#pragma once

#include <filesystem>
#include <memory>

#include <openssl/ssl.h>

#include "base/reloaded/reloaded.h"
#include "base/result.h"

namespace zkp::network::http {

// PEM files. A browser must trust one of the CAs in the chain.
struct CertificateFiles {
  std::filesystem::path certificate;  // first the server's, then those of the CAs between
  std::filesystem::path key;          // readable only by its owner
};

// The certificate of an HTTPS server. If the files change, new connections use the new ones. Any
// thread.
class ServerCertificate {
 public:
  static base::Result<std::unique_ptr<ServerCertificate>> open(const CertificateFiles& files);

  // For one connection: TLS 1.2 or 1.3. The caller owns it.
  SSL* new_session();

 private:
  using Tls = std::shared_ptr<SSL_CTX>;
  static base::Result<Tls> read(const CertificateFiles& files);
  explicit ServerCertificate(std::unique_ptr<base::Reloaded<Tls>> tls) : tls_(std::move(tls)) {}

  const std::unique_ptr<base::Reloaded<Tls>> tls_;
};

}  // namespace zkp::network::http
