#pragma once

#include <set>
#include <span>
#include <string_view>

#include "prover/explain/explanation.h"

namespace zkp::prover::explain {

enum class Match : std::uint8_t {
  same,
  different,
  unknown,  // The statement has more than signals, numbers, `+`, `-` and `*`, or is too large.
};

// Tells whether a statement of an instance's template is the same equation as the constraint.
// `own_signals` has the names of the template's signals. A signal of the statement that the
// constraint lacks may stand for one outside the instance, because circom replaces copies.
Match match_statement(std::span<const std::string_view> tokens,
                      const std::set<std::string_view>& own_signals, std::string_view instance,
                      const BrokenConstraint& constraint);

}  // namespace zkp::prover::explain
