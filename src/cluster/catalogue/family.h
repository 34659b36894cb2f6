#pragma once

#include <initializer_list>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "cluster/catalogue/builder.h"
#include "cluster/catalogue/input_reader.h"

// The interface between the catalogue and the circuit families, each in its own file x_family.cpp.
namespace zkp::cluster::catalogue::inline ZKP_CURVE {

using Sizes = std::span<const std::uint32_t>;  // A shape's numbers: {3, 2} for merkle_tree/3,2.

// A parsed request: the shape that it needs, and the values of the circuit's inputs.
struct ShapedInputs {
  std::vector<std::uint32_t> sizes;
  // The values, in the order in which the circuit creates input wires.
  base::SecretVector<math::Fr> values;
  std::optional<math::Fr> output;  // The output that the request expects, if it gives one.
};

// Creates the input wires of a circuit, one after the other.
class CircuitInputs {
 public:
  // `values` is only used in a witness run, and then has one value for each input wire. Without
  // values, all inputs are zero.
  CircuitInputs(Builder& builder, std::span<const math::Fr> values)
      : builder_(builder), values_(values) {}

  Wire next(WireKind kind);
  std::vector<Linear> next(WireKind kind, std::size_t count);

 private:
  Builder& builder_;
  std::span<const math::Fr> values_;
  std::size_t taken_ = 0;
};

// A family of circuits. A circuit has at most one output, which is its first public signal.
struct Family {
  CatalogueEntry entry;
  std::string_view shapes;  // A description of the valid sizes, for error messages.
  bool (*has_shape)(Sizes sizes);
  // Parses a request. The result satisfies has_shape(), or the reader has an error.
  ShapedInputs (*read)(InputReader& reader);
  // Runs the circuit's code on the builder. REQUIRES: has_shape(sizes) is true.
  void (*circuit)(Builder& builder, Sizes sizes, CircuitInputs& inputs);
};

extern const Family kTestFamily;
extern const Family kMerkleTreeFamily;
extern const Family kMerkleProofFamily;
extern const Family kRangeProofFamily;
extern const Family kAdditionFamily;
extern const Family kPoseidonPreimageFamily;

base::SecretVector<math::Fr> concatenate(std::initializer_list<std::span<const math::Fr>> parts);

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
