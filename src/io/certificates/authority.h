#pragma once

#include <chrono>
#include <filesystem>
#include <string>
#include <vector>

#include "base/result.h"
#include "io/certificates/identity.h"
#include "io/certificates/x509.h"

// The certificate authority (CA) of a cluster, and the names of the files that it writes.
namespace zkp::io::certificates {

// The files of a node, which read_credentials() reads.
inline constexpr const char* kCaFile = "ca.crt";
inline constexpr const char* kCertificateFile = "node.crt";
inline constexpr const char* kKeyFile = "node.key";
// A worker also has a key with which it signs receipts, and a certificate for that key.
inline constexpr const char* kReceiptCertificateFile = "receipt.crt";
inline constexpr const char* kReceiptKeyFile = "receipt.key";
// The key of the CA. It stays with the operator, as its holder can join the cluster in any role.
inline constexpr const char* kCaKeyFile = "ca.key";

// Coordinators' certificates have this DNS name too. gRPC's clients must name the server, and its
// servers log an error for each connection if the certificate has another name.
inline constexpr const char* kCoordinatorName = "coordinator.zkp.internal";

inline constexpr std::chrono::days kCaLifetime{3650};
inline constexpr std::chrono::days kNodeLifetime{365};

// Returns a period that ends `lifetime` from now. It begins an hour ago, because clocks differ.
Validity valid_for(std::chrono::days lifetime);

// The CA of a cluster. It issues the certificates of the nodes. Keys are ECDSA keys on P-256.
//
// ca.crt can have further CAs after the first. Nodes trust all of them, so a CA can be replaced
// without downtime.
class Authority {
 public:
  // Makes a CA, and saves it as ca.crt and ca.key. Returns `conflict` if either file exists.
  static base::Result<Authority> create(const std::filesystem::path& folder);
  static base::Result<Authority> read(const std::filesystem::path& folder);

  // Makes a key and its certificate, and writes the three files of the node into `folder`. Returns
  // `conflict` if one of the files exists.
  base::Status issue(const Identity& identity, const std::filesystem::path& folder,
                     const Validity& validity) const;
  // Replaces ca.crt, and replaces node.crt with a new certificate for the same identity and the
  // same key. The node can keep running: there is no moment at which its files do not match.
  // Returns `permission_denied` if no CA in ca.crt has signed the old certificate.
  base::Status renew(const std::filesystem::path& folder, const Validity& validity) const;
  // Writes receipt.crt, a new certificate for a worker's receipt key. Makes an Ed25519 key if the
  // folder has no certificate yet. The certificate cannot be used for TLS.
  base::Status certify_receipts(const Identity& worker, const std::filesystem::path& folder,
                                const Validity& validity) const;

 private:
  Authority(std::string ca_pem, std::vector<Certificate> trusted, PrivateKey key)
      : ca_pem_(std::move(ca_pem)), trusted_(std::move(trusted)), key_(std::move(key)) {}
  [[nodiscard]] Certificate sign(const Identity& identity, EVP_PKEY& key, const Validity& validity,
                                 const std::string& usage) const;
  // Returns `permission_denied` if no CA in ca.crt has signed the certificate.
  [[nodiscard]] base::Result<Certificate> read_own(const std::filesystem::path& file) const;

  std::string ca_pem_;                // The content of ca.crt.
  std::vector<Certificate> trusted_;  // The certificates in ca.crt. This CA's comes first.
  PrivateKey key_;
};

}  // namespace zkp::io::certificates
