#pragma once

#include <filesystem>
#include <string>

#include "base/result.h"
#include "base/secret.h"
#include "services/input_seal/input_seal.h"

namespace zkp::services {

// The one secret key of a network of release 1 (--inputs-key). It opens what that release has stored.
// A cluster without other keys derives them from it (docs/decisions/0033). Immutable; any thread.
class SharedKey {
 public:
  static constexpr std::size_t kBytes = 32;

  // REQUIRES: key.size() == kBytes.
  explicit SharedKey(base::SecretBytes key);
  // failed_precondition if other users have access to the file, data_loss if it has another size.
  static base::Result<SharedKey> read_file(const std::filesystem::path& file);

  // Decrypts inputs of format 1: a nonce of 12 bytes, then AES-256-GCM. data_loss if they were
  // changed, or encrypted with another key or for another task.
  [[nodiscard]] base::Result<base::SecretBytes> open(const network::task::TaskId& task,
                                                     base::ByteView sealed) const;
  // The keyed hash of a request in format 1, as 64 hexadecimal digits.
  [[nodiscard]] std::string fingerprint(base::ByteView request) const;

  // The derived keys of workers and gateways.
  [[nodiscard]] InputKeys input_keys() const;
  [[nodiscard]] base::SecretBytes fingerprint_key() const;

 private:
  // SHA-256 of purpose, key and `more`. No purpose is the beginning of another, and `more` has one
  // length for each, so no hash can be extended to another.
  [[nodiscard]] base::SecretBytes hash(std::string_view purpose, base::ByteView more = {}) const;

  base::SecretBytes key_;
};

}  // namespace zkp::services
