#include "cluster/catalogue/bits.h"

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

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
