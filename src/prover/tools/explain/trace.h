#pragma once

#include <optional>
#include <set>
#include <stop_token>
#include <string>
#include <vector>

#include "base/result.h"
#include "base/secret.h"
#include "prover/circom/witness/program.h"
#include "prover/tools/explain/explanation.h"
#include "prover/tools/explain/origins.h"

// Runs a witness program, and records where each value comes from and where the program fails.
namespace zkp::prover::tools::explain::inline ZKP_CURVE {

// A template or a function that is running.
struct ActiveCall {
  std::uint32_t function = 0;  // The function's position in the program's code.
  // The instance of a template, which is unset for a function. For circom 2, it is the label of the
  // instance's first signal. For circom 0.5, it is the number of the component.
  std::optional<std::uint32_t> instance;
  std::uint32_t line = 0;  // The line in the source, or 0 if the program does not report it.
};

// The first failure of a program, which this module calls its stop.
struct Stop {
  Failure failure = Failure::assertion;
  std::vector<ActiveCall> calls;        // The call stack, beginning with `main`.
  std::string file;                     // Only programs of circom 0.5 report the source file.
  Origins::Id origin = Origins::kNone;  // The origin of the tested value.
  std::optional<Comparison> comparison;
};

struct TracedRun {
  std::optional<Stop> stop;  // The stop is unset if the program has run to its end.
  Origins origins;
  // The following vectors are indexed by label. The first two hold the state at the stop, if there
  // is one. An unassigned signal has the origin kNone, unless the program has read its initial 0.
  std::vector<Origins::Id> signal_origins;
  base::SecretVector<math::Uint256> values;
  // A signal's original is the first signal of which it is a plain copy, or else itself.
  std::vector<Label> originals;
  // The signals that an assertion requires to equal a constant. Only a trace of polynomials has them.
  std::set<Label> fixed_signals = {};
  // Whether a sum, a product or a comparison with another signal reads an original. Only such a trace sets it.
  std::vector<bool> is_operand = {};

  [[nodiscard]] bool is_assigned(Label label) const {
    return label == 0 || signal_origins[label] != Origins::kNone;
  }
};

struct TraceOptions {
  // Whether to continue after a failed assertion, to learn which later signals are copies of
  // assigned ones. circom often gives the wire to such a copy instead of the original.
  bool finds_later_copies = false;
  // Whether to record only sums and products of signals. Each other calculation has the origin
  // kUnknown. Such a trace goes as far past failures as it can, and has no Stop.
  bool only_polynomials = false;
  std::stop_token stop = {};  // The token cancels the trace. It is unrelated to Stop.
  circom::Limits limits = {};
  std::uint64_t max_steps =
      UINT64_MAX;  // The trace ends after this many operations, as at a failure.
  Origins::Id max_origins = Origins::kDefaultMaxSize;  // The size limit of TracedRun::origins.
};

// Traces one calculation. Fails with failed_precondition if the layout of the program's memory is
// unknown, and otherwise like circom::witness::calculate(), except for the failures that a Stop
// describes.
base::Result<TracedRun> trace(const circom::witness::Program& program, const circom::Inputs& inputs,
                              const TraceOptions& options);

}  // namespace zkp::prover::tools::explain::inline ZKP_CURVE
