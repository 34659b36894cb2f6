#include "cluster/proofs/proving/steps_file.h"

#include <algorithm>

#include "base/crypto/sha256.h"
#include "prover/circom/witness/unrolled/stored_steps.h"

namespace zkp::cluster::proofs::inline ZKP_CURVE {

base::Bytes write_steps_file(const prover::circom::witness::Steps& steps) {
  base::ArrayWriter arrays;
  prover::circom::witness::write_steps(steps, arrays);
  base::Bytes content = std::move(arrays).to_bytes();
  const base::Sha256Digest checksum = base::sha256(content);
  content.insert(content.end(), checksum.begin(), checksum.end());
  return content;
}

base::Result<std::shared_ptr<const prover::circom::witness::Steps>> read_steps_file(
    base::ByteView file) {
  const base::Error damaged{base::ErrorCode::data_loss, "it is damaged, or of another version"};
  if (file.size() < sizeof(base::Sha256Digest)) return damaged;
  const base::ByteView content = file.first(file.size() - sizeof(base::Sha256Digest));
  if (!std::ranges::equal(base::sha256(content), file.subspan(content.size()))) return damaged;
  base::ArrayReader arrays(content);
  auto steps = prover::circom::witness::read_steps(arrays);
  if (!steps || !arrays.is_complete()) return damaged;
  return steps;
}

}  // namespace zkp::cluster::proofs::inline ZKP_CURVE
