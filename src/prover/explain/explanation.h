#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "prover/field/field.h"

// Why a witness is wrong. An explanation has the values of private signals, so it is only for the
// caller who has asked for it. It must never get into an Error, into a log or onto a network.
namespace zkp::prover::explain {

using field::Fr;

// No list of an explanation is longer.
inline constexpr std::size_t kMaxListed = 1000;

// The shown items of a list, and the number of the others.
template <class T>
struct Listed {
  std::vector<T> items;
  std::size_t omitted = 0;
};

struct SignalValue {
  std::string name;
  std::optional<Fr> value;  // absent if the signal is not assigned yet, or is not in the witness
};

struct Term {
  Fr coefficient;
  std::uint32_t wire = 0;
  std::string signal;  // "one" for wire 0
  Fr value;
};

struct LinearCombination {
  Listed<Term> terms;
  Fr value;
};

// A constraint a * b = c of the .r1cs that does not hold.
struct BrokenConstraint {
  std::size_t index = 0;
  LinearCombination a, b, c;
  // It has other signals than the failed line, because circom has merged it with other constraints.
  bool is_simplified = false;
};

// A running instance of a template, or a call of a function in it.
struct Location {
  std::string instance;
  bool is_function = false;
  std::string name;        // of the template or function; empty if it is unknown
  std::uint32_t line = 0;  // 0 if it is unknown
  std::string file;        // empty if it is unknown
  std::string source;      // the text of the line; empty if the file was not found
};

// The comparison that was false.
struct Comparison {
  std::string op;  // as in circom, such as "==" or "<"
  Fr left, right;
};

enum class Failure : std::uint8_t {
  assertion,         // The program has stopped at an `===` or an assert().
  division_by_zero,  // The program has stopped at a `\` or a `%`.
  constraint,        // A complete witness does not satisfy the .r1cs.
};

struct Explanation {
  Failure failure = Failure::assertion;
  // The failure's location, followed by its callers up to `main`. Never empty.
  std::vector<Location> stack;
  // The instance is inferred from a constraint that may have come from a neighbour.
  bool is_instance_inferred = false;
  std::optional<Comparison> comparison;
  Listed<SignalValue> signals;  // that the failed line or constraint reads

  bool has_r1cs = false;
  std::optional<BrokenConstraint> constraint;
  // Only for Failure::constraint: how many constraints fail, and, if there are several, the signals
  // that all of them have.
  std::size_t broken_count = 0;
  Listed<SignalValue> common_signals;

  Listed<SignalValue> instance_signals;
  Listed<SignalValue> inputs;       // that the failure depends on
  Listed<std::string> input_names;  // the same, with ranges such as "main.siblings[0..19]"
  // These inputs are not in the witness, so nothing tells whether the failure depends on them.
  Listed<std::string> removed_inputs;
};

// Several lines for people, without a line feed at the end. Long lists are shortened.
std::string to_text(const Explanation& explanation);
// The type Explanation of clients/js/src/explain.ts describes the result.
nlohmann::ordered_json to_json(const Explanation& explanation);

}  // namespace zkp::prover::explain
