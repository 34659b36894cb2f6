#include "prover/systems/groth16/prepared_key.h"

#include <algorithm>

// The arrays of a prepared key are, in this order:
//   the head          quotient, max_long_products, the baseline's rows, and falls_back_to_coset
//   the ranges        only if the head ends with a fifth number, which says that the timing is `uniform`
//   linear_check
//   the baseline     its values, and its constants. Without a baseline, both arrays are empty.
//   the sums          a, b, c and without_baseline
//   plan_constants    only if there are any
// A sum begins with an array that has a TableShape for each ColumnGroup in it. Their numbers and points
// follow. Version 1 of the cache has a head of two numbers, no baseline, and other sums.
namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

template <class Point>
using Sum = PreparedKey::Sum<Point>;

struct TableShape {
  std::uint32_t row_bits, is_rarely_used;
};
constexpr std::size_t kMaxShapes = 3;

base::Error malformed_preparation() {
  return {base::ErrorCode::data_loss, "its content does not fit the key"};
}

template <class Point>
void write_sum(NewPreparedKey::Sum<Point> sum, base::ArrayWriter& out) {
  std::vector<TableShape> shapes;
  for (const auto& columns : sum) {
    shapes.push_back({static_cast<std::uint32_t>(columns.row_bits), columns.is_rarely_used});
  }
  out.add(std::move(shapes));
  for (auto& columns : sum) {
    out.add(std::move(columns.numbers));
    out.add(std::move(columns.points));
  }
}

// The numbers are copied, because a mapped file can change after they were checked.
template <class Point>
base::Result<Sum<Point>> read_sum(base::ArrayReader& in) {
  const auto shapes = in.copy<TableShape>();
  if (shapes.size() > kMaxShapes) return malformed_preparation();
  Sum<Point> sum;
  for (const auto [row_bits, is_rarely_used] : shapes) {
    sum.push_back({in.copy<std::uint32_t>(), in.view<Point>(), row_bits, is_rarely_used != 0});
  }
  return sum;
}

// In version 1, a sum has the row_bits of its table, the numbers for the table and for the plain
// points, and both lists of points. The table has rows for whole scalars, of which halves need the
// first ones. A missing sum is one empty array.
template <class Point>
base::Result<Sum<Point>> read_sum_of_version_1(base::ArrayReader& in) {
  constexpr std::uint64_t kMaxBits = 18;
  const auto row_bits = in.copy<std::uint64_t>();
  if (row_bits.empty()) return Sum<Point>();
  Sum<Point> sum(2);
  for (auto& columns : sum) columns.numbers = in.copy<std::uint32_t>();
  for (auto& columns : sum) columns.points = in.view<Point>();
  auto& table = sum[0];
  if (table.numbers.empty()) return Sum<Point>{std::move(sum[1])};
  if (row_bits[0] < math::kMinRowBits || row_bits[0] > kMaxBits) return malformed_preparation();
  table.row_bits = static_cast<std::size_t>(row_bits[0]);
  const std::size_t rows = math::table_rows(table.row_bits);
  if (table.points.size() / rows < table.numbers.size()) return malformed_preparation();
  table.points = table.points.first(rows * table.numbers.size());
  return sum;
}

template <class Point>
bool is_well_formed(const Sum<Point>& sum, std::size_t value_count) {
  return std::ranges::all_of(sum, [&](const auto& columns) {
    return columns.row_bits >= math::kMinRowBits && columns.row_bits <= math::kMaxRowBits &&
           columns.points.size() < math::kNegative &&
           columns.points.size() ==
               std::uint64_t{columns.numbers.size()} * math::table_rows(columns.row_bits) &&
           std::ranges::all_of(columns.numbers, [&](auto number) { return number < value_count; });
  });
}

bool is_well_formed(const PreparedKey& prepared, const ProvingKeyHeader& key) {
  const ValueNumbers numbers(key);
  const bool has_products = prepared.quotient == Quotient::domain;
  return is_well_formed(prepared.a, key.wire_count) && is_well_formed(prepared.b, key.wire_count) &&
         is_well_formed(prepared.c, has_products ? numbers.end : numbers.products) &&
         is_well_formed(prepared.without_baseline, numbers.products) &&
         (!plan_work(prepared.timing).is_uniform || !prepared.baseline) &&
         (prepared.ranges.empty() || prepared.ranges.size() == key.wire_count) &&
         (prepared.linear_check.empty() || prepared.linear_check.size() == key.wire_count);
}

base::Result<std::optional<Baseline>> read_baseline(base::ArrayReader& in, std::uint64_t rows,
                                                    const ProvingKeyHeader& key) {
  auto values = in.copy<math::Uint256>();
  const auto constants = in.copy<Baseline::Constants>();
  if (constants.empty() && values.empty()) return std::optional<Baseline>();
  const auto is_reduced = [](const auto& value) { return math::less_than(value, Fr::kModulus); };
  if (constants.size() != 1 || rows > static_cast<std::uint64_t>(BaselineRows::both) ||
      values.size() > key.wire_count || !std::ranges::all_of(values, is_reduced)) {
    return malformed_preparation();
  }
  return std::optional(Baseline{std::move(values), static_cast<BaselineRows>(rows), constants[0]});
}

}  // namespace

void write_prepared_key(NewPreparedKey prepared, base::ArrayWriter& out) {
  Baseline baseline = std::move(prepared.baseline).value_or(Baseline{});
  std::vector head{static_cast<std::uint64_t>(prepared.quotient), prepared.max_long_products,
                   static_cast<std::uint64_t>(baseline.rows),
                   std::uint64_t{prepared.falls_back_to_coset}};
  const bool has_timing = plan_work(prepared.timing).is_uniform;
  if (has_timing) head.push_back(static_cast<std::uint64_t>(prepared.timing));
  out.add(std::move(head));
  if (has_timing) out.add(std::move(prepared.ranges));
  out.add(std::move(prepared.linear_check));
  const std::size_t baseline_count = baseline.values.empty() ? 0 : 1;
  out.add(std::move(baseline.values));
  out.add(std::vector(baseline_count, baseline.constants));
  write_sum<G1Affine>(std::move(prepared.a), out);
  write_sum<G2Affine>(std::move(prepared.b), out);
  write_sum<G1Affine>(std::move(prepared.c), out);
  write_sum<G1Affine>(std::move(prepared.without_baseline), out);
  if (prepared.plan_constants) out.add(std::vector{*prepared.plan_constants});
}

base::Result<PreparedKey> read_prepared_key(base::ArrayReader& in, const ProvingKeyHeader& key) {
  const auto head = in.copy<std::uint64_t>();
  const bool is_version_1 = head.size() == 2, has_timing = head.size() == 5;
  if ((!is_version_1 && !has_timing && head.size() != 4) ||
      head[0] > static_cast<std::uint64_t>(Quotient::folded)) {
    return malformed_preparation();
  }
  PreparedKey prepared;
  prepared.quotient = static_cast<Quotient>(head[0]);
  prepared.max_long_products = head[1];
  if (has_timing) {
    if (head[4] > static_cast<std::uint64_t>(Timing::uniform)) return malformed_preparation();
    prepared.timing = Timing::uniform;
    prepared.ranges = in.copy<ValueRange>();
  }
  prepared.linear_check = in.view<Fr>();
  if (is_version_1) {
    ZKP_TRY(prepared.a, read_sum_of_version_1<G1Affine>(in));
    ZKP_TRY(prepared.b, read_sum_of_version_1<G2Affine>(in));
    ZKP_TRY(prepared.c, read_sum_of_version_1<G1Affine>(in));
  } else {
    prepared.falls_back_to_coset = head[3] != 0;
    ZKP_TRY(prepared.baseline, read_baseline(in, head[2], key));
    ZKP_TRY(prepared.a, read_sum<G1Affine>(in));
    ZKP_TRY(prepared.b, read_sum<G2Affine>(in));
    ZKP_TRY(prepared.c, read_sum<G1Affine>(in));
    ZKP_TRY(prepared.without_baseline, read_sum<G1Affine>(in));
  }
  if (!in.is_complete()) {
    const auto constants = in.view<PlanConstants>();
    const bool has_points = !prepared.a.empty() || !prepared.b.empty() || !prepared.c.empty();
    if (constants.size() != 1 || has_points) return malformed_preparation();
    prepared.plan_constants = constants[0];
  }
  if (!in.is_complete() || !is_well_formed(prepared, key)) return malformed_preparation();
  return prepared;
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
