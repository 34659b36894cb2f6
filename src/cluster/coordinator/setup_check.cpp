#include "cluster/coordinator/setup_check.h"

#include <fmt/format.h>

#include "base/crypto/sha256.h"

namespace zkp::cluster::coordinator {
namespace {

using base::Error;
using base::ErrorCode;
using base::Result;

Error invalid_setup(const std::string& message) {
  return {ErrorCode::failed_precondition, message};
}

// Reads a file only if it has the expected size, because a worker could publish a huge one.
Result<base::Bytes> read_file(const std::string& digest, std::uint64_t size,
                              store::ArtifactStore& artifacts) {
  ZKP_TRY(const std::uint64_t actual, artifacts.size_bytes(digest));
  if (actual != size) {
    return invalid_setup(fmt::format("the key has {} bytes, want {}", actual, size));
  }
  return read_artifact(artifacts, digest);
}

}  // namespace

Result<store::Circuit> check_setup(const statement::CircuitId& circuit, const SetupDigests& files,
                                   const proofs::Checker& checker,
                                   store::ArtifactStore& artifacts) {
  const statement::Shape* shape = circuit.shape();
  if (shape == nullptr) return invalid_setup("workers make no keys for registered circuits");
  ZKP_TRY(const auto expected, checker.files_of(*shape));
  if (files.r1cs_digest != base::digest_name(base::sha256(expected.constraints))) {
    return invalid_setup("the constraint system is not this circuit's");
  }
  ZKP_CHECK(artifacts.size_bytes(files.r1cs_digest));
  ZKP_TRY(const base::Bytes key, read_file(files.zkey_digest, expected.key_bytes, artifacts));
  ZKP_TRY(auto checked,
          checker.check_key({.constraints = expected.constraints, .key = key, .program = {}}, {}));
  if (!checked.forgery_reason.empty()) return invalid_setup(checked.forgery_reason);
  ZKP_CHECK(checker.check_family_key(*shape, key, base::as_bytes(files.secrets)));
  return store::Circuit{
      .id = circuit,
      .ready = true,
      .circuit_digest = files.r1cs_digest,
      .key_digest = files.zkey_digest,
      .verification_key_json = std::move(checked.verification_key_json),
      .setup_kind = statement::SetupKind::development,  // The file may claim otherwise.
      .constraint_count = checked.constraint_count,
      .memory_bytes = checked.proof_memory_bytes};
}

}  // namespace zkp::cluster::coordinator
