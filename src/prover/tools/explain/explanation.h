#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "prover/math/field/field.h"
#include "prover/tools/explain/listed.h"

// An explanation says why a witness is wrong. It contains the values of private signals, so only
// the caller that asked for it may see it. It must never reach an Error, a log or a network.
namespace zkp::prover::tools::explain::inline ZKP_CURVE {

using math::Fr;

struct SignalValue {
  std::string name;
  // The value is absent if the signal is not assigned yet, or is not in the witness.
  std::optional<Fr> value;
};

struct ShownTerm {
  Fr coefficient;
  std::uint32_t wire = 0;
  std::string signal;  // Wire 0 is called "one".
  Fr value;
};

struct LinearCombination {
  Listed<ShownTerm> terms;
  Fr value;
};

// A constraint a * b = c of the .r1cs that does not hold.
struct BrokenConstraint {
  std::size_t index = 0;
  LinearCombination a, b, c;
  // Whether circom has merged the failed line with other constraints, so that the signals differ.
  bool is_simplified = false;
};

// A running instance of a template, or a call of a function in it.
struct Location {
  std::string instance;  // The full name of the instance, such as "main.step[2]".
  bool is_function = false;
  std::string name;        // The name of the template or function, or empty if it is unknown.
  std::uint32_t line = 0;  // The line number, or 0 if it is unknown.
  std::string file;        // The path of the source file, or empty if it is unknown.
  std::string source;      // The text of the line, or empty if the file was not found.
  // Whether the file is newer than circom's output, in which case `source` may be the wrong line.
  bool is_file_newer = false;
};

// The comparison that was false.
struct Comparison {
  std::string op;  // The operator as circom writes it, such as "==" or "<".
  Fr left, right;
};

enum class Failure : std::uint8_t {
  assertion,         // The program has stopped at an `===` or an assert().
  division_by_zero,  // The program has stopped at a `\` or a `%`.
  constraint,        // A complete witness does not satisfy the .r1cs.
};

struct Explanation {
  Failure failure = Failure::assertion;
  // The call stack, from the failure's location up to `main`. It is never empty.
  std::vector<Location> stack;
  // The number of locations that are left out in the middle of a very deep stack.
  std::size_t omitted_locations = 0;
  // Whether the instance is inferred from a constraint that may belong to a neighboring instance.
  bool is_instance_inferred = false;
  std::optional<Comparison> comparison;
  Listed<SignalValue> signals;  // The signals that the failed line or constraint reads.
  // Whether `signals` and `inputs` may be incomplete, because the calculation was too long to
  // trace, or because there is no program to tell where a hint (the result of a `<--`) comes from.
  bool may_lack_signals = false, may_lack_inputs = false;

  bool has_program = false, has_r1cs = false;  // Whether a .wasm and a .r1cs were given.
  std::optional<BrokenConstraint> constraint;
  // The number of broken constraints and, if there are several, the signals that occur in all of
  // them. Both are set only for Failure::constraint.
  std::size_t broken_count = 0;
  Listed<SignalValue> common_signals;

  Listed<SignalValue> instance_signals;  // The signals of the failing instance, stack[0].
  Listed<SignalValue> inputs;            // The inputs that the failure depends on.
  // The names of `inputs`, joined into ranges such as "main.siblings[0..19]".
  Listed<std::string> input_names;
  // The inputs that are not in the witness. It is unknown whether the failure depends on them.
  Listed<std::string> removed_inputs;
};

// Formats the explanation for people, without a final line feed. Long lists are shortened.
std::string to_text(const Explanation& explanation);
// Formats only the place of the failure, and the names of the inputs that it depends on.
std::string to_text_without_values(const Explanation& explanation);
// Returns the explanation as JSON of the type Explanation in clients/js/src/snarkjs/explain.ts.
nlohmann::ordered_json to_json(const Explanation& explanation);

}  // namespace zkp::prover::tools::explain::inline ZKP_CURVE
