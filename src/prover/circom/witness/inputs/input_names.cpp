#include "prover/circom/witness/inputs/input_names.h"

#include <algorithm>
#include <charconv>
#include <unordered_map>

#include <fmt/format.h>

#include "base/input_errors.h"
#include "prover/circom/witness/inputs/declared_inputs.h"
#include "prover/circom/witness/inputs/name_hash.h"

namespace zkp::prover::circom::witness {
namespace {

using base::Error;
using statement::Dimensions;
using statement::InputSignal;
using statement::InputSignals;

constexpr std::size_t kMaxNameBytes = 1024;
constexpr std::size_t kMaxIndices = 32;  // The maximum indices of one name in a .sym file.
// An array with more dimensions is described as one list, so that descriptions stay short.
constexpr std::size_t kMaxDimensions = 8;

// Returns whether the text is a valid signal name. A matching hash does not prove that.
bool is_name(std::string_view text) {
  const auto is_allowed = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' ||
           c == '$';
  };
  return !text.empty() && text.size() <= kMaxNameBytes && std::ranges::all_of(text, is_allowed);
}

class SignalIndex {
 public:
  explicit SignalIndex(std::span<const InputSignal> signals) {
    for (std::size_t i = 0; i < signals.size(); ++i) places_.emplace(signals[i].name_hash, i);
  }
  [[nodiscard]] std::optional<std::size_t> find(std::string_view name) const {
    const auto found = places_.find(hash_of_name(name));
    if (found == places_.end() || !is_name(name)) return std::nullopt;
    return found->second;
  }

 private:
  std::unordered_map<std::uint64_t, std::size_t> places_;
};

void report_missing(const InputSignal& signal, base::InputErrors& errors) {
  if (signal.name.empty()) {
    errors.add("", fmt::format("an input of {} is missing", values_text(signal.value_count)));
  } else {
    errors.add(base::pointer_to("", signal.name),
               fmt::format("is missing: want {}", values_text(signal.value_count)));
  }
}

// A line of a .sym file is "NUMBER,WIRE,COMPONENT,main.NAME[2][0]", or "...,main.NAME[2].FIELD".
struct SymbolLine {
  std::string_view name;
  Dimensions indices;
  bool is_bus = false;  // A bus has no `indices`.
};

std::optional<SymbolLine> parse_symbol(std::string_view line) {
  constexpr std::string_view kMain = "main.";
  SymbolLine symbol{.name = line.substr(std::min(line.rfind(',') + 1, line.size())), .indices = {}};
  if (!symbol.name.starts_with(kMain)) return std::nullopt;
  symbol.name.remove_prefix(kMain.size());
  symbol.name = symbol.name.substr(0, symbol.name.find_last_not_of(" \t") + 1);
  if (is_field(symbol.name)) return SymbolLine{outer_name(symbol.name), {}, true};
  std::string_view rest = symbol.name.substr(std::min(symbol.name.find('['), symbol.name.size()));
  symbol.name.remove_suffix(rest.size());
  while (!rest.empty()) {
    std::uint32_t index = 0;
    const char* const end = rest.data() + rest.size();
    const auto [stopped, error] = std::from_chars(rest.data() + 1, end, index);
    const bool is_index = rest[0] == '[' && error == std::errc{} && stopped != end &&
                          *stopped == ']' && index != UINT32_MAX;
    if (!is_index || symbol.indices.size() == kMaxIndices) return std::nullopt;
    symbol.indices.push_back(index);
    rest.remove_prefix(static_cast<std::size_t>(stopped + 1 - rest.data()));
  }
  return symbol;
}

bool has_size(const Dimensions& dimensions, std::uint32_t value_count) {
  std::uint64_t size = 1;
  for (const std::uint32_t dimension : dimensions) {
    size *= dimension;
    if (size > value_count) return false;
  }
  return size == value_count;
}

void set_name_and_dimensions(InputSignal& signal, std::string_view name,
                             const Dimensions& dimensions) {
  signal.name = name;
  signal.dimensions =
      dimensions.size() <= kMaxDimensions ? dimensions : Dimensions{signal.value_count};
}

// The values that the caller has given for one signal, or for all fields of one bus.
struct GivenSignal {
  std::string_view name;
  std::size_t value_count;
  Dimensions dimensions;
  bool has_fields = false;
};

std::vector<GivenSignal> join_fields(const Inputs& inputs) {
  std::vector<GivenSignal> joined;
  // The index of each bus in `joined`.
  std::unordered_map<std::string_view, std::size_t> buses;
  for (const Input& input : inputs) {
    if (!is_field(input.name)) {
      joined.push_back({input.name, input.values.size(), input.dimensions});
    } else if (!input.values.empty()) {
      const auto [place, is_new] = buses.emplace(outer_name(input.name), joined.size());
      if (is_new) joined.push_back({place->first, 0, {}, true});
      GivenSignal& bus = joined[place->second];
      bus.value_count += input.values.size();
      bus.dimensions = {static_cast<std::uint32_t>(bus.value_count)};
    }
  }
  return joined;
}

}  // namespace

base::Result<InputSignals> match_inputs(const Inputs& inputs, InputSignals signals) {
  if (signals.empty()) return signals;
  const SignalIndex signal_index(signals);
  // The name under which each signal is given.
  std::vector<std::string_view> given(signals.size());
  base::InputErrors errors;
  std::string snarkjs_text;
  for (const GivenSignal& input : join_fields(inputs)) {
    const auto place = signal_index.find(input.name);
    if (!place) {
      // snarkjs ignores a name without values.
      if (input.value_count == 0) continue;
      errors.add(base::pointer_to("", input.name), "the circuit has no input of this name");
      if (errors.count() == 1) snarkjs_text = snarkjs_size_text(input.name, input.value_count, 0);
      continue;
    }
    InputSignal& signal = signals[*place];
    if (given[*place] == input.name) {
      errors.add(base::pointer_to("", input.name), "is given twice: as a list and by its fields");
    } else if (!given[*place].empty()) {
      errors.add(base::pointer_to("", input.name),
                 "this input is given twice: another name has the same hash");
    } else if (input.value_count != signal.value_count) {
      errors.add(base::pointer_to("", input.name),
                 fmt::format("{} {}, want {}", input.has_fields ? "its fields have" : "has",
                             values_text(input.value_count), signal.value_count));
      if (errors.count() == 1)
        snarkjs_text = snarkjs_size_text(input.name, input.value_count, signal.value_count);
    } else if (signal.name.empty()) {
      set_name_and_dimensions(signal, input.name, input.dimensions);
    }
    given[*place] = input.name;
  }
  const bool given_inputs_are_valid = errors.count() == 0;
  std::size_t wanted_values = 0, missing_values = 0;
  for (std::size_t i = 0; i < signals.size(); ++i) {
    wanted_values += signals[i].value_count;
    if (!given[i].empty()) continue;
    missing_values += signals[i].value_count;
    report_missing(signals[i], errors);
  }
  if (errors.count() == 0) return signals;
  if (given_inputs_are_valid)
    snarkjs_text = snarkjs_missing_text(wanted_values - missing_values, wanted_values);
  Error error = base::as_wrong_input(errors.status()).error();
  if (!snarkjs_text.empty()) error.message += " " + snarkjs_text;
  return error;
}

std::vector<std::optional<math::Uint256>> known_public_signals(const Inputs& inputs,
                                                               std::span<const InputSignal> signals,
                                                               std::size_t count) {
  std::vector<std::optional<math::Uint256>> known(count);
  const SignalIndex signal_index(signals);
  for (const Input& input : inputs) {
    const auto place = signal_index.find(input.name);
    if (!place || signals[*place].number == 0) continue;
    std::size_t index = signals[*place].number - 1;
    for (const math::Uint256& value : input.values.reveal()) {
      if (index >= count) break;
      known[index++] = value;
    }
  }
  return known;
}

base::Result<InputSignals> match_symbols(std::string_view sym, InputSignals signals) {
  sym = sym.substr(0, kMaxSymbolFileBytes);
  const SignalIndex signal_index(signals);
  std::uint64_t missing = 0;  // The number of values whose lines have not been found yet.
  for (const InputSignal& signal : signals) missing += signal.value_count;
  std::vector<SymbolLine> found(signals.size());  // Here, `indices` collects the dimensions.
  // The signals of the main component come first, so that most lines are not read.
  while (!sym.empty() && missing > 0) {
    const std::string_view line = sym.substr(0, sym.find_first_of("\r\n"));
    sym.remove_prefix(std::min(line.size() + 1, sym.size()));
    const auto symbol = parse_symbol(line);
    const auto place = symbol ? signal_index.find(symbol->name) : std::nullopt;
    if (!place) continue;
    --missing;
    found[*place].name = symbol->name;
    Dimensions& dimensions = found[*place].indices;
    if (symbol->is_bus) {
      dimensions.resize(1);
      ++dimensions[0];
      continue;
    }
    dimensions.resize(symbol->indices.size());
    for (std::size_t i = 0; i < symbol->indices.size(); ++i) {
      dimensions[i] = std::max(dimensions[i], symbol->indices[i] + 1);
    }
  }
  bool is_complete = missing == 0;
  for (std::size_t i = 0; i < signals.size(); ++i) {
    is_complete &= !found[i].name.empty() && has_size(found[i].indices, signals[i].value_count);
    set_name_and_dimensions(signals[i], found[i].name, found[i].indices);
  }
  if (is_complete) return signals;
  return fault_in(base::Subject::sym, base::Reason::mismatch,
                  "its signals are not the inputs of the witness program");
}

}  // namespace zkp::prover::circom::witness
