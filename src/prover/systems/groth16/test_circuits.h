#pragma once

#include <array>

#include "base/random.h"
#include "prover/systems/groth16/at_once.h"
#include "prover/systems/groth16/setup.h"

// This header has circuits, keys and trapdoors for tests and benchmarks.
namespace zkp::prover::systems::groth16 {

// Returns the fastest backend, or the backend that ZKP_KERNELS names.
inline const math::Kernels& kernels() { return **math::choose_kernels(); }

inline ProvingKey key_of(const circom::ConstraintSystem& system, std::uint64_t seed = 1) {
  base::SeededRandom random(seed);
  return setup(system, {.kernels = kernels(), .random = random}).value();
}

template <class T>
std::optional<base::ErrorCode> code_of(const base::Result<T>& result) {
  return result.ok() ? std::nullopt : std::optional(result.error().code);
}

inline circom::Witness witness_of(std::span<const Fr> values) {
  circom::Witness witness(values.size());
  for (std::size_t i = 0; i < values.size(); ++i) {
    witness.reveal_mutable()[i] = values[i].to_standard();
  }
  return witness;
}

struct Instance {
  circom::ConstraintSystem system;
  circom::Witness witness;
};

// Returns the circuit x * y = z, whose wires are 1, z (public), x and y.
inline Instance multiplication(std::uint64_t x, std::uint64_t y) {
  Instance made;
  made.system.wire_count = 4;
  made.system.public_output_count = 1;
  made.system.private_input_count = 2;
  const circom::Term z{1, Fr::one()}, left{2, Fr::one()}, right{3, Fr::one()};
  made.system.a.append_row({&left, 1});
  made.system.b.append_row({&right, 1});
  made.system.c.append_row({&z, 1});
  made.witness =
      witness_of(std::array{Fr::one(), Fr::from_u64(x * y), Fr::from_u64(x), Fr::from_u64(y)});
  return made;
}

// Returns the circuit x * x = x, whose wires are 1 and x (public).
inline circom::ConstraintSystem without_private_wires() {
  circom::ConstraintSystem system;
  system.wire_count = 2;
  system.public_input_count = 1;
  const circom::Term x{1, Fr::one()};
  for (auto* matrix : {&system.a, &system.b, &system.c}) matrix->append_row({&x, 1});
  return system;
}

// Returns random constraints, each of which defines one new wire. Rows have 0 to max_terms terms.
// Wires may occur twice in a row, or in no row at all.
inline Instance random_instance(std::uint64_t seed, std::uint32_t constraint_count,
                                std::uint32_t public_count, std::uint32_t max_terms = 4) {
  base::SeededRandom random(seed);
  const std::uint32_t given = 1 + public_count + 3;
  std::vector<Fr> values{Fr::one()};
  while (values.size() < given) values.push_back(Fr::random(random));

  const auto coefficient = [&] {
    const std::uint64_t kind = random.next_u64() % 5;
    if (kind == 0) return Fr::one();
    if (kind == 1) return -Fr::one();
    if (kind == 2) return Fr::from_u64(random.next_u64() % 16);
    return Fr::random(random);
  };
  const auto row = [&] {
    std::vector<circom::Term> terms(random.next_u64() % (max_terms + 1));
    for (circom::Term& term : terms) {
      term = {static_cast<std::uint32_t>(random.next_u64() % values.size()), coefficient()};
    }
    return terms;
  };
  const auto value_of = [&](const std::vector<circom::Term>& terms) {
    Fr sum;
    for (const circom::Term& term : terms) sum += term.coefficient * values[term.wire];
    return sum;
  };

  Instance made;
  for (std::uint32_t i = 0; i < constraint_count; ++i) {
    const auto a = row(), b = row();
    auto c = row();
    const Fr scale = -Fr::from_u64(i + 1);
    const Fr value = (value_of(a) * value_of(b) - value_of(c)) * scale.inverse();
    c.push_back({static_cast<std::uint32_t>(values.size()), scale});
    values.push_back(value);
    made.system.a.append_row(a);
    made.system.b.append_row(b);
    made.system.c.append_row(c);
  }
  made.system.wire_count = static_cast<std::uint32_t>(values.size());
  made.system.public_input_count = public_count;
  made.system.private_input_count = given - 1 - public_count;
  made.witness = witness_of(values);
  return made;
}

inline base::Secret<Trapdoor> random_trapdoor(std::uint64_t seed) {
  base::SeededRandom random(seed);
  return base::Secret<Trapdoor>({.tau = Fr::random(random),
                                 .alpha = Fr::random(random),
                                 .beta = Fr::random(random),
                                 .delta = Fr::random(random)});
}

}  // namespace zkp::prover::systems::groth16
