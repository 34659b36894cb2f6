#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "base/random.h"
#include "base/result.h"
#include "base/secret.h"
#include "cluster/input_seal/shared_key.h"

namespace zkp::cluster::gateway {

// What recognizes a repeated request: its text or its values are those of the first one.
struct Fingerprint {
  std::vector<std::string> of_text;  // This is a result of Fingerprints::compute_for_parts().
  std::string of_values = {};
};

// Computes keyed hashes of requests (HMAC-SHA256). The store keeps them to compare requests that
// have the same idempotency key. Without the key, which all gateways of a cluster have, nobody can
// recover a short request by brute force. The const functions are thread-safe.
class Fingerprints {
 public:
  static constexpr std::size_t kKeyBytes = 32;

  // REQUIRES: key.size() == kKeyBytes.
  explicit Fingerprints(base::SecretBytes key);
  // Reads the key from a file. Fails with failed_precondition if other users have access to the
  // file, and with data_loss if it has the wrong size.
  static base::Result<Fingerprints> read_file(const std::filesystem::path& file);
  // Works like read_file(), but creates a missing file with a new key and mode 0600.
  static base::Result<Fingerprints> from_file(const std::filesystem::path& file,
                                              base::Random& random);

  // Returns the fingerprint as 64 hexadecimal digits.
  [[nodiscard]] std::string compute(base::ByteView request) const;

  // Sets the key that data format 1 used for fingerprints, so that retries of its tasks are recognized.
  void set_format_1_key(std::optional<SharedKey> format_1) { format_1_ = std::move(format_1); }
  // Returns the fingerprint of a request that consists of these parts. If there is a key of data
  // format 1, a second element has the fingerprint that the request had in that format.
  [[nodiscard]] std::vector<std::string> compute_for_parts(
      std::initializer_list<base::ByteView> parts) const;

 private:
  base::SecretBytes key_;
  std::optional<SharedKey> format_1_;
};

}  // namespace zkp::cluster::gateway
