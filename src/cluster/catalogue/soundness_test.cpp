#include <algorithm>
#include <array>
#include <rapidcheck.h>

#include <gtest/gtest.h>

#include "cluster/catalogue/family.h"
#include "cluster/catalogue/testing.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/math/kernels/kernels.h"
#include "prover/tools/check/check.h"

// Checks that the built-in circuits are sound: no wrong witness satisfies their constraints.
namespace zkp::cluster::catalogue {
namespace {

using testing::good_cases;
using testing::numbers;
using testing::positional;

// A constraint system with a satisfying witness, indexed by wire.
class SatisfiedSystem {
 public:
  explicit SatisfiedSystem(std::string_view circuit_type, const Inputs& inputs) {
    const Shape shape = shape_of(circuit_type, inputs).value();
    system_ = build(shape).value();
    const circom::Witness witness = solve(shape, inputs).value();
    for (const math::Uint256& value : witness.reveal()) {
      values_.push_back(math::Fr::from_standard(value));
    }
    rows_.resize(system_.constraint_count());
    columns_.resize(system_.wire_count);
    for (std::size_t i = 0; i < rows_.size(); ++i) {
      read(i, system_.a.row(i), &Row::a);
      read(i, system_.b.row(i), &Row::b);
      read(i, system_.c.row(i), &Row::c);
    }
  }

  [[nodiscard]] const circom::ConstraintSystem& system() const { return system_; }

  // Returns whether some constraint is violated if only this wire's value changes, by `change`.
  [[nodiscard]] bool breaks(std::size_t wire, const math::Fr& change) const {
    return std::ranges::any_of(columns_[wire], [&](const Column& column) {
      const Row& row = rows_[column.row];
      return (row.a + change * column.coefficients.a) * (row.b + change * column.coefficients.b) !=
             row.c + change * column.coefficients.c;
    });
  }

  // Returns whether the inputs fail to determine the outputs and inner wires near this witness: the
  // Jacobian of the constraints with respect to these wires then has a rank below their number.
  [[nodiscard]] bool is_underconstrained() const {
    std::vector<std::size_t> wires;
    const std::size_t outputs_end = 1 + system_.public_output_count;
    const std::size_t inputs_end =
        outputs_end + system_.public_input_count + system_.private_input_count;
    for (std::size_t wire = 1; wire < system_.wire_count; ++wire) {
      if (wire < outputs_end || wire >= inputs_end) wires.push_back(wire);
    }
    // For each wire, the derivative of a * b - c in each row.
    std::vector<std::vector<math::Fr>> derivatives;
    for (const std::size_t wire : wires) {
      std::vector<math::Fr>& derivative = derivatives.emplace_back(rows_.size());
      for (const Column& column : columns_[wire]) {
        const Row& row = rows_[column.row];
        derivative[column.row] =
            column.coefficients.a * row.b + row.a * column.coefficients.b - column.coefficients.c;
      }
    }
    return !independent(std::move(derivatives));
  }

 private:
  struct Row {
    math::Fr a, b, c;
  };
  struct Column {
    std::size_t row;
    Row coefficients;  // The wire's coefficients in that row.
  };

  void read(std::size_t row, std::span<const circom::Term> terms, math::Fr Row::* part) {
    for (const circom::Term& term : terms) {
      rows_[row].*part += term.coefficient * values_[term.wire];
      std::vector<Column>& column = columns_[term.wire];
      if (column.empty() || column.back().row != row) column.push_back({row, {}});
      column.back().coefficients.*part += term.coefficient;
    }
  }

  static bool independent(std::vector<std::vector<math::Fr>> vectors) {
    for (std::size_t i = 0; i < vectors.size(); ++i) {
      const auto pivot =
          std::ranges::find_if(vectors[i], [](const math::Fr& x) { return !x.is_zero(); });
      if (pivot == vectors[i].end()) return false;
      const auto place = static_cast<std::size_t>(pivot - vectors[i].begin());
      const math::Fr scale = pivot->inverse();
      for (std::size_t j = i + 1; j < vectors.size(); ++j) {
        if (vectors[j][place].is_zero()) continue;
        const math::Fr factor = vectors[j][place] * scale;
        for (std::size_t k = 0; k < vectors[j].size(); ++k) {
          if (!vectors[i][k].is_zero()) vectors[j][k] -= factor * vectors[i][k];
        }
      }
    }
    return true;
  }

  circom::ConstraintSystem system_;
  std::vector<math::Fr> values_;
  std::vector<Row> rows_;
  std::vector<std::vector<Column>> columns_;
};

TEST(Soundness, EveryWireIsConstrained) {
  base::SeededRandom random(1);
  for (const testing::Case& example : good_cases()) {
    const SatisfiedSystem satisfied(example.circuit_type, example.inputs);
    for (std::size_t wire = 1; wire < satisfied.system().wire_count; ++wire) {
      for (const math::Fr& change : {math::Fr::one(), -math::Fr::one(), math::Fr::random(random)}) {
        EXPECT_TRUE(satisfied.breaks(wire, change)) << example.shape << ": wire " << wire;
      }
    }
  }
}

TEST(Soundness, InputsDetermineAllOtherWires) {
  const auto is_underconstrained = [](std::string_view circuit_type, const Inputs& inputs) {
    return SatisfiedSystem(circuit_type, inputs).is_underconstrained();
  };
  EXPECT_FALSE(is_underconstrained("test", positional({"0", "5"}, {})));
  EXPECT_FALSE(is_underconstrained("addition", positional({}, {"5", "7"})));
  EXPECT_FALSE(is_underconstrained("range_proof", positional({"18", "65"}, {"42", "7"})));
  EXPECT_FALSE(is_underconstrained("merkle_tree", positional({"3"}, {"4"})));
  EXPECT_FALSE(is_underconstrained("merkle_tree", positional({"3"}, {})));
  EXPECT_FALSE(is_underconstrained("merkle_proof", positional({}, {"10", "1", "11"})));
  EXPECT_FALSE(is_underconstrained("poseidon_preimage", positional({}, {"5"})));
  EXPECT_FALSE(is_underconstrained("poseidon_preimage", positional({}, numbers(1, 4))));
}

// The result of running a circuit on values that no valid request has, as a dishonest prover could.
struct Forgery {
  bool noticed;
  bool satisfies;
};
Forgery forge(const Family& family, Sizes sizes, std::span<const math::Fr> values) {
  Builder rows(Builder::Purpose::constraints);
  CircuitInputs no_values(rows, {});
  family.circuit(rows, sizes, no_values);
  Builder builder(Builder::Purpose::witness);
  CircuitInputs inputs(builder, values);
  family.circuit(builder, sizes, inputs);
  const bool noticed = builder.violation().has_value();
  const circom::ConstraintSystem system = std::move(rows).finish_system();
  return {noticed, circom::check_satisfied(system, std::move(builder).finish_witness()).ok()};
}

struct Range {
  math::Fr min, max, value;
};

bool range_can_be_proved(const Range& range) {
  const Forgery forgery =
      forge(kRangeProofFamily, {}, std::array{range.min, range.max, range.value, math::Fr::one()});
  EXPECT_NE(forgery.noticed, forgery.satisfies);
  return forgery.satisfies;
}

TEST(Soundness, ARangeIncludesItsBounds) {
  const math::Fr zero = math::Fr::zero();
  const math::Fr one = math::Fr::one();
  const math::Fr max = math::Fr::from_u64(~std::uint64_t{0});
  const math::Fr over = max + one;
  const math::Fr low = math::Fr::from_u64(5);
  const math::Fr high = math::Fr::from_u64(9);
  for (const Range& range :
       {Range{low, high, low}, Range{low, high, high}, Range{low, low, low}, Range{zero, max, zero},
        Range{zero, max, max}, Range{max, max, max}, Range{zero, zero, zero}}) {
    EXPECT_TRUE(range_can_be_proved(range));
  }
  for (const Range& range :
       {Range{low, high, low - one}, Range{low, high, high + one}, Range{high, low, low},
        Range{zero, max, over}, Range{zero, over, over}, Range{zero, over, max},
        Range{over, over, over}, Range{-low, high, low}, Range{-one, zero, zero},
        Range{zero, -one, zero}, Range{zero, max, -one}, Range{zero, high, -one}}) {
    EXPECT_FALSE(range_can_be_proved(range));
  }
}

TEST(Soundness, AcceptsExactlyTheValuesInARange) {
  EXPECT_TRUE(rc::check([] {
    const auto number = [] {  // The number is near 0, near 2^64, or anywhere in between.
      const auto any = *rc::gen::arbitrary<std::uint64_t>();
      const auto shift = *rc::gen::inRange<std::uint64_t>(0, 64);
      return *rc::gen::arbitrary<bool>() ? any >> shift : ~(any >> shift);
    };
    const std::uint64_t min = number();
    const std::uint64_t max = number();
    const std::uint64_t value = number();
    RC_ASSERT(range_can_be_proved({math::Fr::from_u64(min), math::Fr::from_u64(max),
                                   math::Fr::from_u64(value)}) == (min <= value && value <= max));
  }));
}

TEST(Soundness, TheCheckerOfCircuitsProvesAllOutputsUniqueWithoutAWarning) {
  base::SeededRandom random(1);
  for (const CatalogueEntry& entry : catalogue()) {
    const base::Bytes r1cs =
        circom::write_r1cs(build(Shape::parse(entry.example_shape).value()).value());
    const auto report =
        prover::tools::check::check_circuit({.r1cs = r1cs}, {math::portable_kernels(), random})
            .value();
    for (const auto& finding : report.findings)
      ADD_FAILURE() << entry.name << ": " << finding.message;
    for (const auto& output : report.outputs)
      EXPECT_EQ(output.verdict, prover::tools::check::Verdict::proved_unique) << entry.name;
  }
}

TEST(Soundness, IndexBitsMustBeZeroOrOne) {
  const auto proves = [](const math::Fr& bit) {
    const Forgery forgery = forge(kMerkleProofFamily, std::array{2U},
                                  std::array{math::Fr::from_u64(10), math::Fr::one(), bit,
                                             math::Fr::from_u64(11), math::Fr::from_u64(22)});
    EXPECT_NE(forgery.noticed, forgery.satisfies);
    return forgery.satisfies;
  };
  EXPECT_TRUE(proves(math::Fr::zero()));
  EXPECT_TRUE(proves(math::Fr::one()));
  EXPECT_FALSE(proves(math::Fr::from_u64(2)));
  EXPECT_FALSE(proves(-math::Fr::one()));
  EXPECT_FALSE(proves(math::Fr::from_u64(2).inverse()));
}

}  // namespace
}  // namespace zkp::cluster::catalogue
