#pragma once

#include <filesystem>
#include <memory>

#include <openssl/ssl.h>

#include "base/reloaded/reloaded.h"
#include "base/result.h"

namespace zkp::io::http {

// The PEM files of an HTTPS server. A browser must trust one of the CAs in the chain.
struct CertificateFiles {
  std::filesystem::path certificate;  // The server's certificate, then any intermediate ones.
  std::filesystem::path key;          // The file must be readable only by its owner.
};

// Holds an HTTPS server's certificate, and reloads it when the files change. It is thread-safe.
class ServerCertificate {
 public:
  static base::Result<std::unique_ptr<ServerCertificate>> open(const CertificateFiles& files);

  // Returns a TLS 1.2 or 1.3 session for one connection. The caller owns it.
  SSL* new_session();

 private:
  using Tls = std::shared_ptr<SSL_CTX>;
  static base::Result<Tls> read(const CertificateFiles& files);
  explicit ServerCertificate(std::unique_ptr<base::Reloaded<Tls>> tls) : tls_(std::move(tls)) {}

  const std::unique_ptr<base::Reloaded<Tls>> tls_;
};

}  // namespace zkp::io::http
