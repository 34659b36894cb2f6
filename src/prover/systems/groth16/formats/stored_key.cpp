#include "prover/systems/groth16/formats/stored_key.h"

#include <fmt/format.h>

#include "prover/math/pairing/pairing.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

base::Result<ProvingKeyHeader> StoredKey::read_finite_header() const {
  ZKP_TRY(ProvingKeyHeader header, read_header());
  const VerifyingKey& key = header.verifying;
  for (const auto& [name, is_infinity] :
       {std::pair("alpha1", key.alpha1.is_infinity()),
        std::pair("beta1", header.beta1.is_infinity()), std::pair("beta2", key.beta2.is_infinity()),
        std::pair("gamma2", key.gamma2.is_infinity()),
        std::pair("delta1", header.delta1.is_infinity()),
        std::pair("delta2", key.delta2.is_infinity())}) {
    if (is_infinity) return file.error(fmt::format("{} is the point at infinity", name));
  }
  return header;
}

base::Status StoredKey::check_multiples(const ProvingKeyHeader& header) const {
  const VerifyingKey& key = header.verifying;
  if (is_from_arkworks) {
    if (math::same_ratio({header.beta1, header.delta1}, {key.beta2, key.delta2})) return {};
    return file.error("beta and delta have different ratios in G1 and G2");
  }
  const auto check = [&](std::string_view name, const G1Affine& g1,
                         const G2Affine& g2) -> base::Status {
    if (math::same_ratio({math::g1_generator(), g1}, {math::g2_generator(), g2})) return {};
    return file.error(fmt::format("{0}1 and {0}2 are different multiples of the generators", name));
  };
  ZKP_CHECK(check("beta", header.beta1, key.beta2));
  return check("delta", header.delta1, key.delta2);
}

base::Result<ProvingKeyHeader> StoredKey::read_checked_header() const {
  ZKP_TRY(ProvingKeyHeader header, read_finite_header());
  ZKP_CHECK(check_multiples(header));
  return header;
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
