#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

#include "base/reloaded/reloaded.h"
#include "base/result.h"
#include "base/time.h"
#include "io/certificates/x509.h"

// A receipt is a worker's signed statement about one attempt at a task. Anybody who has the CA's
// certificate can verify it without the network.
//
// A receipt is a JSON Web Signature in compact form (RFC 7515) with EdDSA (RFC 8037). Its header
// has the certificate of the worker's key (x5c), and its payload is a Receipt.
namespace zkp::cluster {

struct Receipt {
  std::string task;
  std::string circuit;  // Examples are "vote@2" and "merkle_tree/3,2".
  std::string key;      // The digest of the .zkey, "sha256:...".
  std::string worker;
  std::uint64_t attempt = 0;
  base::Time started_at{}, finished_at{};  // These times come from the worker's clock.
  // The result is {"proof": ..., "public_signals": [...]}, or for a secret share {"share":
  // "sha256:...", "answer": BASE64}. Its members are merged into the payload, so they must not have
  // the names of the fields above.
  nlohmann::json result = {};
};

// Signs the receipts of one worker. Thread-safe.
class ReceiptSigner {
 public:
  // Loads receipt.crt and receipt.key, which `zkp certs` makes, and reloads them when they change.
  // Fails with not_found if the folder has no receipt.key, and with invalid_argument if the files
  // do not belong together, or if the certificate is for another worker.
  static base::Result<std::unique_ptr<ReceiptSigner>> open(const std::filesystem::path& folder,
                                                           const std::string& worker);

  // Returns the JWS. Its length depends only on the lengths of the receipt's values.
  std::string sign(const Receipt& receipt);

 private:
  struct Key {
    std::string header;  // The header of the JWS, in base64url.
    io::certificates::PrivateKey key;
  };
  using Files = std::unique_ptr<base::Reloaded<Key>>;
  explicit ReceiptSigner(Files key) : key_(std::move(key)) {}
  static base::Result<Key> read(const std::filesystem::path& folder, const std::string& worker);

  const Files key_;
};

// Parses and verifies a receipt. Fails with invalid_argument if it is malformed, and with
// permission_denied unless all of the following holds:
//   - A CA in `ca_pem` has signed its certificate, which was valid when the receipt was signed.
//   - The certificate is for the worker that the receipt names.
//   - The signature is valid.
base::Result<Receipt> verify_receipt(std::string_view receipt, std::string_view ca_pem);

}  // namespace zkp::cluster
