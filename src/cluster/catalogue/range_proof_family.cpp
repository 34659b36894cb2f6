#include <array>

#include "cluster/catalogue/family.h"
#include "cluster/catalogue/gadgets.h"
#include "cluster/catalogue/poseidon.h"

// The built-in circuit `range_proof`, which proves that a committed value is within public bounds.
namespace zkp::cluster::catalogue::inline ZKP_CURVE {
namespace {

constexpr std::size_t kBits = 64;

constexpr std::array kSignals = {std::string_view("commitment"), std::string_view("min"),
                                 std::string_view("max")};
constexpr std::array kFields = {
    InputField{"commitment", false, false, true, "field element: Poseidon(value, salt)"},
    InputField{"min", false, false, false, "number below 2^64"},
    InputField{"max", false, false, false, "number below 2^64"},
    InputField{"value", true, false, false, "number below 2^64, from min to max"},
    InputField{"salt", true, false, false,
               "random field element; without it, the value could be guessed from the commitment"},
};

ShapedInputs read(InputReader& reader) {
  ShapedInputs request;
  request.output = reader.optional_element("commitment");
  const math::Fr min = math::Fr::from_u64(reader.integer("min"));
  const math::Fr max = math::Fr::from_u64(reader.integer("max"));
  const math::Fr value = math::Fr::from_u64(reader.integer("value"));
  const math::Fr salt = reader.element("salt");
  request.values = concatenate({std::array{min, max, value, salt}});
  return request;
}

// The circuit shows that min, max, value - min and max - value are below 2^64. The sums
// min + (value - min) = value and value + (max - value) = max are then below r. So they also hold
// for integers, and min <= value <= max.
void circuit(Builder& builder, Sizes, CircuitInputs& inputs) {
  const Wire min = inputs.next(WireKind::public_input);
  const Wire max = inputs.next(WireKind::public_input);
  const Wire value = inputs.next(WireKind::private_input);
  const Wire salt = inputs.next(WireKind::private_input);
  require_below_power_of_two(builder, min, kBits, "min is not below 2^64");
  require_below_power_of_two(builder, max, kBits, "max is not below 2^64");
  require_below_power_of_two(builder, Linear(value) - min, kBits, "the value is below min");
  require_below_power_of_two(builder, Linear(max) - value, kBits, "the value is above max");
  poseidon(builder, std::array<Linear, 2>{value, salt}, WireKind::output);
}

}  // namespace

const Family kRangeProofFamily = {
    .entry = {.name = "range_proof",
              .statement = "knows value and salt with commitment = Poseidon(value, salt) and min "
                           "<= value <= max, all three below 2^64",
              .public_signals = kSignals,
              .fields = kFields,
              .example_shape = "range_proof"},
    .shapes = "range_proof, without sizes",
    .has_shape = [](Sizes sizes) { return sizes.empty(); },
    .read = read,
    .circuit = circuit,
};

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
