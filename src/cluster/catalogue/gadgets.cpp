#include "cluster/catalogue/gadgets.h"

#include <algorithm>
#include <array>
#include <bit>

#include "cluster/catalogue/poseidon.h"

namespace zkp::cluster::catalogue::inline ZKP_CURVE {

void require_boolean(Builder& builder, const Linear& bit, std::string_view violation) {
  builder.constrain(bit, bit, bit);
  if (!builder.has_values()) return;
  const math::Fr value = builder.value_of(bit);
  if (!value.is_zero() && !value.is_one()) builder.report_violation(violation);
}

void require_below_power_of_two(Builder& builder, const Linear& value, std::size_t bit_count,
                                std::string_view violation) {
  ZKP_ASSERT(bit_count > 0 && bit_count < math::Fr::kBits);
  const base::Secret<math::Uint256> integer(builder.value_of(value).to_standard());
  std::vector<circom::Term> sum;
  math::Fr weight = math::Fr::one();
  for (std::size_t i = 0; i < bit_count; ++i) {
    const Wire bit = builder.add_wire(
        WireKind::inner, math::bit_of(integer.reveal(), i) ? math::Fr::one() : math::Fr::zero());
    builder.constrain(bit, bit, bit);
    sum.push_back({bit.index, weight});
    weight = weight.doubled();
  }
  builder.require_equal(Linear::from_terms(std::move(sum)), value, violation);
}

std::size_t tree_depth(std::size_t leaf_count) {
  return std::max<std::size_t>(1, static_cast<std::size_t>(std::bit_width(leaf_count - 1)));
}

base::SecretVector<math::Fr> merkle_path(std::span<const math::Fr> leaves, std::size_t index) {
  ZKP_ASSERT(index < leaves.size());
  const std::size_t depth = tree_depth(leaves.size());
  base::SecretVector<math::Fr> memory(std::size_t{1} << depth);
  const std::span<math::Fr> nodes = memory.reveal_mutable();
  std::ranges::copy(leaves, nodes.begin());
  base::SecretVector<math::Fr> siblings(depth);
  for (std::size_t level = 0; level < depth; ++level) {
    siblings.reveal_mutable()[level] = nodes[(index >> level) ^ 1];
    for (std::size_t i = 0; i < nodes.size() >> (level + 1); ++i) {
      nodes[i] = poseidon_hash(nodes.subspan(2 * i, 2));
    }
  }
  return siblings;
}

Linear merkle_root(Builder& builder, std::vector<Linear> leaves, WireKind kind) {
  leaves.resize(std::size_t{1} << tree_depth(leaves.size()));
  while (leaves.size() > 1) {
    const WireKind node_kind = leaves.size() == 2 ? kind : WireKind::inner;
    for (std::size_t i = 0; i < leaves.size() / 2; ++i) {
      leaves[i] = poseidon(builder, std::span(leaves).subspan(2 * i, 2), node_kind);
    }
    leaves.resize(leaves.size() / 2);
  }
  return leaves[0];
}

Linear merkle_path_root(Builder& builder, const Linear& leaf, std::span<const Linear> siblings,
                        std::span<const Linear> bits, WireKind kind) {
  ZKP_ASSERT(!bits.empty() && bits.size() == siblings.size());
  Linear node = leaf;
  for (std::size_t level = 0; level < bits.size(); ++level) {
    require_boolean(builder, bits[level], "a bit of the leaf's index is neither 0 nor 1");
    // The hash's inputs are (node, sibling), or (sibling, node) if the bit is 1.
    const Linear moved = builder.multiply(bits[level], siblings[level] - node);
    const std::array pair{node + moved, siblings[level] - moved};
    node = poseidon(builder, pair, level + 1 == bits.size() ? kind : WireKind::inner);
  }
  return node;
}

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
