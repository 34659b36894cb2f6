#include "cluster/catalogue/poseidon.h"

#include <algorithm>
#include <array>
#include <utility>

#include "cluster/catalogue/poseidon_rows.h"

namespace zkp::cluster::catalogue::inline ZKP_CURVE {
namespace {

using State = std::array<math::Fr, kMaxPoseidonInputs + 1>;

struct SboxPowers {
  math::Fr x, x2, x4, x5;
};

// Computes the hash. Calls `trace` with the powers of x at each S-box, in order of execution.
template <class Trace>
math::Fr permute(std::span<const math::Fr> inputs, Trace&& trace) {
  const PoseidonParameters& p = poseidon_parameters(inputs.size());
  base::Secret<std::array<State, 2>> memory;
  std::span<math::Fr> state = std::span(memory.reveal_mutable()[0]).first(p.width);
  std::span<math::Fr> next = std::span(memory.reveal_mutable()[1]).first(p.width);
  std::ranges::copy(inputs, state.begin() + 1);
  constexpr std::size_t kHalf = kPoseidonFullRounds / 2;
  for (std::size_t round = 0; round < p.constants.size(); ++round) {
    for (std::size_t i = 0; i < p.width; ++i) state[i] += p.constants[round][i];
    const bool full = round < kHalf || round >= kHalf + p.partial_rounds;
    for (math::Fr& element : state.first(full ? p.width : 1)) {
      SboxPowers powers{.x = element, .x2 = element.squared(), .x4 = {}, .x5 = {}};
      powers.x4 = powers.x2.squared();
      powers.x5 = powers.x4 * element;
      trace(powers);
      element = powers.x5;
    }
    for (std::size_t i = 0; i < p.width; ++i) next[i] = dot(p.matrix.row(i), state);
    std::swap(state, next);
  }
  return state[0];
}

}  // namespace

math::Fr poseidon_hash(std::span<const math::Fr> inputs) {
  return permute(inputs, [](const SboxPowers&) {});
}

Linear poseidon(Builder& builder, std::span<const Linear> inputs, WireKind kind) {
  const auto is_constant = [](const Linear& input) { return input.is_constant(); };
  if (std::ranges::all_of(inputs, is_constant)) {
    ZKP_ASSERT(kind == WireKind::inner);
    Vector values;
    for (const Linear& input : inputs) values.push_back(input.constant_part());
    return Linear::constant(poseidon_hash(values));
  }
  base::SecretVector<math::Fr> values(inputs.size());
  for (std::size_t i = 0; i < inputs.size(); ++i) {
    values.reveal_mutable()[i] = builder.value_of(inputs[i]);
  }
  const PoseidonRows& rows = poseidon_rows(inputs.size());
  std::vector<SboxWires> wires;
  wires.reserve(rows.sbox_count());
  const math::Fr value = permute(values.reveal(), [&](const SboxPowers& powers) {
    const std::size_t i = wires.size();
    SboxWires& sbox = wires.emplace_back();
    if (i == 0) return;  // The input of S-box 0 is a constant.
    // poseidon_rows.h explains which powers of x get a wire.
    if (rows.has_input_wire(i)) sbox.x = builder.add_wire(WireKind::inner, powers.x);
    sbox.x2 = builder.add_wire(WireKind::inner, powers.x2);
    sbox.x4 = builder.add_wire(WireKind::inner, powers.x4);
    if (rows.has_output_wire(i)) sbox.x5 = builder.add_wire(WireKind::inner, powers.x5);
  });
  const Wire hash = builder.add_wire(kind, value);
  if (!builder.has_values()) rows.constrain(builder, inputs, wires, hash);
  return hash;
}

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
