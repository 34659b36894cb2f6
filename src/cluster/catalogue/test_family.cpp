#include <array>

#include "cluster/catalogue/family.h"

// The built-in circuits `test`, which square their public inputs.
namespace zkp::cluster::catalogue::inline ZKP_CURVE {
namespace {

constexpr std::array kSignals = {std::string_view("x[]")};
constexpr std::array kFields = {
    InputField{"x", false, true, false, "1 to 1024 field elements, whose squares are computed"},
};

bool has_shape(Sizes sizes) { return sizes.size() == 1 && sizes[0] >= 1 && sizes[0] <= kMaxLeaves; }

ShapedInputs read(InputReader& reader) {
  ShapedInputs request;
  request.values = reader.elements("x", kMaxLeaves);
  request.sizes = {static_cast<std::uint32_t>(request.values.size())};
  if (request.values.empty()) reader.add_error("x", "want at least one value");
  return request;
}

void circuit(Builder& builder, Sizes sizes, CircuitInputs& inputs) {
  for (const Linear& x : inputs.next(WireKind::public_input, sizes[0])) builder.multiply(x, x);
}

}  // namespace

const Family kTestFamily = {
    .entry = {.name = "test",
              .statement = "knows y with y = x * x for each public x",
              .public_signals = kSignals,
              .fields = kFields,
              .example_shape = "test/1"},
    .shapes = "test/N with 1 to 1024 values",
    .has_shape = has_shape,
    .read = read,
    .circuit = circuit,
};

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
