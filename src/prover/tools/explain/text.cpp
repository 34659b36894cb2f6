#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "prover/tools/explain/explanation.h"
#include "prover/tools/explain/names.h"

// Implements to_text() of explanation.h.
namespace zkp::prover::tools::explain::inline ZKP_CURVE {
namespace {

constexpr std::size_t kMaxShownSignals = 16, kMaxShownTerms = 8, kMaxShownNames = 40;
constexpr const char* kTooLong = "the calculation is too long to follow all values";
constexpr const char* kNoHints = "a .r1cs does not tell where the value of a `<--` comes from";

using Lines = std::vector<std::string>;

bool is_negative(const Fr& value) {
  return math::less_than((-value).to_standard(), value.to_standard());
}

// A value just below r is usually the result of a subtraction, so it is shown as negative.
std::string value_text(const Fr& value) {
  const math::Uint256 negated = (-value).to_standard();
  const bool is_near_r = is_negative(value) && negated[2] == 0 && negated[3] == 0;
  return is_near_r ? "-" + (-value).to_decimal() : value.to_decimal();
}

// A coefficient's sign, and the text of its magnitude.
struct SignedText {
  bool is_negative = false;
  std::string text;
};

// Formats a coefficient, as a fraction if that is short. Fractions arise because circom's --O2
// divides constraints by their coefficients, which are usually small numbers or powers of two.
SignedText factor_of(const Fr& coefficient) {
  constexpr int kMaxDoublings = 240, kMaxOdd = 255;
  static_assert(kMaxDoublings + 8 < Fr::kBits, "every denominator must be less than r");
  const auto magnitude = [](const Fr& value) { return is_negative(value) ? -value : value; };
  Fr power = Fr::one();
  for (int doublings = 0; doublings <= kMaxDoublings; ++doublings, power += power) {
    Fr denominator = power;
    for (int odd = 1; odd <= kMaxOdd; odd += 2, denominator += power + power) {
      const Fr numerator = coefficient * denominator;
      const math::Uint256 limbs = magnitude(numerator).to_standard();
      if (limbs[2] != 0 || limbs[3] != 0) continue;
      return {is_negative(numerator),
              magnitude(numerator).to_decimal() +
                  (denominator.is_one() ? "" : "/" + denominator.to_decimal())};
    }
  }
  return {is_negative(coefficient), magnitude(coefficient).to_decimal()};
}

std::string sum_text(const LinearCombination& sum) {
  const std::vector<ShownTerm>& terms = sum.terms.items;
  std::vector<std::string_view> names;
  for (const ShownTerm& term : terms) names.push_back(term.signal);
  const std::vector<std::size_t> shown = choose_shown(names, kMaxShownTerms);
  std::string text;
  for (const std::size_t i : shown) {
    const auto [subtracts, factor] = factor_of(terms[i].coefficient);
    text += text.empty() ? (subtracts ? "-" : "") : (subtracts ? " - " : " + ");
    if (terms[i].wire == 0) {
      text += factor;
    } else {
      text += (factor == "1" ? "" : factor + "*") + terms[i].signal;
    }
  }
  const std::size_t omitted = terms.size() - shown.size() + sum.terms.omitted;
  if (omitted > 0) text += fmt::format(" + ({} more term{})", omitted, omitted == 1 ? "" : "s");
  return text.empty() ? "0" : text;
}

std::string names_text(const Listed<std::string>& names) {
  const auto shown = std::span(names.items).first(std::min(names.items.size(), kMaxShownNames));
  const std::size_t omitted = names.items.size() - shown.size() + names.omitted;
  return fmt::format("{}{}", fmt::join(shown, ", "),
                     omitted > 0 ? fmt::format(" and {} more", omitted) : "");
}

void add_signals(Lines& lines, const Listed<SignalValue>& signals, const char* without_value = "") {
  std::vector<std::string_view> names;
  for (const SignalValue& signal : signals.items) names.push_back(signal.name);
  const std::vector<std::size_t> shown = choose_shown(names, kMaxShownSignals);
  std::size_t omitted = names.size() - shown.size() + signals.omitted;
  const bool is_long = omitted > 0;  // Such a list does not repeat the elements of arrays.
  for (const std::size_t i : shown) {
    const auto& [name, value] = signals.items[i];
    std::string line = value ? fmt::format("  {} = {}", name, value_text(*value))
                             : fmt::format("  {} {}", name, without_value);
    if (is_long && name.ends_with(']') && std::ranges::count(lines, line) > 0) {
      ++omitted;
    } else {
      lines.push_back(std::move(line));
    }
  }
  if (omitted > 0) lines.push_back(fmt::format("  ({} more)", omitted));
}

// A check that a number is the sum of its bits, as in circomlib's Num2Bits.
struct RangeCheck {
  const SignalValue& number;
  std::size_t bits;
};

std::optional<RangeCheck> find_range_check(const Explanation& explanation) {
  constexpr std::size_t kMinBits = 2;
  const auto& comparison = explanation.comparison;
  if (!comparison || comparison->op != "==" || explanation.may_lack_signals) return std::nullopt;
  const SignalValue* number = nullptr;
  std::size_t bits = 0;
  Fr sum, weight = Fr::one();
  for (const SignalValue& signal : explanation.signals.items) {
    if (!signal.value) return std::nullopt;
    if (signal.value->is_zero() || signal.value->is_one()) {
      sum += *signal.value * weight;
      weight += weight;
      ++bits;
    } else if (std::exchange(number, &signal) != nullptr) {
      return std::nullopt;
    }
  }
  if (number == nullptr || bits < kMinBits ||
      math::bit_length(number->value->to_standard()) <= bits)
    return std::nullopt;
  const auto sides = std::tie(comparison->left, comparison->right);
  if (sides != std::tie(sum, *number->value) && sides != std::tie(*number->value, sum))
    return std::nullopt;
  return RangeCheck{*number, bits};
}

void add_stack(Lines& lines, const Explanation& explanation) {
  const Failure failure = explanation.failure;
  lines.push_back(fmt::format("{} {} {}",
                              failure == Failure::assertion    ? "An assertion fails"
                              : failure == Failure::constraint ? "A constraint fails"
                                                               : "A division by zero occurs",
                              explanation.is_instance_inferred ? "in or next to" : "in",
                              explanation.stack[0].instance));
  for (const Location& location : explanation.stack) {
    const bool follows_gap = explanation.omitted_locations > 0 &&
                             &location == &explanation.stack[explanation.stack.size() / 2];
    if (follows_gap) lines.push_back(fmt::format("  ({} more)", explanation.omitted_locations));
    std::string line = "  " + location.instance;
    if (!location.name.empty()) {
      line += fmt::format(", {} {}", location.is_function ? "function" : "template", location.name);
    }
    if (!location.file.empty()) line += ", " + location.file;
    if (location.line != 0) {
      line += fmt::format("{}{}", location.file.empty() ? ", line " : ":", location.line);
    }
    if (line.size() > location.instance.size() + 2) lines.push_back(std::move(line));
    if (!location.source.empty()) lines.push_back("      " + location.source);
  }
  std::set<std::string_view> newer_files;
  for (const Location& location : explanation.stack) {
    if (!location.is_file_newer || !newer_files.insert(location.file).second) continue;
    lines.push_back(
        fmt::format("{} is newer than circom's files, so its lines may be wrong. Compile it again.",
                    location.file));
  }
}

void add_check(Lines& lines, const Explanation& explanation) {
  lines.emplace_back();
  if (const auto& comparison = explanation.comparison) {
    lines.push_back(fmt::format("It requires {} {} {}", value_text(comparison->left),
                                comparison->op, value_text(comparison->right)));
  }
  const bool is_assertion = explanation.failure == Failure::assertion;
  if (!explanation.signals.items.empty()) {
    lines.emplace_back(is_assertion ? "It reads:" : "The divisor comes from:");
    add_signals(lines, explanation.signals);
  } else if (!explanation.may_lack_signals) {
    lines.emplace_back("It reads no signal.");
  }
  if (explanation.may_lack_signals) {
    lines.push_back(fmt::format("It is unknown which {}signals it reads: {}.",
                                explanation.signals.items.empty() ? "" : "other ", kTooLong));
  }
}

Listed<SignalValue> signals_in(const BrokenConstraint& constraint) {
  Listed<SignalValue> signals;
  std::set<std::string_view> names;
  for (const LinearCombination* sum : {&constraint.a, &constraint.b, &constraint.c}) {
    for (const ShownTerm& term : sum->terms.items) {
      const bool is_new = names.insert(term.signal).second;
      if (term.wire != 0 && is_new) signals.items.push_back({term.signal, term.value});
    }
    signals.omitted += sum->terms.omitted;
  }
  return signals;
}

void add_constraint(Lines& lines, const BrokenConstraint& constraint) {
  const auto& [index, a, b, c, is_simplified] = constraint;
  lines.emplace_back();
  lines.push_back(fmt::format("Constraint {}{} does not hold:", index,
                              is_simplified ? ", into which circom has simplified it," : ""));
  if (a.terms.items.empty() || b.terms.items.empty()) {
    lines.push_back(fmt::format("  {} = 0", sum_text(c)));
    lines.push_back(fmt::format("  {} != 0", value_text(c.value)));
  } else {
    lines.push_back(fmt::format("  ({}) * ({}) = {}", sum_text(a), sum_text(b), sum_text(c)));
    lines.push_back(fmt::format("  ({}) * ({}) != {}", value_text(a.value), value_text(b.value),
                                value_text(c.value)));
  }
  add_signals(lines, signals_in(constraint));
}

void add_inputs(Lines& lines, const Explanation& explanation) {
  lines.emplace_back();
  if (!explanation.inputs.items.empty()) {
    lines.push_back("It depends on the inputs " + names_text(explanation.input_names));
    add_signals(lines, explanation.inputs);
  } else if (!explanation.may_lack_inputs) {
    lines.emplace_back("It depends on no input.");
  }
  if (explanation.may_lack_inputs) {
    lines.push_back(fmt::format("It is unknown on which {}inputs it depends: {}.",
                                explanation.inputs.items.empty() ? "" : "other ",
                                explanation.has_program ? kTooLong : kNoHints));
  }
  if (explanation.removed_inputs.items.empty()) return;
  lines.push_back("It may also depend on inputs that circom has removed from the witness: " +
                  names_text(explanation.removed_inputs));
}

}  // namespace

std::string to_text_without_values(const Explanation& explanation) {
  Lines lines;
  add_stack(lines, explanation);
  if (!explanation.inputs.items.empty()) {
    lines.push_back("It depends on the inputs " + names_text(explanation.input_names));
  }
  lines.emplace_back(
      "With `zkp` in place of `snarkjs`, this command also shows the private values.");
  return fmt::format("{}", fmt::join(lines, "\n"));
}

std::string to_text(const Explanation& explanation) {
  const bool has_stopped = explanation.failure != Failure::constraint;
  Lines lines;
  add_stack(lines, explanation);
  if (const auto range = find_range_check(explanation)) {
    lines.emplace_back();
    lines.push_back(fmt::format("{} = {} does not fit {} bits.", range->number.name,
                                value_text(*range->number.value), range->bits));
    add_inputs(lines, explanation);
    return fmt::format("{}", fmt::join(lines, "\n"));
  }
  if (has_stopped) add_check(lines, explanation);
  if (explanation.constraint) {
    add_constraint(lines, *explanation.constraint);
  } else if (explanation.has_r1cs && explanation.failure == Failure::assertion) {
    const bool may_be_constraint = explanation.comparison && explanation.comparison->op == "==" &&
                                   !explanation.stack[0].is_function;
    lines.emplace_back(
        may_be_constraint
            ? "No constraint fits this line. It may be an assert(), circom may have "
              "simplified the constraint away, or the .r1cs may be of another circuit."
            : "It is an assert(), which makes no constraint.");
  }
  if (explanation.broken_count > 1) {
    const bool has_overlap = !explanation.common_signals.items.empty();
    lines.push_back(fmt::format("{} constraints do not hold{}", explanation.broken_count,
                                has_overlap ? ", and all of them have:" : "."));
    add_signals(lines, explanation.common_signals);
  }
  if (explanation.has_program && !has_stopped) {
    lines.emplace_back();
    lines.emplace_back(
        "The program has accepted these inputs, so the .wasm and the .r1cs may be of different "
        "circuits.");
    lines.emplace_back(
        "If they are from one run of circom, the program does not check this constraint, and an "
        "input "
        "or the value of a `<--` is wrong.");
  }
  if (!explanation.instance_signals.items.empty()) {
    lines.emplace_back();
    lines.push_back(fmt::format("The signals of {}:", explanation.stack[0].instance));
    add_signals(lines, explanation.instance_signals,
                has_stopped ? "is not assigned yet" : "is not in the witness");
  }
  add_inputs(lines, explanation);
  return fmt::format("{}", fmt::join(lines, "\n"));
}

}  // namespace zkp::prover::tools::explain::inline ZKP_CURVE
