#pragma once

#include <cstddef>
#include <span>
#include <string_view>
#include <vector>

#include "cluster/catalogue/builder.h"

namespace zkp::cluster::catalogue::inline ZKP_CURVE {

// Gadgets (reusable parts of circuits) for bits and small integers.

// Constrains `bit` to be 0 or 1, with one constraint. `violation` is the message if it is not.
void require_boolean(Builder& builder, const Linear& bit, std::string_view violation);

// Constrains `value` to be less than 2^bit_count, with bit_count + 1 constraints.
// REQUIRES: 0 < bit_count < Fr::kBits, so that the bits are unique, and `value` is not constant.
void require_below_power_of_two(Builder& builder, const Linear& value, std::size_t bit_count,
                                std::string_view violation);

// Binary Merkle trees whose nodes are Poseidon(left, right). The leaves are padded with zeros to a
// power of two that is at least 2.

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
