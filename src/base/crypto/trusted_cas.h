#pragma once

#include <string>

namespace zkp::base {

// Says where the certificates of the CAs that this machine trusts are: in SSL_CERT_FILE and
// SSL_CERT_DIR, or in OpenSSL's default places. Neither the file nor the folder has to exist.
struct TrustedCas {
  std::string file, folder;
};
TrustedCas trusted_cas();

}  // namespace zkp::base
