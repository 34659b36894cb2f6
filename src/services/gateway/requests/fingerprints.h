#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "base/random.h"
#include "base/result.h"
#include "base/secret.h"
#include "services/input_seal/shared_key.h"

namespace zkp::services::gateway {

// Keyed hashes of requests (HMAC-SHA256). The store keeps them to compare requests with the same
// idempotency key. Without the key, which all gateways of a cluster share, nobody can find a short
// request by trying all possibilities. Any thread may call the const functions.
class Fingerprints {
 public:
  static constexpr std::size_t kKeyBytes = 32;

  // REQUIRES: key.size() == kKeyBytes.
  explicit Fingerprints(base::SecretBytes key);
  // Reads the key from a file. failed_precondition if other users have access to the file,
  // data_loss if it has another size.
  static base::Result<Fingerprints> read_file(const std::filesystem::path& file);
  // The same, but creates a missing file with a new key and mode 0600.
  static base::Result<Fingerprints> from_file(const std::filesystem::path& file,
                                              base::Random& random);

  // 64 hexadecimal digits.
  [[nodiscard]] std::string of(base::ByteView request) const;

  // Tasks of release 1 have fingerprints that were made with this key.
  void also_recognise(std::optional<SharedKey> format_1) { format_1_ = std::move(format_1); }
  // The fingerprint of a request with these parts, and then the one that it has in format 1.
  [[nodiscard]] std::vector<std::string> of_parts(
      std::initializer_list<base::ByteView> parts) const;

 private:
  base::SecretBytes key_;
  std::optional<SharedKey> format_1_;
};

}  // namespace zkp::services::gateway
