#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "prover/circuit/catalogue/builder.h"

// Binary Merkle trees with Poseidon(left, right) as node. Leaves are padded with zeros to a power
// of two, at least 2.
namespace zkp::prover::circuit {

// The number of levels above the leaves, at least 1. REQUIRES: 1 <= leaf_count <= 2^31.
std::size_t tree_depth(std::size_t leaf_count);

// The siblings on the path from a leaf to the root, one for each level.
// REQUIRES: index < leaves.size().
base::SecretVector<Fr> merkle_path(std::span<const Fr> leaves, std::size_t index);

// Computes the root, as a wire of kind `kind`. REQUIRES: at least one leaf;
// not all leaves are constant.
Linear merkle_root(Builder& builder, std::vector<Linear> leaves, WireKind kind);

// Computes the root from a leaf and its path, as a wire of kind `kind`. Bit i is 1 if the path's
// node at level i is a right child; level 0 is the leaf. Requires that each bit is 0 or 1.
// REQUIRES: as many bits as siblings, at least one; none is constant.
Linear merkle_path_root(Builder& builder, const Linear& leaf, std::span<const Linear> siblings,
                        std::span<const Linear> bits, WireKind kind);

}  // namespace zkp::prover::circuit
