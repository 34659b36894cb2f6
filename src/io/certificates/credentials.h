#pragma once

#include <filesystem>
#include <memory>
#include <string>
#include <string_view>

#include <openssl/ssl.h>

#include "base/reloaded/reloaded.h"
#include "base/result.h"
#include "base/secret.h"
#include "base/time.h"
#include "io/certificates/identity.h"

namespace zkp::io::certificates {

// The certificates and the key with which a node proves its identity and verifies its peers.
struct Credentials {
  Identity identity;
  base::Time expires;
  std::string ca_pem, certificate_pem;
  base::SecretBytes key_pem;
  // The TLS settings for a client or a server. They allow only TLS 1.3, require a valid certificate
  // on both sides, and accept only a coordinator as the server. After the handshake, peer_of()
  // identifies the other side.
  std::shared_ptr<SSL_CTX> tls;
};

// Reads ca.crt, node.crt and node.key from a folder, and checks them. The error says which file is
// wrong and why: the key is readable by others, it does not match the certificate, the certificate
// has expired, or another CA signed it.
base::Result<Credentials> read_credentials(const std::filesystem::path& folder);

// Returns the peer of a connection after the handshake, or `permission_denied` if its certificate
// was rejected. The message says why, even after a failed handshake.
base::Result<Identity> peer_of(const SSL& connection);
// Works like peer_of() for a certificate that a library has received but not checked. REQUIRES: the
// library has checked that the peer has the certificate's key.
base::Result<Identity> verify_peer(std::string_view certificate_pem, const Credentials& own);

// Holds the credentials in a folder, and reloads them when the files change. It is thread-safe.
class CredentialsFolder {
 public:
  // Returns `invalid_argument` if the certificate is for another role, or if `id` is given and the
  // certificate does not allow it.
  static base::Result<std::shared_ptr<CredentialsFolder>> open(const std::filesystem::path& folder,
                                                               Role role,
                                                               const std::string& id = "");
  // Call this for each new connection, because the files may have changed. If they are not valid
  // now, or are for another role or id, this logs a warning and returns the previous credentials.
  std::shared_ptr<const Credentials> current() { return credentials_->current(); }

  [[nodiscard]] const std::filesystem::path& path() const { return folder_; }

 private:
  using Files = std::unique_ptr<base::Reloaded<Credentials>>;
  CredentialsFolder(std::filesystem::path folder, Files credentials)
      : folder_(std::move(folder)), credentials_(std::move(credentials)) {}

  const std::filesystem::path folder_;
  const Files credentials_;
};

}  // namespace zkp::io::certificates
