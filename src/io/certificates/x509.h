#pragma once

#include <chrono>
#include <filesystem>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <openssl/evp.h>
#include <openssl/x509.h>

#include "base/result.h"
#include "base/secret.h"
#include "base/time.h"
#include "io/certificates/identity.h"

// Wraps OpenSSL's functions to parse, serialize and verify certificates and keys.
namespace zkp::io::certificates {

template <auto function>
struct Free {
  template <class T>
  void operator()(T* object) const {
    function(object);
  }
};
using Certificate = std::unique_ptr<X509, Free<X509_free>>;
using PrivateKey = std::unique_ptr<EVP_PKEY, Free<EVP_PKEY_free>>;

// Parses the certificates in a PEM file (RFC 7468). Returns `invalid_argument` if there is none.
base::Result<std::vector<Certificate>> parse_certificates(std::string_view pem);
// Parses the first certificate.
base::Result<Certificate> parse_certificate(std::string_view pem);
// Returns `invalid_argument` if there is no key, or if it needs a password.
base::Result<PrivateKey> parse_key(const base::SecretBytes& pem);

std::string to_pem(const X509& certificate);
// These convert a certificate to and from DER, as in the x5c of a JSON Web Signature (RFC 7515,
// section 4.1.6). Malformed bytes give `invalid_argument`.
base::Bytes to_der(const X509& certificate);
base::Result<Certificate> parse_der(base::ByteView der);
base::SecretBytes to_pem(const EVP_PKEY& key);

struct Validity {
  base::Time begin, end;
};
Validity validity_of(const X509& certificate);
// Returns the time at which the first certificate in a PEM file expires.
base::Result<base::Time> expiry_of(const std::filesystem::path& file);
// Programs, the dashboard and `zkp doctor` warn if a certificate expires within this time.
inline constexpr std::chrono::days kWarnBeforeExpiry{30};

// Returns the common name of the subject, such as "worker-1", for display.
std::string name_of(const X509& certificate);
// Returns the certificate's SHA-256 digest, as `openssl x509 -fingerprint -sha256` prints it.
std::string fingerprint_of(const X509& certificate);

// Returns the identity in the only zkp:// URI among the alternative names (RFC 5280, section
// 4.2.1.6), or `invalid_argument` if there is not exactly one. Does not check the signature.
base::Result<Identity> identity_of(const X509& certificate);

// Checks that one of the `trusted` CAs signed the certificate, that it is valid now, and that its
// holder may connect to servers. Returns `permission_denied` otherwise.
base::Status verify(X509& certificate, X509_STORE& trusted);
// Works like verify() for the certificate of a signature that was made at `signed_at`. The holder
// need not be allowed to connect to servers.
base::Status verify_signer(X509& certificate, const std::vector<Certificate>& trusted,
                           base::Time signed_at);

// Explains a verification result of OpenSSL (X509_V_ERR_...) as the end of a sentence that begins
// with the certificate: "has expired".
std::string explain_verification(long result);

// Puts the name of a file before the message of an error.
template <class T>
base::Result<T> in_file(const std::filesystem::path& file, base::Result<T> result) {
  if (result.ok()) return result;
  base::Error error = std::move(result).error();
  error.message.insert(0, file.native() + ": ");
  return error;
}

}  // namespace zkp::io::certificates
