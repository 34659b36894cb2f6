#pragma once

#include "prover/systems/groth16/prepared_proof.h"

// These functions run the steps of prove.h in one call, on the threads of the calling oneTBB arena.
namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

struct Variant {
  const PreparedKey* prepared = nullptr;
  const Blinding* fixed_blinding = nullptr;
};

// Makes a proof without verifying it, for tests.
base::Result<Proof> prove_at_once(const ProvingKeyView& key, const circom::Witness& witness,
                                  const Job& job, const Variant& variant = {});

// Runs only the first step, for a share of a witness in private proving (docs/PRIVATE_PROVING.md),
// which is any vector of values less than r. The result is not a proof, and it is secret: it
// depends on nothing but the key and the share.
base::Result<base::Secret<Proof>> prove_share(const ProvingKeyView& key,
                                              const circom::Witness& share, const Job& job,
                                              const PreparedKey* prepared = nullptr);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
