// The analysis, compiled for the field of 13 elements, against a list of all witnesses of random circuits.
#include <map>

#include <gtest/gtest.h>

#include "prover/tools/check/analysis/evidence.h"
#include "prover/tools/check/analysis/hazards.h"

namespace zkp::prover::tools::check {
namespace {

// Makes circuits of the patterns that the rules look for, often with one part wrong.
class RandomCircuit {
 public:
  explicit RandomCircuit(std::uint64_t seed) : random_(seed) {
    system_.wire_count = 4 + below(3);
    system_.private_input_count = 1 + below(2);
    system_.public_output_count = system_.wire_count - 1 - system_.private_input_count;
    while (system_.constraint_count() + below(3) < system_.wire_count) add_pattern();
  }
  [[nodiscard]] const circom::ConstraintSystem& system() const { return system_; }

 private:
  unsigned below(unsigned end) { return static_cast<unsigned>(random_.next_u64() % end); }
  Fr number() { return Fr::from_u64(below(2) == 0 ? below(13) : 12 + below(4)); }
  Term term() { return {below(system_.wire_count), number()}; }
  Term wire() { return {1 + below(system_.wire_count - 1), Fr::one()}; }
  Term input() { return {system_.wire_count - 1 - below(system_.private_input_count), Fr::one()}; }
  static Term times(int factor, Term term) {
    return {term.wire, Fr::from_u64(static_cast<unsigned>(26 + factor))};
  }
  static Term constant(int value) { return times(value, {0}); }

  void add(Combination a, Combination b, Combination c) {
    if (below(12) == 0) return;
    if (below(12) == 0) (below(2) == 0 ? c : a).push_back(term());
    system_.a.append_row(a);
    system_.b.append_row(b);
    system_.c.append_row(c);
  }
  void add_range(Term x, int low) { add({x, constant(-low)}, {x, constant(-low - 1)}, {}); }

  void add_pattern() {
    const Term x = wire(), y = wire(), z = wire(), in = input();
    switch (below(12)) {
      case 0:
        return add_range(x, below(3) == 0 ? static_cast<int>(below(13)) : 0);
      case 1:
        return add({}, {}, {term(), term(), term()});
      case 2:
        return add({term(), term()}, {term()}, {term(), term()});
      case 3:
        return add({x}, {y}, {z});
      case 4:  // A test for zero.
        add({in, term()}, {x}, {constant(1), times(-1, y)});
        return add({in}, {y}, {});
      case 5:  // A number and its digits.
        for (const Term& digit : {x, y, z}) add_range(digit, 0);
        return add({}, {}, {x, times(2, y), times(static_cast<int>(below(13)), z), term()});
      case 6:  // A selection.
        add({in}, {x}, {});
        add({in, constant(-static_cast<int>(below(3)))}, {y}, {});
        return add({}, {}, {x, y, term()});
      case 7:  // A division with a remainder.
        add_range(in, static_cast<int>(below(8)));
        add_range(x, 0);
        add_range(y, static_cast<int>(below(2)));
        return add({x}, {in}, {times(-1, y), term()});
      case 8:
        return add({x, term()}, {x, term()}, {in});
      case 9:  // A square root with a range.
        add_range(x, static_cast<int>(below(13)));
        return add({x}, {x}, {in});
      case 10:  // A quotient whose divisor has a square.
        add({in}, {in}, {x});
        return add({x, {0, number()}}, {y}, {term()});
      default:
        return add({}, {}, {x, times(-1, y)});
    }
  }

  base::SeededRandom random_;
  circom::ConstraintSystem system_;
};

// Calls `use` with each witness. A row is tested as soon as its wires have values.
void for_each_witness(const circom::ConstraintSystem& system,
                      base::FunctionRef<void(std::span<const Fr>)> use) {
  const circom::Incidence incidence(system);
  std::vector<std::vector<Row>> complete_at(system.wire_count);
  for (Row row = 0; row < system.constraint_count(); ++row)
    complete_at[incidence.wires_of(row).empty() ? 1 : incidence.wires_of(row).back()].push_back(
        row);
  std::vector<Fr> values(system.wire_count, Fr::one());
  const auto holds = [&](Row row) {
    return evaluate(system.a.row(row), values) * evaluate(system.b.row(row), values) ==
           evaluate(system.c.row(row), values);
  };
  const auto extend = [&](const auto& self, Wire wire) -> void {
    if (wire == system.wire_count) return use(values);
    for (values[wire].value = 0; values[wire].value < Fr::kPrime; ++values[wire].value) {
      if (std::ranges::all_of(complete_at[wire], holds)) self(self, wire + 1);
    }
  };
  extend(extend, 1);
}

// Returns for each wire whether the inputs determine it, or nothing if there is no witness.
std::vector<bool> unique_wires(const circom::ConstraintSystem& system,
                               const NormalCircuit& circuit) {
  std::map<std::uint64_t, std::vector<Fr>> firsts;
  std::vector<bool> is_unique(system.wire_count, true);
  bool are_in_ranges = true;
  for_each_witness(system, [&](std::span<const Fr> values) {
    std::uint64_t inputs = 0;
    for (const Fr& value : values.last(system.private_input_count))
      inputs = inputs * Fr::kPrime + value.value;
    const std::vector<Fr>& first =
        firsts.try_emplace(inputs, values.begin(), values.end()).first->second;
    for (Wire wire = 1; wire < system.wire_count; ++wire) {
      if (first[wire] != values[wire]) is_unique[wire] = false;
      const Term same = circuit.term_of(wire);
      are_in_ranges =
          are_in_ranges && (same.coefficient * circuit.range(same.wire)).contains(values[wire]);
    }
  });
  EXPECT_TRUE(are_in_ranges);
  return firsts.empty() ? std::vector<bool>() : is_unique;
}

TEST(Exhaustive, EachVerdictAgreesWithAllWitnesses) {
  std::size_t unique = 0, proved = 0, not_unique = 0, refuted = 0;
  for (std::uint64_t seed = 0; seed < 6000 && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    const circom::ConstraintSystem system = RandomCircuit(seed).system();
    const NormalCircuit circuit(system);
    WorkMeter effort;
    const Uniqueness uniqueness = prove_unique(circuit, {}, effort);
    const std::vector<bool> is_unique = unique_wires(system, circuit);
    std::vector<bool> has_pair(system.wire_count);
    WitnessCollector collector(system, circuit, uniqueness, effort);
    collector.examine_doubts([](Wire wire) { return wire; });
    collector.force_divisors_to_zero();
    for (const WitnessPair& pair : collector.take_pairs()) {
      for (const std::size_t output : pair.outputs) has_pair[output + 1] = true;
    }
    for (const Hazard& hazard : find_hazards(circuit, uniqueness, effort))
      EXPECT_LT(hazard.wire, circuit.wire_count());
    for (Wire output = 1; output <= system.public_output_count; ++output) {
      const bool is_proved = uniqueness.is_proved(circuit.term_of(output).wire);
      EXPECT_FALSE(has_pair[output] && (is_unique.empty() || is_unique[output]));
      if (is_unique.empty()) continue;
      EXPECT_FALSE(is_proved && !is_unique[output]) << "wire " << output;
      ++(is_unique[output] ? unique : not_unique);
      proved += is_proved ? 1 : 0;
      refuted += has_pair[output] ? 1U : 0;
    }
  }
  // A checker that decides nothing would pass the comparisons above.
  EXPECT_GT(proved, unique / 2);
  EXPECT_GT(refuted, not_unique * 3 / 4);
  EXPECT_GT(std::min(unique, not_unique), 1500U);
}

TEST(Exhaustive, IntervalsHaveAllResults) {
  std::vector<FieldInterval> all;
  for (std::uint64_t low = 0; low < Fr::kPrime; ++low) {
    for (std::uint64_t spread = 0; spread <= Fr::kPrime; ++spread)
      all.push_back({{low}, {{spread}}});
  }
  for (const FieldInterval& a : all) {
    for (const FieldInterval& b : all) {
      const FieldInterval sum = a + b, product = a * b, scaled = b.low * a, square = square_of(a);
      const FieldInterval either = hull(a, b), both = intersection(a, b);
      for (std::uint64_t i = 0; i < Fr::kPrime * Fr::kPrime; ++i) {
        const Fr x{i / Fr::kPrime}, y{i % Fr::kPrime};
        if (!a.contains(x) || !b.contains(y)) continue;
        ASSERT_TRUE(sum.contains(x + y) && product.contains(x * y) && scaled.contains(b.low * x) &&
                    square.contains(x * x));
        ASSERT_TRUE(either.contains(x) && either.contains(y) && (x != y || both.contains(x)));
      }
    }
  }
}

}  // namespace
}  // namespace zkp::prover::tools::check
