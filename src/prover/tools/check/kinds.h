#pragma once

#include "prover/tools/circuit_report.h"

// The kinds of findings. In a message, {0} stands for the signals, and {1} for the details.
namespace zkp::prover::tools::check {

struct Kind {
  const char* name;
  CircuitFinding::Severity severity;
  const char* message;
  const char* advice;
};

namespace kinds {

using enum CircuitFinding::Severity;

inline constexpr const char* kConstrainIt =
    "Assign the signal with <==, or add constraints that only the right value satisfies.";
inline constexpr const char* kCheckAlias =
    "Use Num2Bits_strict or fewer bits, and keep each part of a number below the weight of the "
    "next.";

inline constexpr Kind kFreeOutput{"not_unique", error,
                                  "The constraints do not determine {0}. With the same inputs, a "
                                  "prover can get other values for {1}.",
                                  kConstrainIt};
inline constexpr Kind kZeroDivisor{
    "not_unique", error,
    "{0} is a quotient, and is free if its divisor is 0. With such inputs, a prover can get other "
    "values for {1}.",
    "Constrain the divisor to be nonzero, for example with IsZero. For a point, check that it is "
    "on its curve and has the right order."};
inline constexpr Kind kSecondRoot{"not_unique", error,
                                  "{0} is a root of a quadratic equation that has two. With the "
                                  "same inputs, a prover can get other values for {1}.",
                                  "Exclude one root, for example with a range check."};
inline constexpr Kind kSecondDigits{"not_unique", error,
                                    "{0} is a digit of a number that can be written in two ways. "
                                    "With the same inputs, a prover can get other values for {1}.",
                                    kCheckAlias};
inline constexpr Kind kRejectedWitness{
    "rejected_witness", error,
    "The witness program accepts {1}, but its witness violates a constraint on {0}. An honest "
    "prover gets no proof.",
    "Make the value that <-- assigns fit the constraint, or compile all files again. `zkp wtns "
    "debug --r1cs` shows the constraint."};
inline constexpr Kind kMissingConstraint{
    "missing_constraint", error,
    "The witness program refuses {1}, but the constraints accept these inputs. A prover with "
    "another program gets a proof.",
    "Neither assert() nor <-- adds a constraint. Write the rule with === or a comparator, and "
    "assign its signals with <==."};

inline constexpr Kind kOnlyAsserted{
    "only_asserted", warning,
    "The constraints accept inputs that the witness program "
    "refuses ({1}). A prover with another program gets a proof for them.",
    kMissingConstraint.advice};
inline constexpr Kind kUnconstrainedConstant{
    "only_asserted", warning,
    "The witness program requires {0} to equal a constant, but no constraint ties it to what it is "
    "calculated from. A prover can skip this check.",
    "Look for a <-- that assigns it, and for an assert() in the place of ===."};
inline constexpr Kind kFreeSignal{"free_signal", warning,
                                  "No constraint determines {0}. A prover can choose it, and so "
                                  "bypass what it should be computed from.",
                                  kConstrainIt};
inline constexpr Kind kUnprovedSignal{"free_signal", warning,
                                      "The check has found no constraint that determines {0}. If "
                                      "there is none, a prover can choose it.",
                                      kConstrainIt};
inline constexpr Kind kUnconstrainedFormula{
    "free_signal", warning,
    "The witness program calculates {0} from other signals, but the check has found no constraint "
    "that does. "
    "A prover may be able to choose it.",
    kConstrainIt};
inline constexpr Kind kFreeOrStandIn{
    "free_signal", warning,
    "No constraint determines {0}. Unless circom has put it in the place of a private input, a "
    "prover can choose it.",
    "Compile the circuit with --O0 for this check, so that all inputs keep their wires."};
inline constexpr Kind kUnusedOutput{"free_signal", warning,
                                    "No constraint has the output {0}. Unless it merely repeats "
                                    "private inputs, a prover can give it any value.",
                                    kConstrainIt};
inline constexpr Kind kUnusedInput{
    "unused_input", warning,
    "No output and no check of the compiled circuit depends on {0}. A proof says nothing about it.",
    "Look for a <-- or an assert() that uses it, and for a result that nothing constrains. If a "
    "public input only names a recipient, constrain its square. circom also removes a private "
    "input "
    "that equals another signal, or with --O2 a sum of others. --O0 keeps it."};
inline constexpr Kind kUnboundedOperand{
    "unbounded_operand", warning,
    "{0} is compared, but has no range check. Unless other constraints exclude it, a number just "
    "below the field's prime passes as a small one.",
    "Pass both operands of a comparator through Num2Bits first."};
inline constexpr Kind kUnboundedTerm{"unbounded_term", warning,
                                     "{0} is a term in a sum of amounts, but has no range check. A "
                                     "prover can make it negative, and the other amounts larger.",
                                     "Pass each term of the sum through Num2Bits."};
inline constexpr Kind kSelectorNotBit{
    "selector_not_bit", warning,
    "{0} selects one of two values, but need not be a bit. A prover can mix the two, so that other "
    "inputs give the same result.",
    "Add s * (s - 1) === 0 for the selector s."};
inline constexpr Kind kOverlappingValues{
    "overlapping_values", warning,
    "{0} is packed into a number, but can be larger than its place. A prover can give other inputs "
    "with the same number.",
    "Pass each part through Num2Bits with the width of its place."};
inline constexpr Kind kAliasedBits{"aliased_bits", warning,
                                   "{0} is a bit of a number that can exceed the field's prime r. "
                                   "A prover can give the bits of x + r for x.",
                                   kCheckAlias};
inline constexpr Kind kUnusedVerdict{
    "unused_verdict", warning,
    "{0} is the result of a comparison, and nothing uses it. A "
    "prover need not pass that comparison.",
    "If the comparison matters, constrain its result, for example with === 1."};
inline constexpr Kind kUnusedResult{
    "unused_result", warning,
    "{0} is the result of a long calculation, such as a hash, and nothing uses it. A proof says "
    "nothing about its value.",
    "If the result should equal a root or a commitment, constrain it with ===."};
inline constexpr Kind kLooseBit{
    "free_signal", warning,
    "{0} must be a bit, but is in no other constraint. If it belongs to a range check, that checks "
    "nothing.",
    "Constrain the sum of the bits to equal the number, as Num2Bits does."};
inline constexpr Kind kOptionalCheck{"optional_check", warning,
                                     "The private input {0} multiplies a check. A prover can make "
                                     "that factor 0, which switches the check off.",
                                     "Pass the constant 1, or derive it from a public signal."};

inline constexpr const char* kUndecidedMessage =
    "The proof that the inputs determine {1} stopped at {0}.";
inline constexpr Kind kUndecidedDivisor{
    "undecided", undecided,
    "The proof that the inputs determine {1} stopped at {0}, a quotient whose divisor may be 0.",
    "Check by hand that the divisor is never 0, or constrain it to be nonzero."};
inline constexpr Kind kUndecidedOther{
    "undecided", undecided, kUndecidedMessage,
    "Check by hand that the constraints allow this signal only one value."};
inline constexpr Kind kUndecidedWithoutInputs{
    "undecided", undecided, kUndecidedMessage,
    "Give valid inputs to `zkp r1cs check --inputs`, from which the search for a second witness "
    "can start."};
inline constexpr Kind kUndecidedOptimised{
    "undecided", undecided, kUndecidedMessage,
    "Compile the circuit with --O1 for this check, because --O2 mixes its constraints."};
inline constexpr Kind kUndecidedStandIn{
    "undecided", undecided,
    "The proof that the inputs determine {1} stopped at {0}. circom has removed private inputs, "
    "and may have put other signals in their place.",
    "Compile the circuit with --O0 for this check, so that all inputs keep their wires."};
inline constexpr Kind kUndecidedInTime{
    "undecided", undecided, "The time ran out before {0} was decided.", "Raise --time-limit."};

}  // namespace kinds
}  // namespace zkp::prover::tools::check
