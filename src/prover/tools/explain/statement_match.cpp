#include "prover/tools/explain/statement_match.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <utility>

#include "prover/tools/explain/names.h"

namespace zkp::prover::tools::explain::inline ZKP_CURVE {
namespace {

using Tokens = std::span<const std::string_view>;

constexpr std::size_t kMaxTokens = 256, kMaxChoices = 4096;

std::optional<std::uint64_t> number_of(std::string_view token) {
  std::uint64_t number = 0;
  const char* const end = token.data() + token.size();
  const auto [stopped, error] = std::from_chars(token.data(), end, number);
  return error == std::errc() && stopped == end ? std::optional(number) : std::nullopt;
}

// Returns a pseudorandom value for a wire. Different equations almost never agree on such samples.
Fr sample_of(std::uint32_t wire) {
  Fr value = Fr::from_standard(math::Uint256{wire});
  for (int i = 0; i < 8; ++i) value = value * value * value + Fr::from_standard(math::Uint256{7});
  return value;
}

Fr sample_of(const LinearCombination& sum) {
  Fr value;
  for (const ShownTerm& term : sum.terms.items) {
    value += term.wire == 0 ? term.coefficient : term.coefficient * sample_of(term.wire);
  }
  return value;
}

// A use of a signal in a statement.
struct Reference {
  std::string pattern;          // The name, with "[]" for each index that is not a plain number.
  std::vector<Fr> values = {};  // The samples of the wires that the reference may stand for.
  std::size_t chosen = 0;
};

// Returns whether the pattern names this signal, or an array or a bus that contains it.
bool is_named(std::string_view name, std::string_view pattern) {
  for (const char c : pattern) {
    if (c == ']') name.remove_prefix(std::min(name.find(']'), name.size()));
    if (!name.starts_with(c)) return false;
    name.remove_prefix(1);
  }
  return name.empty() || name[0] == '[' || name[0] == '.';
}

// Parses a statement by recursive descent, and evaluates it with the chosen sample of each signal.
class Equation {
 public:
  Equation(Tokens tokens, const std::set<std::string_view>& own_signals)
      : tokens_(tokens), own_signals_(own_signals) {}

  // Returns the references by their text. The first call of difference() collects them.
  std::map<std::string, Reference>& references() { return references_; }

  // Returns the left side minus the right side, or nothing if the statement has another form.
  std::optional<Fr> difference() {
    rest_ = tokens_;
    if (take("signal") && !take("output")) take("input");
    const Fr left = sum();
    if (!take("===") && !take("<==") && !take("==>")) return std::nullopt;
    const Fr right = sum();
    return is_understood_ && rest_.empty() ? std::optional(left - right) : std::nullopt;
  }

 private:
  std::string_view next() {
    if (rest_.empty()) return {};
    return std::exchange(rest_, rest_.subspan(1))[0];
  }

  bool take(std::string_view token) {
    return !rest_.empty() && rest_[0] == token && !next().empty();
  }

  Fr sum() {
    for (Fr value = product();;) {
      if (take("+")) {
        value += product();
      } else if (take("-")) {
        value = value - product();
      } else {
        return value;
      }
    }
  }

  Fr product() {
    Fr value = factor();
    while (take("*")) value = value * factor();
    return value;
  }

  Fr factor() {
    if (take("-")) return -factor();
    if (take("(")) {
      const Fr value = sum();
      if (!take(")")) is_understood_ = false;
      return value;
    }
    const std::string_view word = next();
    if (const auto number = number_of(word)) return Fr::from_standard(math::Uint256{*number});
    return signal(word);
  }

  // Reads up to the bracket that closes an index.
  std::string index() {
    std::string text;
    for (int depth = 0; !rest_.empty() && (depth > 0 || !take("]"));) {
      depth += (rest_[0] == "[" ? 1 : 0) - (rest_[0] == "]" ? 1 : 0);
      text += next();
    }
    return text;
  }

  Fr signal(std::string_view word) {
    std::string text(word), pattern(word);
    bool is_signal = own_signals_.contains(word);
    while (true) {
      if (take("[")) {
        const std::string inner = index();
        text += "[" + inner + "]";
        pattern += number_of(inner) ? "[" + inner + "]" : "[]";
      } else if (take(".")) {
        const std::string member = "." + std::string(next());
        text += member;
        pattern += member;
        is_signal = true;
      } else {
        break;
      }
    }
    if (!is_signal) is_understood_ = false;
    const Reference& reference = references_.try_emplace(text, Reference{pattern}).first->second;
    return reference.values.empty() ? Fr() : reference.values[reference.chosen];
  }

  Tokens tokens_, rest_;
  const std::set<std::string_view>& own_signals_;
  std::map<std::string, Reference> references_;
  bool is_understood_ = true;
};

std::vector<Fr> candidates_for(std::string_view pattern, std::string_view instance,
                               const std::map<std::uint32_t, std::string_view>& names) {
  std::vector<Fr> named, foreign;
  for (const auto& [wire, name] : names) {
    if (!is_below(name, instance)) {
      foreign.push_back(sample_of(wire));
    } else if (is_named(name.substr(instance.size() + 1), pattern)) {
      named.push_back(sample_of(wire));
    }
  }
  return named.empty() ? foreign : named;
}

}  // namespace

// Indices are not calculated, so this tries each choice of wires for the statement's signals.
Match match_statement(Tokens tokens, const std::set<std::string_view>& own_signals,
                      std::string_view instance, const BrokenConstraint& constraint) {
  Equation equation(tokens, own_signals);
  if (tokens.size() > kMaxTokens || !equation.difference()) return Match::unknown;
  std::map<std::uint32_t, std::string_view> names;
  for (const LinearCombination* sum : {&constraint.a, &constraint.b, &constraint.c}) {
    for (const ShownTerm& term : sum->terms.items) {
      if (term.wire != 0) names[term.wire] = term.signal;
    }
  }
  if (names.size() > equation.references().size()) return Match::different;
  std::size_t choices = 1;
  for (auto& [text, reference] : equation.references()) {
    reference.values = candidates_for(reference.pattern, instance, names);
    choices *= reference.values.size();
    if (choices > kMaxChoices) return Match::unknown;
  }
  const Fr wanted = sample_of(constraint.a) * sample_of(constraint.b) - sample_of(constraint.c);
  for (std::size_t choice = 0; choice < choices; ++choice) {
    std::size_t rest = choice;
    for (auto& [text, reference] : equation.references()) {
      reference.chosen = rest % reference.values.size();
      rest /= reference.values.size();
    }
    const std::optional<Fr> found = equation.difference();
    if (found == wanted || found == -wanted) return Match::same;
  }
  return Match::different;
}

}  // namespace zkp::prover::tools::explain::inline ZKP_CURVE
