#include "prover/tools/check/analysis/comparison.h"

#include <map>

namespace zkp::prover::tools::check::inline ZKP_CURVE {
namespace {

// With so many bits to spare, no sum of 128 summands comes near r.
constexpr std::size_t kHeadroomBits = 12;

// A wire that is a function of two neighbouring bits.
struct BitTable {
  Wire wire;
  std::array<Fr, 4> values;
};

std::optional<BitTable> table_of(const NormalCircuit& circuit, Row index, Wire low, Wire high) {
  const RowTerms row = circuit.row(index);
  Wire result = kNone;
  for (const Wire wire : circuit.wires_of(index)) {
    if (wire != low && wire != high && std::exchange(result, wire) != kNone) return std::nullopt;
  }
  if (result == kNone || has_wire(row.a, result) || has_wire(row.b, result)) return std::nullopt;
  BitTable table{result, {}};
  for (unsigned digit = 0; digit < 4; ++digit) {
    const auto value = [&](Terms terms) {
      return coefficient_of(0, terms) + (digit % 2 == 1 ? coefficient_of(low, terms) : Fr()) +
             (digit >= 2 ? coefficient_of(high, terms) : Fr());
    };
    table.values[digit] =
        (value(row.a) * value(row.b) - value(row.c)) * inverse_of(coefficient_of(result, row.c));
  }
  return table;
}

// Returns the number modulo 2^bits.
Capped low_bits(Capped number, std::size_t bits) {
  for (std::size_t i = 0; i < 4; ++i) {
    if (bits < 64 * (i + 1))
      number.limbs[i] &= bits <= 64 * i ? 0 : (std::uint64_t{1} << bits % 64) - 1;
  }
  return number;
}

// Returns whether each number of r or more gives a sum in which the bit at `place` is 1.
bool shows_excess(std::span<const BitTable> tables, std::size_t place) {
  // Only the sum modulo 2^(place + 1) matters, so each summand is replaced by its nearest to 0.
  const Fr half = Fr::from_u64(2).power(place), modulus = half.doubled();
  const auto summand = [&](std::size_t group, unsigned digit) {
    const Capped rest = low_bits(Capped::of(tables[group].values[digit]), place + 1);
    return FieldInterval::point(rest.element() -
                                (math::bit_of(rest.limbs, place) ? modulus : Fr()));
  };
  std::vector<FieldInterval> below{
      FieldInterval::point({})};  // What the groups below each group can add.
  for (std::size_t group = 0; group < tables.size(); ++group) {
    below.push_back(below.back() + hull(hull(summand(group, 0), summand(group, 1)),
                                        hull(summand(group, 2), summand(group, 3))));
  }
  const auto sets_bit = [&](const FieldInterval& sum) {
    const Capped offset = Capped::of(sum.low + (circom::is_negative(sum.low) ? half : -half));
    return offset + sum.spread < Capped::of(half);
  };
  const Capped largest = Capped::of(-Fr::one());
  FieldInterval above = FieldInterval::point({});
  for (std::size_t group = tables.size(); group-- > 0;) {
    const auto own = static_cast<unsigned>(largest.limbs[group / 32] >> (group % 32 * 2)) & 3;
    for (unsigned digit = own + 1; digit < 4; ++digit) {
      if (!sets_bit(above + summand(group, digit) + below[group])) return false;
    }
    above = above + summand(group, own);
  }
  return true;
}

// Takes the terms that are equal to the sum of the tables. Returns the places of the bits that are 0.
std::vector<std::size_t> zero_places(const NormalCircuit& circuit, Terms sum) {
  std::map<std::size_t, Wire> bits;
  for (const auto& [wire, coefficient] : sum) {
    const auto place = exponent_of(Capped::of(coefficient));
    if (!place || !circuit.range(wire).is_bit() || !bits.emplace(*place, wire).second) return {};
  }
  if (bits.empty() || bits.rbegin()->first + kHeadroomBits > Capped::cap().bit_count()) return {};
  std::vector<std::size_t> places;
  for (std::size_t place = 0; place <= bits.rbegin()->first; ++place) {
    const auto found = bits.find(place);
    if (found == bits.end() || !circuit.range(found->second).contains(Fr::one()))
      places.push_back(place);
  }
  return places;
}

// Checks a linear row that has the table of the lowest two bits.
bool compares_in(const NormalCircuit& circuit, std::span<const Wire> bits, Row index, Wire first) {
  Combination rest =
      plus({}, -inverse_of(coefficient_of(first, circuit.row(index).c)), circuit.row(index).c);
  std::vector<BitTable> tables;
  Capped total;  // The sum of the tables must be a sum of integers.
  for (std::size_t low = 0; low < bits.size(); low += 2) {
    std::optional<BitTable> table;
    for (const Wire bit : bits.subspan(low, 2)) {
      for (const Row row : circuit.some_rows_of(bit)) {
        const auto found = table_of(circuit, row, bits[low], bits[low + 1]);
        if (found && coefficient_of(found->wire, rest) == -Fr::one()) table = found;
      }
    }
    if (!table) return false;
    std::erase_if(rest, [&](const Term& term) { return term.wire == table->wire; });
    total = total + Capped::of(std::ranges::max(table->values, {}, &Capped::of));
    tables.push_back(*table);
  }
  const auto proves = [&](Terms sum) {
    return std::ranges::any_of(zero_places(circuit, sum), [&](std::size_t place) {
      return total.bit_count() + kHeadroomBits < Capped::cap().bit_count() &&
             shows_excess(tables, place);
    });
  };
  if (rest.size() != 1) return proves(rest);
  // The sum has a wire of its own, which another row splits into bits.
  return std::ranges::any_of(circuit.some_rows_of(rest[0].wire), [&](Row other) {
    const RowTerms row = circuit.row(other);
    return row.is_linear() &&
           proves(plus(rest, -rest[0].coefficient * inverse_of(coefficient_of(rest[0].wire, row.c)),
                       row.c));
  });
}

}  // namespace

std::vector<Wire> as_binary_number(const NormalCircuit& circuit, Terms terms) {
  std::map<math::Uint256, Wire> by_weight;
  for (const auto& [wire, coefficient] : terms) {
    if (!circuit.range(wire).is_bit()) return {};
    by_weight[coefficient.to_standard()] = wire;
  }
  const Fr half = inverse_of(Fr::from_u64(2));
  const auto lowest = std::ranges::find_if(terms, [&](const Term& term) {
    return !by_weight.contains((term.coefficient * half).to_standard());
  });
  if (lowest == terms.end()) return {};
  std::vector<Wire> bits;
  for (Fr weight = lowest->coefficient; bits.size() < terms.size(); weight = weight.doubled()) {
    const auto found = by_weight.find(weight.to_standard());
    if (found == by_weight.end()) return {};
    bits.push_back(found->second);
  }
  return bits;
}

bool is_less_than_modulus(const NormalCircuit& circuit, std::span<const Wire> bits) {
  if (bits.size() != Capped::cap().bit_count() || bits.size() % 2 != 0) return false;
  for (const Wire bit : bits.first(2)) {
    for (const Row row : circuit.some_rows_of(bit)) {
      const auto table = table_of(circuit, row, bits[0], bits[1]);
      if (!table) continue;
      for (const Row sum : circuit.some_rows_of(table->wire)) {
        if (sum != row && circuit.row(sum).is_linear() &&
            compares_in(circuit, bits, sum, table->wire))
          return true;
      }
    }
  }
  return false;
}

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
