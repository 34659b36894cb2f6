#include "prover/systems/plonkish/polynomial.h"

#include <gtest/gtest.h>

#include "prover/systems/plonkish/cosets.h"

namespace zkp::prover::systems::plonkish {
namespace {

std::vector<Fr> random_elements(std::size_t count, base::Random& random) {
  std::vector<Fr> elements(count);
  for (Fr& element : elements) element = Fr::random(random);
  return elements;
}

TEST(Polynomial, DivisionIsUndoneByMultiplication) {
  base::SeededRandom random(1);
  const math::Kernels& kernels = **math::choose_kernels();
  for (const std::size_t size : {1U, 2U, 5U, 1023U, 1024U, 1025U, 1026U, 2049U, 3071U}) {
    const std::vector<Fr> p = random_elements(size, random);
    const Fr x = Fr::random(random);
    const Polynomial q = quotient(p, x, kernels);
    std::vector<Fr> again(size);
    again[0] = evaluate(p, x, kernels);
    for (std::size_t i = 0; i < q.size(); ++i) {
      again[i + 1] += q[i];
      again[i] -= q[i] * x;
    }
    EXPECT_TRUE(again == p) << size;
  }
}

TEST(Polynomial, InterleavedPartsEvaluateCorrectly) {
  base::SeededRandom random(2);
  const math::Kernels& kernels = math::portable_kernels();
  const auto a = random_elements(7, random), b = random_elements(1500, random);
  const Elements parts[] = {a, {}, b};
  const Fr x = Fr::random(random), factor = Fr::random(random);
  Polynomial sum(size_of(parts));
  add_multiple(sum, Interleaved(parts), factor, kernels);
  EXPECT_EQ(evaluate(sum, x, kernels), factor * (evaluate(a, x.power(3), kernels) +
                                                 x.squared() * evaluate(b, x.power(3), kernels)));
}

// The dividend t (X^n - 1) is split into an addend, given as coefficients, and the rest as values.
TEST(Cosets, FindTheQuotient) {
  base::SeededRandom random(3);
  const Job job{**math::choose_kernels(), random};
  for (const std::uint32_t log : {3U, 7U}) {
    const GateTable table{.domain_log2 = log};
    const std::size_t n = table.size();
    const Cosets cosets(table, job);
    const auto t = random_elements(3 * n + 6, random), addend = random_elements(n, random);
    const auto dividend = [&](const RowRange& rows, std::size_t coset) {
      std::vector<Fr> values(n);
      for (std::size_t i = rows.first; i < rows.first + rows.count; ++i) {
        const Fr x = cosets.points(coset)[i];
        values[i] = evaluate(t, x, job.kernels) * (x.power(n) - Fr::one()) -
                    evaluate(addend, x, job.kernels);
      }
      return Block(rows, values);
    };
    const auto found = cosets.divide(dividend, {addend, Elements(t).subspan(3 * n, 6)});
    EXPECT_TRUE(Elements(*found).copy() == t) << log;
  }
}

}  // namespace
}  // namespace zkp::prover::systems::plonkish
