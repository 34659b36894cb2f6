#pragma once

#include <filesystem>
#include <string>

#include "base/result.h"
#include "base/secret.h"
#include "cluster/input_seal/input_seal.h"

namespace zkp::cluster {

// The single secret key of a network of release 1 (--inputs-key). It decrypts what that release has
// stored. A cluster without other keys derives them from it (decision 7 in docs/decisions). It is
// immutable and thread-safe.
class SharedKey {
 public:
  static constexpr std::size_t kBytes = 32;

  // REQUIRES: key.size() == kBytes.
  explicit SharedKey(base::SecretBytes key);
  // Fails with failed_precondition if other users have access to the file, and with data_loss if it
  // has the wrong size.
  static base::Result<SharedKey> read_file(const std::filesystem::path& file);

  // Decrypts inputs of format 1, which is a nonce of 12 bytes followed by AES-256-GCM. Fails with
  // data_loss if they were changed, or encrypted with another key or for another task.
  [[nodiscard]] base::Result<base::SecretBytes> open(const task::TaskId& task,
                                                     base::ByteView sealed) const;
  // Returns the keyed hash of a request in format 1, as 64 hexadecimal digits.
  [[nodiscard]] std::string fingerprint(base::ByteView request) const;

  // These derive the workers' private key, and the key with which gateways hash requests.
  [[nodiscard]] InputKeys input_keys() const;
  [[nodiscard]] base::SecretBytes fingerprint_key() const;

 private:
  // Returns the SHA-256 of the purpose, the key and `more`. No purpose is a prefix of another, and
  // `more` has a fixed length for each purpose, which rules out length extension.
  [[nodiscard]] base::SecretBytes hash(std::string_view purpose, base::ByteView more = {}) const;

  base::SecretBytes key_;
};

}  // namespace zkp::cluster
