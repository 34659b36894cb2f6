#include "prover/math/points/complete_point.h"

#include "base/secret.h"
#include "prover/math/points/endomorphism.h"
#include "prover/math/points/sign_columns.h"

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

// These functions return 1 for the element 0, and 0 for any other.
Fq one_if_zero(const Fq& a) { return {select(a.is_zero(), Fq::kR, {})}; }
Fq2 one_if_zero(const Fq2& a) { return {one_if_zero(a.c0) * one_if_zero(a.c1), {}}; }

Fq secret_inverse(const Fq& a) { return constant_time_inverse(a); }
Fq2 secret_inverse(const Fq2& a) {
  return a.conjugate() * constant_time_inverse(a.c0.squared() + a.c1.squared());
}

template <class Coordinate>
Coordinate tripled(const Coordinate& a) {
  return a.doubled() + a;
}

// These functions multiply by 3 b, where the curve is y^2 = x^3 + b.
Fq times_3b(const Fq& a) {
  static_assert(curve_constants::kB == 3 || curve_constants::kB == 4);
  return tripled(curve_constants::kB == 3 ? tripled(a) : a.doubled().doubled());
}
Fq2 times_3b(const Fq2& a) {
  static const Fq2 kFactor = tripled(G2Params::b());
  return a * kFactor;
}

template <class Params>
CompletePoint<Params> opposite(CompletePoint<Params> p) {
  p.y = -p.y;
  return p;
}

template <class Params>
CompletePoint<Params> lambda_multiple(CompletePoint<Params> p) {
  p.x = times_lambda(AffinePoint<Params>{p.x, p.y}).x;
  return p;
}

// These endomorphisms turn the bases B0 and B1 of sign_columns.h into B2 and B3.
CompletePoint<G1Params> upper_base(const CompletePoint<G1Params>& p) { return lambda_multiple(p); }
CompletePoint<G2Params> upper_base(CompletePoint<G2Params> p) {
  const G2Affine image = frobenius(G2Affine{p.x, p.y});
  p.x = image.x;
  p.y = image.y;
  p.z = p.z.conjugate();
  return p;
}

template <class Params>
std::array<CompletePoint<Params>, kSignEntries> sign_table(const CompletePoint<Params>& b0) {
  const auto b1 = SignColumns<Params>::kIsG1 ? b0.doubled() : lambda_multiple(b0);
  const auto difference = b1 + opposite(b0), sum = b1 + b0;
  const std::array low = {opposite(sum), opposite(difference), difference, sum};
  const std::array high = {upper_base(difference), upper_base(sum)};
  std::array<CompletePoint<Params>, kSignEntries> table;
  for (std::size_t e = 0; e < kSignEntries; ++e) table[e] = high[e / 4] + low[e % 4];
  return table;
}

}  // namespace

// Only infinity has y = 0, because no point has order 2.
template <class Params>
CompletePoint<Params>::CompletePoint(const AffinePoint<Params>& p)
    : x(p.x), y(p.y + one_if_zero(p.y)), z(Coordinate::one() - one_if_zero(p.y)) {}

template <class Params>
CompletePoint<Params>::CompletePoint(const JacobianPoint<Params>& p)
    : x(p.x * p.z), y(p.y + one_if_zero(p.y)), z(p.z.squared() * p.z) {}

// The inverse of z = 0 is 0, so infinity becomes (0, 0).
template <class Params>
AffinePoint<Params> CompletePoint<Params>::to_affine() const {
  const Coordinate inverse = secret_inverse(z);
  return {x * inverse, y * inverse};
}

// This is the paper's algorithm 9.
template <class Params>
CompletePoint<Params> CompletePoint<Params>::doubled() const {
  const Coordinate yy = y.squared(), bzz = times_3b(z.squared());
  const Coordinate eight_yy = yy.doubled().doubled().doubled(), minus = yy - tripled(bzz);
  CompletePoint twice;
  twice.x = (minus * (x * y)).doubled();
  twice.y = minus * (yy + bzz) + eight_yy * bzz;
  twice.z = eight_yy * (y * z);
  return twice;
}

// This is the paper's algorithm 7. xy stands for x * other.y + y * other.x, and so on.
template <class Params>
CompletePoint<Params> CompletePoint<Params>::operator+(const CompletePoint& other) const {
  const Coordinate xx = x * other.x, yy = y * other.y, zz = z * other.z;
  const Coordinate xy = (x + y) * (other.x + other.y) - (xx + yy);
  const Coordinate yz = (y + z) * (other.y + other.z) - (yy + zz);
  const Coordinate bxz = times_3b((x + z) * (other.x + other.z) - (xx + zz));
  const Coordinate bzz = times_3b(zz), plus = yy + bzz, minus = yy - bzz, three_xx = tripled(xx);
  CompletePoint sum;
  sum.x = xy * minus - yz * bxz;
  sum.y = plus * minus + three_xx * bxz;
  sum.z = yz * plus + three_xx * xy;
  return sum;
}

template <class Params>
CompletePoint<Params> CompletePoint<Params>::operator*(const Fr& factor) const {
  constexpr std::size_t kWindowBits = 4, kEntries = 16;
  std::array<CompletePoint, kEntries> table;
  for (std::size_t i = 1; i < table.size(); ++i) table[i] = table[i - 1] + *this;
  const base::Secret<Uint256> bits(factor.to_standard());
  CompletePoint sum, addend;
  for (std::size_t bit = 8 * sizeof(Uint256); bit > 0;) {
    bit -= kWindowBits;
    for (std::size_t i = 0; i < kWindowBits; ++i) sum = sum.doubled();
    const auto window = static_cast<std::size_t>(bits.reveal()[bit / 64] >> bit % 64);
    scan_table(table, window % table.size(), addend);
    sum = sum + addend;
  }
  return sum;
}

template <class Params>
CompletePoint<Params> CompletePoint<Params>::sum_of(std::initializer_list<Product> products) {
  using Columns = SignColumns<Params>;
  struct Term {
    std::array<CompletePoint, kSignEntries> table;
    Columns columns;
  };
  base::SecretVector<Term> terms(products.size());
  std::ranges::transform(products, terms.reveal_mutable().begin(), [](const Product& product) {
    return Term{sign_table(product.point), Columns::of(product.factor)};
  });
  CompletePoint sum, addend;
  for (std::size_t column = Columns::kCount; column-- > 0;) {
    for (const Term& term : terms.reveal()) {
      scan_table(term.table, term.columns.entry(column), addend);
      addend.y = negated_if(term.columns.is_negative(column), addend.y);
      sum = sum + addend;
    }
    for (std::size_t i = 0; column > 0 && i < Columns::kDoublings; ++i) sum = sum.doubled();
  }
  return sum;
}

template struct CompletePoint<G1Params>;
template struct CompletePoint<G2Params>;

}  // namespace zkp::prover::math::inline ZKP_CURVE
