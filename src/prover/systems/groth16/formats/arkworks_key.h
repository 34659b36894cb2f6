#pragma once

#include "prover/systems/groth16/formats/stored_key.h"

// The proving keys of ark-groth16, compressed or not. A list begins with its length, and all counts
// are little-endian u64. Three layouts are in use:
//   the key alone  alpha1, beta2, gamma2, delta2, IC, beta1, delta1, A, B1, B2, H, C
//   .arkzkey       the key, six counts, the matrices A, B and C (ark-zkey, zerokit, semaphore-rs)
//   .arks.zkey     the matrices, six counts, the key (TACEO)
// A matrix is a list of rows, and a row a list of pairs: coefficient (32 bytes), wire. For a domain
// of n rows, H has n points with circom's reduction, and n - 1 with arkworks' own.
namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// Over BLS12-381, arkworks takes its roots of unity from another generator of Fr than snarkjs, so
// its domain has another order. Its row i is our row i * to_ours, and our row i its row
// i * to_theirs, modulo the domain's size. The same holds for the domain of twice the size.
struct ArkworksSteps {
  std::size_t to_ours, to_theirs;
};
ArkworksSteps arkworks_steps(std::uint32_t domain_log2);

// These return whether the file begins like such a key, of any curve or of this one.
bool is_arkworks_key(base::ByteView file);
bool is_arkworks_key_of_this_curve(base::ByteView file);

// Reads the verification key from a key that ends after the length of its list A.
base::Result<VerifyingKey> read_head_of_arkworks_key(base::ByteView head);

// A key alone needs the constraint system, which then outlives the result too. Other keys ignore it.
// REQUIRES: is_arkworks_key(file) is true, and `file` outlives the result.
base::Result<std::unique_ptr<const StoredKey>> open_arkworks_key(
    base::ByteView file, const circom::ConstraintSystem* system = nullptr);

// Reads the verification key at the start of `bytes`, and advances `bytes` past it.
// REQUIRES: `bytes` has the points that its count claims.
base::Result<VerifyingKey> take_arkworks_verifying_key(const circom::Container& file,
                                                       base::ByteView& bytes,
                                                       PointEncoding encoding);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
