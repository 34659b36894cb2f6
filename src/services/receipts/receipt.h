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
#include "network/certificates/x509.h"

// Receipts: what a worker states about an attempt, signed with its own key. Anybody who has the CA's
// certificate can check them without the network.
//
// A receipt is a JSON Web Signature in compact form (RFC 7515) with EdDSA (RFC 8037). Its header has the
// certificate of the worker's key (x5c), and its payload is a Receipt.
namespace zkp::services {

struct Receipt {
  std::string task;
  std::string circuit;  // "vote@2", "merkle_tree/3,2"
  std::string key;      // digest of the .zkey: "sha256:..."
  std::string worker;
  std::uint64_t attempt = 0;
  base::Time started_at{}, finished_at{};  // by the worker's clock
  // What it has computed: {"proof": ..., "public_signals": [...]}, or for a share of a witness
  // {"share": "sha256:...", "answer": BASE64}. Other members would take the place of those above.
  nlohmann::json result = {};
};

// Signs the receipts of one worker. Any thread.
class ReceiptSigner {
 public:
  // With receipt.crt and receipt.key from `zkp certs`. Uses changed files without a restart.
  // not_found: the folder has no receipt.key; invalid_argument: the files do not belong together, or the
  // certificate is for another worker.
  static base::Result<std::unique_ptr<ReceiptSigner>> open(const std::filesystem::path& folder,
                                                           const std::string& worker);

  // The length depends only on that of the receipt's values.
  std::string sign(const Receipt& receipt);

 private:
  struct Key {
    std::string header;  // of the JWS, in base64url
    network::certificates::PrivateKey key;
  };
  using Files = std::unique_ptr<base::Reloaded<Key>>;
  explicit ReceiptSigner(Files key) : key_(std::move(key)) {}
  static base::Result<Key> read(const std::filesystem::path& folder, const std::string& worker);

  const Files key_;
};

// Reads a receipt, after checking that
//   - the certificate in it was signed by a CA in `ca_pem`, and was valid when the receipt was signed
//   - the certificate is for the worker that the receipt names
//   - the signature is right
// permission_denied: one of these is not so; invalid_argument: it has not the form of a receipt.
base::Result<Receipt> verify_receipt(std::string_view receipt, std::string_view ca_pem);

}  // namespace zkp::services
