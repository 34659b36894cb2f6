#include "bindings/arithmetic/product_quotient.h"

#include <fmt/format.h>

#include "base/os/large_pages.h"
#include "prover/math/ntt/chunks.h"
#include "prover/math/ntt/domain.h"
#include "prover/math/ntt/roots.h"

namespace zkp::bindings::inline ZKP_CURVE {
namespace {

namespace math = prover::math;

base::Status check_order(const Fr& root, std::size_t size) {
  if (size == 1 ? root.is_one() : root.power(size / 2) == -Fr::one()) return {};
  return base::Error{base::ErrorCode::invalid_argument,
                     fmt::format("the root does not have the order {}", size)}
      .with(base::Reason::wrong_arguments);
}

// Reads the caller's values in the order of our domain. Programs differ in their roots of unity: on
// BLS12-381, gnark's is not that of snarkjs.
class Reordering {
 public:
  Reordering(const Fr& root, const math::Domain& domain)
      : step_(math::logarithm(root, domain.root(), domain.size())), mask_(domain.size() - 1) {}

  // Sets out[i] to the value at domain.root()^(first + i).
  void read(base::UnalignedSpan<Fr> values, std::size_t first, std::span<Fr> out) const {
    for (std::size_t i = 0; i < out.size(); ++i) {
      const std::size_t index = (first + i) * step_ & mask_;
      out[i] = index < values.size() ? values[index] : Fr::zero();
    }
  }

 private:
  std::size_t step_, mask_;
};

}  // namespace

// Write a b = l + X^n h, where h is the quotient. The remainder c = l + h has the values of a b on
// the domain. Let D p = X p'. Since X^n = 1 there, D(a b) has the values of D c + n h. D multiplies
// coefficient i by i, so six NTTs suffice, where the usual division on a coset takes seven.
base::Result<base::SecretVector<Fr>> quotient_of(const Product& product,
                                                 const math::Kernels& kernels,
                                                 const std::stop_token& stop) {
  const std::size_t size = std::size_t{1} << product.log_size;
  ZKP_CHECK(check_order(product.root, size));
  const math::Domain domain(product.log_size, kernels);
  const Reordering order(product.root, domain);
  const math::kernels::FieldKernels<Fr>& fr = tables_of(kernels).fr;
  base::SecretVector<Fr> first(base::large_vector<Fr>(size)), second(base::large_vector<Fr>(size));
  const std::span<Fr> p = first.reveal_mutable(), q = second.reveal_mutable();

  // p and q become the values of D a and D b.
  math::for_chunks(size, [&](std::size_t begin, std::size_t end) {
    order.read(product.a, begin, p.subspan(begin, end - begin));
    order.read(product.b, begin, q.subspan(begin, end - begin));
  });
  for (const std::span<Fr> values : {p, q}) ZKP_CHECK(domain.to_derivative(values, stop));

  // p and q become the coefficients of D c + n h and of c.
  math::for_chunks(size, [&](std::size_t begin, std::size_t end) {
    const std::size_t count = end - begin;
    base::SecretVector<Fr> copies(2 * count);
    const std::span<Fr> a = copies.reveal_mutable().first(count);
    const std::span<Fr> b = copies.reveal_mutable().last(count);
    order.read(product.a, begin, a);
    order.read(product.b, begin, b);
    fr.multiply(&p[begin], &p[begin], b.data(), count);
    fr.multiply(&q[begin], &q[begin], a.data(), count);
    fr.add(&p[begin], &p[begin], &q[begin], count);
    fr.multiply(&q[begin], a.data(), b.data(), count);
  });
  for (const std::span<Fr> values : {p, q}) ZKP_CHECK(domain.inverse(values, stop));

  const Fr size_inverse = Fr::from_u64(size).inverse();
  math::for_chunks(size, [&](std::size_t begin, std::size_t end) {
    const std::size_t count = end - begin;
    std::vector<Fr> indices(count, Fr::from_u64(begin));
    for (std::size_t i = 1; i < count; ++i) indices[i] = indices[i - 1] + Fr::one();
    fr.multiply(&q[begin], &q[begin], indices.data(), count);
    fr.subtract(&p[begin], &p[begin], &q[begin], count);
    fr.scale(&p[begin], &p[begin], &size_inverse, count);
  });
  math::bit_reverse(p);
  return first;
}

base::Result<base::SecretVector<Fr>> quotient_on_coset(const Product& product,
                                                       const math::Kernels& kernels,
                                                       const std::stop_token& stop) {
  const std::size_t size = std::size_t{1} << product.log_size;
  ZKP_CHECK(check_order(product.root, 2 * size));
  const math::Domain domain(product.log_size, kernels);
  const Reordering order(product.root.squared(), domain);
  const math::kernels::FieldKernels<Fr>& fr = tables_of(kernels).fr;
  base::SecretVector<Fr> first(base::large_vector<Fr>(size)), second(base::large_vector<Fr>(size));
  const std::span<Fr> p = first.reveal_mutable(), q = second.reveal_mutable();
  const auto read_both = [&](std::size_t begin, std::span<Fr> a, std::span<Fr> b) {
    order.read(product.a, begin, a);
    order.read(product.b, begin, b);
  };

  // p becomes the values of a b on the coset, and then q those of c.
  math::for_chunks(size, [&](std::size_t begin, std::size_t end) {
    read_both(begin, p.subspan(begin, end - begin), q.subspan(begin, end - begin));
  });
  for (const std::span<Fr> values : {p, q}) ZKP_CHECK(domain.to_odd_coset(values, stop));
  math::for_chunks(size, [&](std::size_t begin, std::size_t end) {
    const std::size_t count = end - begin;
    fr.multiply(&p[begin], &p[begin], &q[begin], count);
    base::SecretVector<Fr> a(count);
    read_both(begin, a.reveal_mutable(), q.subspan(begin, count));
    fr.multiply(&q[begin], &q[begin], a.reveal().data(), count);
  });
  ZKP_CHECK(domain.to_odd_coset(q, stop));
  math::for_chunks(size, [&](std::size_t begin, std::size_t end) {
    fr.subtract(&p[begin], &p[begin], &q[begin], end - begin);
  });

  const std::size_t step =
      math::logarithm(math::root_of_order(product.log_size + 1), product.root, 2 * size);
  math::for_chunks(size, [&](std::size_t begin, std::size_t end) {
    for (std::size_t i = begin; i < end; ++i) q[i] = p[(2 * i + 1) * step % (2 * size) / 2];
  });
  return second;
}

}  // namespace zkp::bindings::inline ZKP_CURVE
