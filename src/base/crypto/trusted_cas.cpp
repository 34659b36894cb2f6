#include "base/crypto/trusted_cas.h"

#include <cstdlib>
#include <fstream>

#include <openssl/x509.h>

namespace zkp::base {

TrustedCas trusted_cas() {
  const char* const file = std::getenv(X509_get_default_cert_file_env());
  const char* const folder = std::getenv(X509_get_default_cert_dir_env());
  TrustedCas cas{.file = file != nullptr ? file : X509_get_default_cert_file(),
                 .folder = folder != nullptr ? folder : X509_get_default_cert_dir()};
  if (file == nullptr && !std::ifstream(cas.file).is_open()) {
    // OpenSSL's default file can be missing. Debian keeps its bundle in the folder, by this name.
    cas.file = cas.folder + "/ca-certificates.crt";
  }
  return cas;
}

}  // namespace zkp::base
