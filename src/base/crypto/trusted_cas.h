#pragma once

#include <string>

namespace zkp::base {

// Where the certificates of the CAs are that this machine trusts: SSL_CERT_FILE and SSL_CERT_DIR, or
// the defaults of OpenSSL. Neither has to exist.
struct TrustedCas {
  std::string file, folder;
};
TrustedCas trusted_cas();

}  // namespace zkp::base
