#pragma once

#include "prover/circuit/constraint_system.h"
#include "prover/systems/groth16/ceremony/delta.h"
#include "prover/systems/groth16/setup.h"

namespace zkp::prover::ceremony {

// The first key of a ceremony has no contributions, so anyone can forge proofs with it.
enum class FirstKey { refuse, accept };

// Checks that a key is the result of a ceremony for this circuit and these powers of tau:
//   - Each contribution continues from the previous one and has a valid proof of
//     knowledge. Beacons are recomputed.
//   - delta is that of the last contribution.
//   - C and H are those of a new key for the circuit, divided by delta. This uses random linear
//     combinations, which miss a wrong point with probability 2^-128.
//   - All other points and coefficients equal those of the new key.
// Does not check the powers themselves, or whether the key is safe: see verify_powers() and
// engine::find_flaws(). The circuit hash may be that of any version of snarkjs.
// Returns the contributions. Errors: invalid_argument for a damaged file, failed_precondition for a
// key that must not be used, cancelled. Uses the threads of the calling tbb arena.
base::Result<KeyContributions> verify_key(const circuit::ConstraintSystem& system,
                                          base::ByteView ptau, base::ByteView zkey,
                                          const Job& options,
                                          FirstKey first_key = FirstKey::refuse);

// The same against the first key of the ceremony, which is taken for the circuit's. Of the powers,
// this needs only those for H, so they need not be prepared.
base::Result<KeyContributions> verify_key(const groth16::ZkeyLayout& initial, base::ByteView ptau,
                                          base::ByteView zkey, const Job& options,
                                          FirstKey first_key = FirstKey::refuse);

// The checks that need neither the circuit nor the powers: the chain of contributions, and delta.
base::Result<KeyContributions> verify_contributions(base::ByteView zkey, std::stop_token stop,
                                                    const Progress& progress = {});
// The same for a list whose contributions before the index `first` need no check.
base::Status verify_chain(const KeyContributions& contributions, std::size_t first,
                          const Delta& delta, const std::stop_token& stop,
                          const Progress& progress = {});

// The bytes of the first key of a ceremony. Errors: see groth16::write_first_key().
base::Result<base::Bytes> initial_key(const circuit::ConstraintSystem& system, base::ByteView ptau,
                                      const Job& options);

}  // namespace zkp::prover::ceremony
