#include "cluster/proofs/checking/inputs_digest.h"

#include <map>

#include <fmt/format.h>

#include "base/crypto/sha256.h"

namespace zkp::cluster::proofs {

InputsDigest digest_of_inputs(const prover::circom::Inputs& inputs) {
  std::map<std::string_view, std::span<const prover::math::Uint256>> by_name;
  for (const prover::circom::Input& input : inputs) {
    if (!input.values.empty()) by_name.emplace(input.name, input.values.reveal());
  }
  base::Sha256Stream hash;
  for (const auto& [name, values] : by_name) {
    hash.update(base::as_bytes(fmt::format("{} {} {}", name.size(), values.size(), name)));
    hash.update({reinterpret_cast<const std::uint8_t*>(values.data()), values.size_bytes()});
  }
  return hash.finish();
}

}  // namespace zkp::cluster::proofs
