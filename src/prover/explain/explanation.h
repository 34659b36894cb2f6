#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "prover/field/field.h"

// An explanation says why a witness is wrong. It has the values of private signals, so it is only for the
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
  // The value is absent if the signal is not assigned yet, or is not in the witness.
  std::optional<Fr> value;
};

struct Term {
  Fr coefficient;
  std::uint32_t wire = 0;
  std::string signal;  // Wire 0 is called "one".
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
  std::string name;        // It names the template or function, and is empty if that is unknown.
  std::uint32_t line = 0;  // It is 0 if the line is unknown.
  std::string file;        // It is empty if the file is unknown.
  std::string source;      // This is the text of the line, or empty if the file was not found.
  // The file is newer than circom's files, so `source` may be another statement.
  bool is_file_newer = false;
};

// The comparison that was false.
struct Comparison {
  std::string op;  // It is written as in circom, such as "==" or "<".
  Fr left, right;
};

enum class Failure : std::uint8_t {
  assertion,         // The program has stopped at an `===` or an assert().
  division_by_zero,  // The program has stopped at a `\` or a `%`.
  constraint,        // A complete witness does not satisfy the .r1cs.
};

struct Explanation {
  Failure failure = Failure::assertion;
  // The failure's location comes first, and then its callers up to `main`. It is never empty.
  std::vector<Location> stack;
  // This many locations are left out in the middle of a very deep stack.
  std::size_t omitted_locations = 0;
  // The instance is inferred from a constraint that may have come from a neighbour.
  bool is_instance_inferred = false;
  std::optional<Comparison> comparison;
  Listed<SignalValue> signals;  // The failed line or constraint reads these.
  // These lists may lack signals, because the calculation was too long to follow all values, or
  // because there is no program to tell where a hint comes from.
  bool may_lack_signals = false, may_lack_inputs = false;

  bool has_program = false, has_r1cs = false;
  std::optional<BrokenConstraint> constraint;
  // Only Failure::constraint sets how many constraints fail, and, if there are several, the signals
  // that all of them have.
  std::size_t broken_count = 0;
  Listed<SignalValue> common_signals;

  Listed<SignalValue> instance_signals;
  Listed<SignalValue> inputs;  // The failure depends on these.
  // These are the names of `inputs`, with ranges such as "main.siblings[0..19]".
  Listed<std::string> input_names;
  // These inputs are not in the witness, so nothing tells whether the failure depends on them.
  Listed<std::string> removed_inputs;
};

// Returns several lines for people, without a line feed at the end. Long lists are shortened.
std::string to_text(const Explanation& explanation);
// The type Explanation of clients/js/src/snarkjs/explain.ts describes the result.
nlohmann::ordered_json to_json(const Explanation& explanation);

}  // namespace zkp::prover::explain
