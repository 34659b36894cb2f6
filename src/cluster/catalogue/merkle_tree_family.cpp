#include <array>

#include "cluster/catalogue/family.h"
#include "cluster/catalogue/gadgets.h"

// The built-in circuits `merkle_tree`, which compute a root from public and hidden leaves.
namespace zkp::cluster::catalogue::inline ZKP_CURVE {
namespace {

constexpr std::array kSignals = {std::string_view("root"), std::string_view("public_leaves[]")};
constexpr std::array kFields = {
    InputField{"public_leaves", false, true, true, "field elements: the tree's first leaves"},
    InputField{"hidden_leaves", true, true, true,
               "field elements: the remaining leaves; 1 to 1024 leaves in total"},
};

bool has_shape(Sizes sizes) {
  if (sizes.size() != 2) return false;
  const std::uint64_t leaves = std::uint64_t{sizes[0]} + sizes[1];
  return leaves >= 1 && leaves <= kMaxLeaves;
}

ShapedInputs read(InputReader& reader) {
  const base::SecretVector<math::Fr> shown = reader.elements("public_leaves", kMaxLeaves);
  const base::SecretVector<math::Fr> hidden = reader.elements("hidden_leaves", kMaxLeaves);
  ShapedInputs request{.sizes = {static_cast<std::uint32_t>(shown.size()),
                                 static_cast<std::uint32_t>(hidden.size())},
                       .values = concatenate({shown.reveal(), hidden.reveal()}),
                       .output = {}};
  if (!has_shape(request.sizes)) {
    reader.add_error(hidden.empty() ? "public_leaves" : "hidden_leaves",
                     "want 1 to 1024 leaves in total");
  }
  return request;
}

void circuit(Builder& builder, Sizes sizes, CircuitInputs& inputs) {
  std::vector<Linear> leaves = inputs.next(WireKind::public_input, sizes[0]);
  for (Linear& leaf : inputs.next(WireKind::private_input, sizes[1])) {
    leaves.push_back(std::move(leaf));
  }
  merkle_root(builder, std::move(leaves), WireKind::output);
}

}  // namespace

const Family kMerkleTreeFamily = {
    .entry = {.name = "merkle_tree",
              .statement = "knows hidden leaves such that the binary Poseidon tree over the public "
                           "leaves, then the hidden ones, padded with 0 to a power of two (at "
                           "least 2), has this root",
              .public_signals = kSignals,
              .fields = kFields,
              .example_shape = "merkle_tree/3,2"},
    .shapes = "merkle_tree/P,H with P public and H hidden leaves, 1 to 1024 in total",
    .has_shape = has_shape,
    .read = read,
    .circuit = circuit,
};

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
