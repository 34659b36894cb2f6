#pragma once

#include <optional>

#include "base/crypto/sha256.h"
#include "cluster/gateway/tasks/proof_request.h"
#include "cluster/gateway/uploads/uploads.h"

namespace zkp::cluster::gateway {

// Turns a witness or a secret share that arrives in one request into an upload, part by part, so
// that the gateway holds little of it in memory. Calls block. This class is not thread-safe.
class WitnessStream {
 public:
  // REQUIRES: the arguments outlive this object.
  WitnessStream(Uploads& uploads, const KnownCircuits& circuits)
      : uploads_(uploads), circuits_(circuits) {}

  [[nodiscard]] bool has_begun() const { return has_begun_; }
  // `task` is the JSON for parse_witness_task().
  base::Status begin(std::string_view task, statement::InputKind kind);
  // Begins to calculate only the digest, and stores nothing. That is enough for a retried request.
  void begin_digest() { has_begun_ = true; }

  // REQUIRES: has_begun() is true for all of the following calls.

  // Stores the full parts at the beginning of `bytes`, and removes them. Leaves at least one byte.
  base::Status drain(base::GrowingSecret<std::uint8_t>& bytes);
  // Stores the remaining bytes.
  base::Status finish(base::GrowingSecret<std::uint8_t>& bytes);
  // REQUIRES: begin() and finish() have succeeded.
  [[nodiscard]] base::Result<ProofRequest> request() const;
  // Returns the digest of the entire file. REQUIRES: finish() has succeeded.
  [[nodiscard]] const base::Sha256Digest& digest() const { return digest_; }
  // Deletes the upload, unless a task uses it.
  void discard();

 private:
  base::Status store(base::ByteView part, bool is_last);

  Uploads& uploads_;
  const KnownCircuits& circuits_;
  bool has_begun_ = false;
  WitnessTask task_;
  std::optional<Uploads::Upload> upload_;
  base::SecretBytes first_part_;
  base::Sha256Stream hashed_;
  base::Sha256Digest digest_{};
};

}  // namespace zkp::cluster::gateway
