#include "prover/tools/check/analysis/combination.h"

#include <bit>

namespace zkp::prover::tools::check::inline ZKP_CURVE {
namespace {

// Tonelli and Shanks' method, as in Cohen, "A Course in Computational Algebraic Number Theory", 1.5.1.
std::optional<Fr> square_root_of(const Fr& value) {
  if (value.is_zero()) return value;
  constexpr int kTwos = std::countr_zero(Fr::kModulus[0] - 1);
  constexpr math::Uint256 kOddPart = math::divided_by(Fr::kModulus, std::uint64_t{1} << kTwos);
  static const Fr kRootOfUnity = [&] {
    Fr non_square = Fr::one().doubled();
    while (non_square.power(math::divided_by(Fr::kModulus, 2)).is_one()) non_square += Fr::one();
    return non_square.power(kOddPart);
  }();
  const Fr half_power = value.power(math::divided_by(kOddPart, 2));
  Fr root = value * half_power, error = root * half_power, unity = kRootOfUnity;
  for (int twos = kTwos; !error.is_one();) {
    int order = 0;
    for (Fr power = error; !power.is_one(); power = power.squared()) ++order;
    if (order == twos) return std::nullopt;
    for (; twos > order + 1; --twos) unity = unity.squared();
    root *= unity;
    unity = unity.squared();
    error *= unity;
    twos = order;
  }
  return root;
}

}  // namespace

void tidy(Combination& terms) {
  std::ranges::sort(terms, {}, &Term::wire);
  std::size_t count = 0;
  for (const Term& term : terms) {
    if (count > 0 && terms[count - 1].wire == term.wire) {
      terms[count - 1].coefficient += term.coefficient;
    } else {
      terms[count++] = term;
    }
  }
  terms.resize(count);
  std::erase_if(terms, [](const Term& term) { return term.coefficient.is_zero(); });
}

Combination plus(Terms x, const Fr& factor, Terms y) {
  Combination sum;
  sum.reserve(x.size() + y.size());
  auto next = x.begin();
  for (const Term& term : y) {
    for (; next != x.end() && next->wire < term.wire; ++next) sum.push_back(*next);
    Fr coefficient = factor * term.coefficient;
    if (next != x.end() && next->wire == term.wire) coefficient += next++->coefficient;
    if (!coefficient.is_zero()) sum.push_back({term.wire, coefficient});
  }
  sum.insert(sum.end(), next, x.end());
  return sum;
}

Fr coefficient_of(Wire wire, Terms terms) {
  const auto found = std::ranges::lower_bound(terms, wire, {}, &Term::wire);
  return found != terms.end() && found->wire == wire ? found->coefficient : Fr();
}

bool are_proportional(Terms x, Terms y) {
  return !x.empty() && std::ranges::equal(x, y, [&](const Term& s, const Term& t) {
    return s.wire == t.wire && s.coefficient * y[0].coefficient == t.coefficient * x[0].coefficient;
  });
}

bool exclude_each_other(Terms x, Terms y) {
  return are_proportional(without_constant(x), without_constant(y)) && !are_proportional(x, y);
}

Fr inverse_of(const Fr& value) { return value.squared().is_one() ? value : value.inverse(); }

std::optional<std::size_t> exponent_of(const Capped& number) {
  int ones = 0;
  for (const std::uint64_t limb : number.limbs) ones += std::popcount(limb);
  return ones == 1 ? std::optional(number.bit_count() - 1) : std::nullopt;
}

std::vector<Fr> roots_of(const Fr& a, const Fr& b, const Fr& c) {
  if (a.is_zero()) return {-c * inverse_of(b)};
  const auto root = c.is_zero() ? b : square_root_of(b.squared() - (a * c).doubled().doubled());
  if (!root) return {};
  const Fr scale = a.doubled().inverse();
  if (root->is_zero()) return {-b * scale};
  return {(*root - b) * scale, (-*root - b) * scale};
}

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
