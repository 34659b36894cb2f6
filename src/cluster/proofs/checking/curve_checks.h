#pragma once

#include "prover/engine/curve.h"
#include "prover/tools/key_setup.h"

namespace zkp::cluster::proofs {

// What CircomChecker needs of a curve besides Curve. Use implementation_for() to get it.
class CurveChecks {
 public:
  virtual ~CurveChecks() = default;

  [[nodiscard]] virtual const prover::engine::Curve& curve() const = 0;
  // REQUIRES: `system` is one of curve().proof_systems().
  [[nodiscard]] virtual const prover::tools::KeySetup& key_setup(
      const prover::systems::ProofSystem& system) const = 0;
  // Works like circom::read_first_values().
  virtual base::Result<prover::circom::FirstValues> read_first_values(base::ByteView beginning,
                                                                      std::uint64_t file_bytes,
                                                                      std::size_t count) const = 0;
};

}  // namespace zkp::cluster::proofs
