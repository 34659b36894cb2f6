#pragma once

#include "prover/circom/constraints/constraint_system.h"
#include "prover/tools/trusted_setup/groth16/delta.h"

// Verifies phase 2 of a ceremony.
namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

// Says whether a key without contributions passes. Anyone can forge proofs with such a key.
enum class FirstKey { refuse, accept };

// Checks that a key is the result of a ceremony for this circuit and these powers of tau:
//   - Each contribution continues from the previous one and has a valid proof of knowledge.
//     Beacons are recomputed.
//   - delta matches the last contribution.
//   - C matches a new key for the circuit, and all of H the powers, divided by delta. This uses
//     random linear combinations, which miss a wrong point with a probability below 2^-126.
//   - All other points and coefficients match the new key.
//   - The points of section 2 that H depends on are powers of one tau.
// It does not check the rest of the .ptau (verify_powers()), or whether the key is safe
// (engine::find_flaws()). The circuit hash may come from any version of snarkjs. Returns the
// contributions. tools/key_setup.h describes threads and errors.
base::Result<KeyContributions> verify_key(const circom::ConstraintSystem& system,
                                          base::ByteView ptau, base::ByteView zkey, const Job& job,
                                          FirstKey first_key = FirstKey::refuse);

// Checks that a key has no contribution, and has the alpha and beta of these powers of tau.
base::Status check_first_key(const systems::groth16::ZkeyLayout& initial, base::ByteView ptau);

// Verifies a key against the first key of the ceremony, which is trusted to belong to the circuit.
// This needs only the powers for H, so the file need not be ready for phase 2.
base::Result<KeyContributions> verify_key(const systems::groth16::ZkeyLayout& initial,
                                          base::ByteView ptau, base::ByteView zkey, const Job& job,
                                          FirstKey first_key = FirstKey::refuse);

// Checks what needs neither the circuit nor the powers: the chain of contributions, and delta.
base::Result<KeyContributions> verify_contributions(base::ByteView zkey, std::stop_token stop,
                                                    const Progress& progress = {});
// Does the same for a parsed list, but checks only the contributions from the index `first` on.
base::Status verify_chain(const KeyContributions& contributions, std::size_t first,
                          const Delta& delta, const std::stop_token& stop,
                          const Progress& progress = {});

// Returns the bytes of the first key of a ceremony. Fails like trusted_setup::write_first_key().
base::Result<base::Bytes> initial_key(const circom::ConstraintSystem& system, base::ByteView ptau,
                                      const Job& job);

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
