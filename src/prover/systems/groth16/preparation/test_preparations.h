#pragma once

#include "base/os/pages.h"
#include "prover/systems/groth16/preparation/prepare.h"
#include "prover/systems/groth16/test_circuits.h"

// This header supports the tests of this folder.
namespace zkp::prover::groth16 {

// A prepared key that has been serialized and read back.
struct StoredKey {
  StoredKey(NewPreparedKey made, const ProvingKeyHeader& key) {
    base::ArrayWriter out;
    write_prepared_key(std::move(made), out);
    pages.emplace(base::Pages::reserve(out.size_bytes(), "a test").value());
    std::move(out).move_to(bytes());
    base::ArrayReader in(bytes());
    prepared = read_prepared_key(in, key).value();
  }
  [[nodiscard]] std::span<std::uint8_t> bytes() const {
    return {pages->data(), pages->size_bytes()};
  }

  std::optional<base::Pages> pages;
  PreparedKey prepared;
};

// Builds rounds of x^5 + 3 y + 7 as circom --O1 does, with three products and a linear constraint
// each. The wires are 1, the public y, x, and four for each round.
inline Instance power_chain(std::uint32_t rounds) {
  Instance made;
  const auto add_row = [&](std::vector<circuit::Term> a, std::vector<circuit::Term> b,
                           std::vector<circuit::Term> c) {
    made.system.a.append_row(a);
    made.system.b.append_row(b);
    made.system.c.append_row(c);
  };
  const Fr one = Fr::one(), three = Fr::from_u64(3), seven = Fr::from_u64(7);
  std::vector<Fr> values = {one, three.inverse(), seven.inverse()};
  for (std::uint32_t x = 2; x < 4 * rounds; x += 4) {
    add_row({{x, one}}, {{x, one}}, {{x + 1, one}});
    add_row({{x + 1, one}}, {{x + 1, one}}, {{x + 2, one}});
    add_row({{x + 2, one}}, {{x, one}}, {{x + 3, one}});
    add_row({}, {}, {{0, seven}, {1, three}, {x + 3, one}, {x + 4, -one}});
    for (const std::uint64_t exponent : {2U, 4U, 5U}) values.push_back(values[x].power(exponent));
    values.push_back(values.back() + three * values[1] + seven);
  }
  made.system.wire_count = static_cast<std::uint32_t>(values.size());
  made.system.public_input_count = made.system.private_input_count = 1;
  made.witness = witness_of(values);
  return made;
}

}  // namespace zkp::prover::groth16
