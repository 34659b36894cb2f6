#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string>

#include "prover/math/ntt/domain.h"
#include "prover/systems/plonkish/gates.h"

// This header treats the table of gates as polynomials: row i is at w^i for a root of unity w of
// order n. The identities are templates, because provers evaluate blocks and verifiers one point.
namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {

inline constexpr std::uint32_t kMinDomainLog2 = 3;
// Keys have values at the 4n-th roots of unity.
inline constexpr std::uint32_t kMaxDomainLog2 = math::Domain::kMaxLog - 2;

// The values at a point x that a verifier computes by itself.
struct TableAt {
  Fr vanishing;                 // x^n - 1
  Fr first_lagrange = {};       // L_0(x), where L_0 is 1 in the first row and 0 in all others
  Fr public_sum = {};           // The sum of signal i times L_i(x).
  Fr denominators = Fr::one();  // The product of the denominators of those L_i(x).
};

struct GateTable {
  std::uint32_t domain_log2 = kMinDomainLog2;
  std::uint32_t public_count = 0;
  // The places (cells) of the three columns have the labels w^i, k1 w^i and k2 w^i.
  Fr k1 = Fr::from_u64(2), k2 = Fr::from_u64(3);

  // Returns what is wrong with the members, or an empty string. The other methods need valid ones.
  [[nodiscard]] std::string find_fault() const;
  [[nodiscard]] std::size_t size() const { return std::size_t{1} << domain_log2; }
  [[nodiscard]] Fr root() const;
  [[nodiscard]] TableAt at(const Fr& x, std::span<const Fr> public_signals) const;
};

template <class Value>
using Columns = std::array<Value, kColumns>;

// Evaluates a gate without its constant qc. fixed(kQl), for example, returns the value of ql.
template <class Value, class FixedValue>
Value gate_terms(const Columns<Value>& wires, const FixedValue& fixed) {
  const auto& [a, b, c] = wires;
  return (fixed(kQm) * a + fixed(kQr)) * b + fixed(kQl) * a + fixed(kQo) * c;
}

// The challenges of the permutation argument. If each wire has one value in all its places, then
// own() and permuted() have the same product over all rows.
struct Copies {
  Fr beta, gamma;

  template <class Value>
  [[nodiscard]] Value own(const Columns<Value>& wires, const Value& x,
                          const GateTable& table) const {
    const auto& [a, b, c] = wires;
    return (a + x * beta + gamma) * (b + x * (beta * table.k1) + gamma) *
           (c + x * (beta * table.k2) + gamma);
  }
  template <class Value, class FixedValue>
  [[nodiscard]] Value permuted(const Columns<Value>& wires, const FixedValue& fixed) const {
    const auto& [a, b, c] = wires;
    return (a + fixed(kS1) * beta + gamma) * (b + fixed(kS2) * beta + gamma) *
           (c + fixed(kS3) * beta + gamma);
  }
};

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
