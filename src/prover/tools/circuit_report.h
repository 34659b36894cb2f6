#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "prover/circom/formats/generic/sym.h"
#include "prover/engine/witness_program.h"

// The input and the result of `zkp r1cs check`.
namespace zkp::prover::tools::check {

inline constexpr std::uint32_t kMaxConstraints = 1 << 24;
inline constexpr std::chrono::seconds kDefaultTimeLimit{120};

struct GivenInputs {
  std::string file;
  circom::Inputs inputs;
};

// The reason for each finding that a team has accepted, by the finding's id.
using Accepted = std::map<std::string, std::string>;

struct SearchLimits {
  std::chrono::milliseconds time_limit = kDefaultTimeLimit;
  bool is_quick = false;  // Whether to skip the searches for examples, and for divisors that are 0.
};

// Only the constraints are needed. Errors have the subject of the file that has caused them.
struct CheckedCircuit {
  base::ByteView r1cs;
  std::string_view sym = {};
  const engine::WitnessProgram* program = nullptr;
  bool is_program_older = false;  // It may then be for an earlier version of the constraints.
  std::span<const GivenInputs> inputs = {};  // REQUIRES: it is empty without a program.
  Accepted accepted = {};
  SearchLimits options = {};
};

// A line at which the witness program has stopped.
struct FailedLine {
  std::string definition;  // The name of its template or function.
  std::uint32_t line = 0;
};

struct CircuitFinding {
  // An error is a fault that the witnesses prove. A warning is a pattern that is often one.
  enum class Severity : std::uint8_t { error, warning, undecided };
  Severity severity;
  std::string kind;              // docs/guides/checking-circuits.md lists the kinds.
  std::string id;                // It stays the same when other parts of the circuit change.
  std::string instance, signal;  // The first place. Without a .sym, the instance is empty.
  std::size_t count = 0;         // The number of signals with the same finding.
  std::string message, advice;   // Each is one line, and has no private values.
  // An example, or pairs with the same inputs. All but that of `rejected_witness` satisfy the constraints.
  std::vector<circom::Witness> witnesses = {};
  // These two help to find the line of the source.
  std::vector<std::string> copied_signals = {};
  std::optional<FailedLine> failed_line = {};
  std::string accepted_because = {};
  bool is_unused_public_signal =
      false;  // Whether each of its signals is public, and in no constraint.

  [[nodiscard]] bool is_accepted() const { return !accepted_because.empty(); }
};

enum class Verdict : std::uint8_t { proved_unique, not_unique, undecided };

struct OutputVerdict {
  std::string name;
  Verdict verdict;
};

struct CircuitReport {
  std::vector<OutputVerdict> outputs;
  std::vector<CircuitFinding> findings;  // The errors come first.
  std::vector<std::string> not_checked;
  std::vector<std::string> stale_ids;  // The accepted ids that no finding has.
  bool has_timed_out = false;
};

}  // namespace zkp::prover::tools::check
