#include "prover/systems/groth16/prepared_values.h"

#include <algorithm>

#include "base/os/large_vector.h"
#include "prover/parallel/loops.h"

namespace zkp::prover::groth16::inline ZKP_CURVE {
namespace {

using base::Secret;
using base::SecretVector;
using field::Uint256;

// Returns whether the dot product is 0. The values are not converted to Montgomery form, because
// that would only multiply the result by a constant.
bool is_orthogonal(std::span<const Fr> check, std::span<const Uint256> values,
                   const backend::Kernels& kernels) {
  constexpr std::size_t kAtOnce = 512;
  SecretVector<Fr> buffer(kAtOnce);
  Secret<Fr> sum;
  for (std::size_t first = 0; first < check.size(); first += kAtOnce) {
    const auto products = buffer.reveal_mutable().first(std::min(kAtOnce, check.size() - first));
    for (std::size_t i = 0; i < products.size(); ++i) products[i].limb = values[first + i];
    tables_of(kernels).fr.multiply(products.data(), products.data(), &check[first],
                                   products.size());
    for (const Fr& product : products) sum.reveal_mutable() += product;
  }
  return sum.reveal().is_zero();
}

}  // namespace

SecretVector<Uint256> NumberedValues::select(std::span<const std::uint32_t> numbers) const {
  constexpr std::size_t kCopiedAtOnce = 16384;
  const auto at = [this](std::size_t number) -> const Uint256& {
    if (number < wires.size()) return wires[number];
    number -= wires.size();
    return number < quotient.size() ? quotient[number] : products[number - quotient.size()];
  };
  SecretVector<Uint256> selected(base::large_vector<Uint256>(numbers.size()));
  parallel::for_chunks(numbers.size(), kCopiedAtOnce, [&](std::size_t begin, std::size_t end) {
    for (std::size_t i = begin; i < end; ++i) selected.reveal_mutable()[i] = at(numbers[i]);
  });
  return selected;
}

bool prefers_prepared_c(const PreparedKey& prepared, const RowValues& rows,
                        std::span<const Uint256> values, Values kind,
                        const backend::Kernels& kernels) {
  if (!prepared.c) return false;
  switch (prepared.quotient) {
    case Quotient::coset:
      return true;
    case Quotient::domain:
      return count_long(rows.products.reveal()) <= prepared.max_long_products;
    case Quotient::folded:
      return kind == Values::witness && is_orthogonal(prepared.linear_check, values, kernels);
  }
  return false;
}

}  // namespace zkp::prover::groth16::inline ZKP_CURVE
