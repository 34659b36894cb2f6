#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "cluster/catalogue/builder.h"

// Binary Merkle trees whose nodes are Poseidon(left, right). The leaves are padded with zeros to a
// power of two that is at least 2.
namespace zkp::cluster::catalogue::inline ZKP_CURVE {

// Returns the number of levels above the leaves, at least 1. REQUIRES: 1 <= leaf_count <= 2^31.
std::size_t tree_depth(std::size_t leaf_count);

// Returns the siblings on the path from a leaf to the root, one for each level.
// REQUIRES: `index` is less than the number of leaves.
base::SecretVector<math::Fr> merkle_path(std::span<const math::Fr> leaves, std::size_t index);

// Computes the root as a wire of this kind. REQUIRES: at least one leaf is not constant.
Linear merkle_root(Builder& builder, std::vector<Linear> leaves, WireKind kind);

// Computes the root from a leaf and its path, as a wire of this kind. Bit i is 1 if the path's node
// at level i is a right child, and level 0 is the leaf. Each bit is constrained to be 0 or 1.
// REQUIRES: there are as many bits as siblings, at least one, and none is constant.
Linear merkle_path_root(Builder& builder, const Linear& leaf, std::span<const Linear> siblings,
                        std::span<const Linear> bits, WireKind kind);

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
