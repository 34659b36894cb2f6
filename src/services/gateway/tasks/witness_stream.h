#pragma once

#include <optional>

#include "base/crypto/sha256.h"
#include "services/gateway/tasks/proof_request.h"
#include "services/gateway/uploads/uploads.h"

namespace zkp::services::gateway {

// Makes an upload of a witness or share that arrives in one request, so that the gateway holds little of it.
// One thread at a time. Calls block.
class WitnessStream {
 public:
  // REQUIRES: both outlive this object.
  WitnessStream(Uploads& uploads, const KnownCircuits& circuits)
      : uploads_(uploads), circuits_(circuits) {}

  [[nodiscard]] bool has_begun() const { return has_begun_; }
  // `task`: see parse_witness_task().
  base::Status begin(std::string_view task, statement::InputKind kind);
  // Stores nothing, and only calculates the digest. That is enough for a request that is sent again.
  void begin_digest() { has_begun_ = true; }

  // REQUIRES, for all of these: has_begun().

  // Stores the full parts at the beginning of `bytes`, and removes them. Leaves at least one byte.
  base::Status drain(base::GrowingSecret<std::uint8_t>& bytes);
  // Stores the rest.
  base::Status finish(base::GrowingSecret<std::uint8_t>& bytes);
  // REQUIRES: begin() and finish() have succeeded.
  [[nodiscard]] base::Result<ProofRequest> request() const;
  // Of the whole file, after finish().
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

}  // namespace zkp::services::gateway
