#include "prover/systems/groth16/prepared_key.h"

#include <algorithm>

#include "base/size.h"
#include "prover/curve/msm_scalars.h"

namespace zkp::prover::groth16::inline ZKP_CURVE {
namespace {

base::Error malformed_preparation() {
  return {base::ErrorCode::data_loss, "its content does not fit the key"};
}

// Writes an array with the window width and four more arrays, or one empty array for a missing sum.
template <class Params>
void write_sum(std::optional<NewSum<Params>> sum, base::ArrayWriter& out) {
  out.add(sum ? std::vector<std::uint64_t>{sum->window_bits} : std::vector<std::uint64_t>{});
  if (!sum) return;
  out.add(std::move(sum->table_numbers));
  out.add(std::move(sum->plain_numbers));
  out.add(std::move(sum->table));
  out.add(std::move(sum->plain));
}

// The numbers are copied, because a mapped file can change after they were checked.
template <class Params>
base::Result<std::optional<PreparedSum<Params>>> read_sum(base::ArrayReader& in,
                                                          std::size_t value_count) {
  const auto window_bits = in.copy<std::uint64_t>();
  if (window_bits.empty()) return std::optional<PreparedSum<Params>>();
  // Saturate, so that an excessive width cannot wrap around to a valid one.
  const auto bits = base::to_size(std::min<std::uint64_t>(window_bits[0], SIZE_MAX));
  PreparedSum<Params> sum;
  sum.table_numbers = in.copy<std::uint32_t>();
  sum.plain_numbers = in.copy<std::uint32_t>();
  sum.table = {in.view<curve::AffinePoint<Params>>(), bits};
  sum.plain = in.view<curve::AffinePoint<Params>>();

  const auto exist = [value_count](const std::vector<std::uint32_t>& numbers) {
    return std::ranges::all_of(numbers, [&](std::uint32_t number) { return number < value_count; });
  };
  const bool has_table = bits >= curve::kMinTableBits && bits <= curve::kMaxTableBits;
  const bool table_fits =
      sum.table_numbers.empty() ||
      (has_table && sum.table.points.size() ==
                        std::uint64_t{sum.table_numbers.size()} * curve::table_rows(bits));
  if (!table_fits || sum.plain.size() != sum.plain_numbers.size() ||
      std::max(sum.table.points.size(), sum.plain.size()) >= curve::kNegative ||
      !exist(sum.table_numbers) || !exist(sum.plain_numbers)) {
    return malformed_preparation();
  }
  return std::optional(std::move(sum));
}

}  // namespace

void write_prepared_key(NewPreparedKey prepared, base::ArrayWriter& out) {
  out.add(std::vector{static_cast<std::uint64_t>(prepared.quotient), prepared.max_long_products});
  out.add(std::move(prepared.linear_check));
  write_sum(std::move(prepared.a), out);
  write_sum(std::move(prepared.b), out);
  write_sum(std::move(prepared.c), out);
}

base::Result<PreparedKey> read_prepared_key(base::ArrayReader& in, const ProvingKeyHeader& key) {
  const auto head = in.copy<std::uint64_t>();
  if (head.size() != 2 || head[0] > static_cast<std::uint64_t>(Quotient::folded)) {
    return malformed_preparation();
  }
  PreparedKey prepared;
  prepared.quotient = static_cast<Quotient>(head[0]);
  prepared.max_long_products = head[1];
  prepared.linear_check = in.view<Fr>();
  const ValueNumbers numbers(key);
  ZKP_TRY(prepared.a, read_sum<curve::G1Params>(in, key.wire_count));
  ZKP_TRY(prepared.b, read_sum<curve::G2Params>(in, key.wire_count));
  const bool has_products = prepared.quotient == Quotient::domain;
  ZKP_TRY(prepared.c, read_sum<curve::G1Params>(in, has_products ? numbers.end : numbers.products));
  const std::size_t checked = prepared.linear_check.size();
  if (!in.is_complete() || (checked != 0 && checked != key.wire_count)) {
    return malformed_preparation();
  }
  return prepared;
}

}  // namespace zkp::prover::groth16::inline ZKP_CURVE
