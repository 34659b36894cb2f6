#include <array>

#include <fmt/format.h>

#include "cluster/catalogue/family.h"
#include "cluster/catalogue/gadgets.h"

// The built-in circuits `merkle_proof`, which prove that a secret leaf is in a Merkle tree.
namespace zkp::cluster::catalogue::inline ZKP_CURVE {
namespace {

constexpr std::size_t kMaxDepth = 64;  // The index of a leaf has 64 bits.

constexpr std::array kSignals = {std::string_view("root")};
constexpr std::array kFields = {
    InputField{"root", false, false, true, "field element; the tree's root"},
    InputField{"leaf", true, false, true, "field element; requires siblings. Alternative: leaves"},
    InputField{"leaf_index", true, false, false,
               "the leaf's index, from 0. Bit i is 1 if the path's node at level i is a right "
               "child; level 0 "
               "is the leaf"},
    InputField{"siblings", true, true, true,
               "1 to 64 field elements: the siblings on the path, starting next to the leaf"},
    InputField{"leaves", true, true, true,
               "instead of leaf and siblings: all 1 to 1024 leaves of the tree, padded with 0 to a "
               "power of two (at least 2)"},
};

bool has_shape(Sizes sizes) { return sizes.size() == 1 && sizes[0] >= 1 && sizes[0] <= kMaxDepth; }

base::SecretVector<math::Fr> values_of(const math::Fr& leaf, std::uint64_t index,
                                       std::span<const math::Fr> siblings) {
  base::SecretVector<math::Fr> bits(siblings.size());
  for (std::size_t i = 0; i < bits.size(); ++i) {
    bits.reveal_mutable()[i] = math::Fr::from_u64((index >> i) & 1);
  }
  return concatenate({std::span(&leaf, 1), bits.reveal(), siblings});
}

void read_path(InputReader& reader, ShapedInputs& request) {
  const math::Fr leaf = reader.element("leaf");
  const std::uint64_t index = reader.integer("leaf_index");
  const base::SecretVector<math::Fr> siblings = reader.elements("siblings", kMaxDepth);
  const std::size_t depth = siblings.size();
  if (depth == 0) {
    reader.add_error("siblings", "want 1 to 64 siblings");
  } else if (depth < kMaxDepth && index >> depth != 0) {
    reader.add_error(
        "leaf_index",
        fmt::format("want a number below 2^{0}, because there are {0} siblings", depth));
  } else {
    request.values = values_of(leaf, index, siblings.reveal());
  }
  request.sizes = {static_cast<std::uint32_t>(depth)};
}

void read_leaves(InputReader& reader, ShapedInputs& request) {
  const std::uint64_t index = reader.integer("leaf_index");
  const base::SecretVector<math::Fr> leaves = reader.elements("leaves", kMaxLeaves);
  if (reader.has("leaf") || reader.has("siblings")) {
    reader.add_error("leaves", "want either leaves, or leaf and siblings, got both");
  }
  if (leaves.empty()) {
    reader.add_error("leaves", "want 1 to 1024 leaves");
    return;
  }
  request.sizes = {static_cast<std::uint32_t>(tree_depth(leaves.size()))};
  if (index >= leaves.size()) {
    reader.add_error("leaf_index",
                     fmt::format("want a number below {}, the number of leaves", leaves.size()));
  } else if (reader.purpose() == InputReader::Purpose::values) {
    const base::SecretVector<math::Fr> siblings = merkle_path(leaves.reveal(), index);
    request.values = values_of(leaves.reveal()[index], index, siblings.reveal());
  }
}

ShapedInputs read(InputReader& reader) {
  ShapedInputs request;
  request.output = reader.optional_element("root");
  if (reader.has("leaves")) {
    read_leaves(reader, request);
  } else {
    read_path(reader, request);
  }
  return request;
}

void circuit(Builder& builder, Sizes sizes, CircuitInputs& inputs) {
  const std::size_t depth = sizes[0];
  const Wire leaf = inputs.next(WireKind::private_input);
  const std::vector<Linear> bits = inputs.next(WireKind::private_input, depth);
  const std::vector<Linear> siblings = inputs.next(WireKind::private_input, depth);
  merkle_path_root(builder, leaf, siblings, bits, WireKind::output);
}

}  // namespace

const Family kMerkleProofFamily = {
    .entry = {.name = "merkle_proof",
              .statement = "knows a leaf and a path from it to the root of a binary Poseidon tree",
              .public_signals = kSignals,
              .fields = kFields,
              .example_shape = "merkle_proof/20"},
    .shapes = "merkle_proof/DEPTH with 1 to 64 levels",
    .has_shape = has_shape,
    .read = read,
    .circuit = circuit,
};

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
