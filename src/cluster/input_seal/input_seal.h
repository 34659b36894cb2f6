#pragma once

#include <filesystem>
#include <optional>
#include <vector>

#include "base/crypto/hpke.h"
#include "base/crypto/sha256.h"
#include "base/time.h"
#include "cluster/task/ids.h"
#include "statement/statement.h"

// The encryption ("sealing") of private inputs. Gateways have a public key, and encrypt the inputs
// of each task. Workers have the private key, and decrypt them right before they calculate the
// witness. Neither the database nor the coordinators can read them. All workers of a cluster have
// the same keys, because a task's worker is chosen later, and can change.
//
// Encrypted inputs begin with the id of their key, so that keys can be rotated while tasks wait
// (decision 19 in docs/decisions). This is format 2. Instead of the id, later formats begin with "zkpseal"
// and a byte with their number. shared_key.h describes format 1, and sealed_parts.h format 3.
namespace zkp::cluster {

inline constexpr std::size_t kKeyIdBytes = 8;

// The task that inputs belong to. This data is authenticated, so a worker rejects inputs that an
// attacker has moved to another task, project or circuit in order to reveal them.
struct InputOwner {
  task::TaskId task;
  statement::ProjectId project;
  statement::CircuitId circuit;
  // The digests of a registered circuit's files. With other files, a proof could reveal the inputs.
  // They are ignored for a built-in circuit, because its key may not exist yet.
  std::string key_digest = {}, program_digest = {};
  // The position of one part, if the inputs are split into parts (sealed_parts.h).
  struct Part {
    std::size_t number;
    bool is_last;
  };
  std::optional<Part> part = {};
};

// In private proving, the client itself encrypts a secret share of the witness for the workers of
// one operator (docs/PRIVATE_PROVING.md). This authenticated header precedes it in clear text.
struct ShareHeader {
  std::array<std::uint8_t, 16> attempt{};  // A random id of the client's try, not a task's attempt.
  std::uint64_t expires_s = 0;             // The expiry as a Unix time.
  friend bool operator==(const ShareHeader&, const ShareHeader&) = default;
};
// Parses the header of an encrypted share. Fails with data_loss if the bytes are too short.
base::Result<ShareHeader> share_header_of(base::ByteView sealed);

struct SealedShare {
  base::Bytes bytes;
  base::HpkeReplyKey answer_key;  // The key decrypts only the answers to this share.
};
struct OpenedShare {
  base::SecretBytes share;
  base::HpkeReplyKey answer_key;  // The key encrypts the answers.
};

// The workers' public key, which encrypts inputs and shares. It is immutable and thread-safe.
class InputSeal {
 public:
  explicit InputSeal(const base::HpkePublicKey& key);
  // Reads a PEM file. Fails with data_loss if it does not contain an X25519 public key.
  static base::Result<InputSeal> read_file(const std::filesystem::path& file);
  [[nodiscard]] base::Status write_file(const std::filesystem::path& file) const;

  // Fails with invalid_argument as base::hpke_seal() does.
  [[nodiscard]] base::Result<base::Bytes> encrypt(const InputOwner& owner, base::ByteView inputs,
                                                  base::Random& random) const;
  // Encrypts a share so that only workers with the .zkey of this digest can decrypt it. Otherwise
  // an attacker who replaces the key of all operators could learn values of the witness.
  [[nodiscard]] base::Result<SealedShare> encrypt_share(const ShareHeader& header,
                                                        const base::Sha256Digest& zkey,
                                                        base::ByteView share,
                                                        base::Random& random) const;
  // Returns the key's id as 16 hexadecimal digits, for logs.
  [[nodiscard]] std::string key_id() const;

 private:
  base::HpkePublicKey key_;
  base::Bytes key_id_;
};

// The workers' private keys, which decrypt inputs and shares. The const functions are thread-safe.
class InputKeys {
 public:
  // REQUIRES: there is at least one key, and each has base::kHpkeKeyBytes bytes.
  explicit InputKeys(std::vector<base::SecretBytes> private_keys);
  // Reads a PEM file. Fails with failed_precondition if other users have access to the file, and
  // with data_loss if it does not contain X25519 private keys.
  static base::Result<InputKeys> read_file(const std::filesystem::path& file);
  // Works like read_file(), but creates a missing file with a new key and mode 0600.
  static base::Result<InputKeys> from_file(const std::filesystem::path& file, base::Random& random);
  void add(InputKeys more);

  // Returns the ids of all keys, in the form of InputSeal::key_id().
  [[nodiscard]] std::vector<std::string> key_ids() const;
  // Returns the public key of the first private key.
  [[nodiscard]] InputSeal seal() const;
  // Decrypts inputs. Fails with not_found if they were encrypted with another key, with data_loss
  // if they were changed or belong to another owner, and with failed_precondition if they have a
  // later format.
  [[nodiscard]] base::Result<base::SecretBytes> open(const InputOwner& owner,
                                                     base::ByteView sealed) const;
  // Decrypts a share. `zkey` is the digest of the file that the worker proves with. Fails as open()
  // does, and with deadline_exceeded if the share has expired.
  [[nodiscard]] base::Result<OpenedShare> open_share(const base::Sha256Digest& zkey,
                                                     base::ByteView sealed, base::Time now) const;

 private:
  struct Key {
    base::Bytes id;
    base::SecretBytes secret;
  };
  // Returns the key whose id is at the beginning of `sealed`.
  [[nodiscard]] base::Result<const base::SecretBytes*> key_for(base::ByteView sealed) const;

  std::vector<Key> keys_;
};

}  // namespace zkp::cluster
