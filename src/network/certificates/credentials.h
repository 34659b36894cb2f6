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
#include "network/certificates/identity.h"

namespace zkp::network::certificates {

// With what a node proves who it is, and checks who others are.
struct Credentials {
  Identity identity;
  base::Time expires;
  std::string ca_pem, certificate_pem;
  base::SecretBytes key_pem;
  // For one side of a connection, client or server: TLS 1.3 only, and both sides need a valid
  // certificate. As a server, only a coordinator is accepted. Afterwards, peer_of() says who the
  // other side is.
  std::shared_ptr<SSL_CTX> tls;
};

// Reads ca.crt, node.crt and node.key from a folder, and checks them. The error says which file is
// wrong and why: the key is readable by others, it does not match the certificate, the certificate
// has expired, or another CA signed it.
base::Result<Credentials> read_credentials(const std::filesystem::path& folder);

// The peer of a connection, after the handshake. permission_denied if its certificate was rejected;
// the message says why, also after a failed handshake.
base::Result<Identity> peer_of(const SSL& connection);
// The same for a certificate that a library has received but not checked. REQUIRES: the library has
// checked that the peer has the certificate's key.
base::Result<Identity> verify_peer(std::string_view certificate_pem, const Credentials& own);

// The credentials in a folder. Any thread.
class CredentialsFolder {
 public:
  // invalid_argument if the certificate is for another role, or for another id unless `id` is empty.
  static base::Result<std::shared_ptr<CredentialsFolder>> open(const std::filesystem::path& folder,
                                                               Role role,
                                                               const std::string& id = "");
  // Call this for each new connection, because the files may have changed. If they are not valid
  // now, or are for another role or id, logs that and returns the previous credentials.
  std::shared_ptr<const Credentials> current() { return credentials_->current(); }

  [[nodiscard]] const std::filesystem::path& path() const { return folder_; }

 private:
  using Files = std::unique_ptr<base::Reloaded<Credentials>>;
  CredentialsFolder(std::filesystem::path folder, Files credentials)
      : folder_(std::move(folder)), credentials_(std::move(credentials)) {}

  const std::filesystem::path folder_;
  const Files credentials_;
};

}  // namespace zkp::network::certificates
