#include "prover/systems/groth16/prepared_values.h"

#include <algorithm>
#include <atomic>
#include <numeric>

#include "base/os/large_pages.h"
#include "prover/math/parallel/loops.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

using base::Secret;
using base::SecretVector;
using math::Uint256;

constexpr std::size_t kValuesPerTask = 8192;

// Returns whether the dot product is 0. The values are not converted to Montgomery form, because
// that would only multiply the result by a constant.
bool is_orthogonal(std::span<const Fr> check, std::span<const Uint256> values,
                   const math::Kernels& kernels) {
  constexpr std::size_t kAtOnce = 512;
  SecretVector<Fr> parts((check.size() + kValuesPerTask - 1) / kValuesPerTask);
  math::parallel::for_chunks(check.size(), kValuesPerTask, [&](std::size_t begin, std::size_t end) {
    SecretVector<Fr> buffer(kAtOnce);
    Secret<Fr> part;
    for (std::size_t first = begin; first < end; first += kAtOnce) {
      const auto products = buffer.reveal_mutable().first(std::min(kAtOnce, end - first));
      for (std::size_t i = 0; i < products.size(); ++i) products[i].limb = values[first + i];
      tables_of(kernels).fr.multiply(products.data(), products.data(), &check[first],
                                     products.size());
      for (const Fr& product : products) part.reveal_mutable() += product;
    }
    parts.reveal_mutable()[begin / kValuesPerTask] = part.reveal();
  });
  Secret<Fr> sum;
  for (const Fr& part : parts.reveal()) sum.reveal_mutable() += part;
  return sum.reveal().is_zero();
}

// Returns roughly how much work a wire with this value causes. A short value is cheap in the sums
// over wires, but makes some rows count.
std::size_t work_of(const Uint256& value) {
  constexpr std::size_t kLongWork = 4;
  if (Fr{value}.is_zero()) return 0;
  return value[3] == 0 || value[3] == Fr::kModulus[3] ? 1 : kLongWork;
}

}  // namespace

Selection NumberedValues::select(std::span<const std::uint32_t> numbers) const {
  // Each task lists its columns without a branch, because bits are 0 at random.
  SecretVector<std::uint32_t> found(numbers.size());
  std::vector<std::size_t> starts((numbers.size() + kValuesPerTask - 1) / kValuesPerTask + 1);
  math::parallel::for_chunks(
      numbers.size(), kValuesPerTask, [&](std::size_t begin, std::size_t end) {
        std::size_t count = 0;
        for (std::size_t column = begin; column < end; ++column) {
          found.reveal_mutable()[begin + count] = static_cast<std::uint32_t>(column);
          count += Fr{at(numbers[column])}.is_zero() ? 0U : 1U;
        }
        starts[begin / kValuesPerTask + 1] = count;
      });
  std::partial_sum(starts.begin(), starts.end(), starts.begin());
  Selection selection{SecretVector<std::uint32_t>(starts.back()),
                      SecretVector<Uint256>(base::large_vector<Uint256>(starts.back()))};
  math::parallel::for_each(starts.size() - 1, [&](std::size_t task) {
    const std::uint32_t* column = &found.reveal()[task * kValuesPerTask];
    for (std::size_t i = starts[task]; i < starts[task + 1]; ++i, ++column) {
      selection.columns.reveal_mutable()[i] = *column;
      selection.scalars.reveal_mutable()[i] = at(numbers[*column]);
    }
  });
  return selection;
}

std::optional<circom::Witness> difference_from_baseline(const PreparedKey& prepared,
                                                        std::span<const Uint256> values) {
  if (!prepared.baseline) return std::nullopt;
  const std::span<const Uint256> baseline = prepared.baseline->values;
  circom::Witness difference(base::large_vector<Uint256>(values.size()));
  std::ranges::copy(values.subspan(baseline.size()),
                    difference.reveal_mutable().subspan(baseline.size()).begin());
  std::atomic<std::size_t> work_with = 0, work_without = 0;
  math::parallel::for_chunks(
      baseline.size(), kValuesPerTask, [&](std::size_t begin, std::size_t end) {
        std::size_t with = 0, without = 0;
        for (std::size_t i = begin; i < end; ++i) {
          // A subtraction is the same in standard and in Montgomery form.
          difference.reveal_mutable()[i] = (Fr{values[i]} - Fr{baseline[i]}).limb;
          with += work_of(difference.reveal()[i]);
          without += work_of(values[i]);
        }
        work_with += with;
        work_without += without;
      });
  // A tie goes to the baseline, because it also removes the constant terms of the rows.
  const bool is_needed =
      prepared.baseline->rows != BaselineRows::none && prepared.without_baseline.empty();
  if (!is_needed && work_with > work_without + work_without / 16) return std::nullopt;
  return difference;
}

bool suits_prepared_c(const PreparedKey& prepared, std::span<const Uint256> values, Values kind,
                      const math::Kernels& kernels) {
  if (prepared.c.empty()) return false;
  return prepared.quotient != Quotient::folded ||
         (kind == Values::witness && is_orthogonal(prepared.linear_check, values, kernels));
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
