#include "cluster/catalogue/family.h"

#include <algorithm>

namespace zkp::cluster::catalogue::inline ZKP_CURVE {

Wire CircuitInputs::next(WireKind kind) {
  if (!builder_.has_values() || values_.empty()) return builder_.add_wire(kind, math::Fr::zero());
  ZKP_ASSERT(taken_ < values_.size());
  return builder_.add_wire(kind, values_[taken_++]);
}

std::vector<Linear> CircuitInputs::next(WireKind kind, std::size_t count) {
  std::vector<Linear> wires;
  wires.reserve(count);
  for (std::size_t i = 0; i < count; ++i) wires.push_back(next(kind));
  return wires;
}

base::SecretVector<math::Fr> concatenate(std::initializer_list<std::span<const math::Fr>> parts) {
  std::size_t size = 0;
  for (const std::span<const math::Fr> part : parts) size += part.size();
  base::SecretVector<math::Fr> result(size);
  auto end = result.reveal_mutable().begin();
  for (const std::span<const math::Fr> part : parts) end = std::ranges::copy(part, end).out;
  return result;
}

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
