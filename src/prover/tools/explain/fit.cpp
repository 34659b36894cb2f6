#include "prover/tools/explain/fit.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "prover/circom/witness/inputs/name_hash.h"

namespace zkp::prover::tools::explain::inline ZKP_CURVE {
namespace {

using base::Subject;
using circom::Symbol;

constexpr std::string_view kMainPrefix = "main.";
constexpr const char* kOtherCircuit = "it is of another circuit, or of another version of it";
constexpr const char* kOtherLevel =
    "it was compiled with another of --O0, --O1 and --O2, or from another version of the circuit";

// The properties on which all files of a circuit must agree.
struct CircuitSizes {
  const char* file;
  std::uint64_t signal_count;  // This count includes the constant 1. It is 0 if unknown.
  std::uint64_t wire_count;
  std::vector<std::uint64_t> labels;  // The label of each wire, or empty if they are unknown.
};

CircuitSizes shape_of(const circom::ConstraintSystem& system) {
  // The label count of a file without labels is meaningless.
  const bool has_labels = !system.wire_labels.empty() || system.label_count >= system.wire_count;
  return {"constraint system", has_labels ? system.label_count : 0, system.wire_count,
          system.wire_labels};
}

CircuitSizes shape_of(const circom::witness::Image& program) {
  CircuitSizes shape{"witness program", 0, program.witness_size, {}};
  if (!program.signals) return shape;
  shape.signal_count = program.signals->count;
  const base::Bytes labels = circom::witness::initial_bytes(
      program.data, program.signals->labels_address, 4 * program.witness_size);
  for (std::size_t at = 0; at < labels.size(); at += 4) {
    shape.labels.push_back(base::load_le<std::uint32_t>(&labels[at]));
  }
  return shape;
}

base::Error mismatch(Subject subject, std::string_view text) {
  return base::fault_in(subject, base::Reason::mismatch, text);
}

base::Status check_counts(Subject subject, const CircuitSizes& shape, const CircuitSizes& other) {
  if (shape.signal_count != other.signal_count && shape.signal_count != 0 &&
      other.signal_count != 0) {
    return mismatch(subject,
                    fmt::format("it has {} signals, and the {} has {}: {}", shape.signal_count - 1,
                                other.file, other.signal_count - 1, kOtherCircuit));
  }
  if (shape.wire_count == other.wire_count) return {};
  return mismatch(subject, fmt::format("it has {} wires, and the {} has {}: {}", shape.wire_count,
                                       other.file, other.wire_count, kOtherLevel));
}

base::Error other_signal(Subject subject, std::size_t wire, const CircuitSizes& other) {
  return mismatch(subject, fmt::format("its wire {} is another signal than in the {}: {}", wire,
                                       other.file, kOtherLevel));
}

base::Status check_symbols(std::span<Symbol> symbols, const CircuitSizes& other) {
  std::size_t same = 0;  // The number of leading wires that are the same signals in both files.
  while (same < other.labels.size() && other.labels[same] < symbols.size() &&
         symbols[static_cast<Label>(other.labels[same])].wire == same) {
    ++same;
  }
  CircuitSizes shape{"symbols", symbols.size(), 1, {}};
  for (Symbol& symbol : symbols) {
    if (same == other.wire_count && symbol.wire >= same) symbol.wire.reset();
    if (symbol.wire) shape.wire_count = std::max(shape.wire_count, *symbol.wire + std::uint64_t{1});
  }
  ZKP_CHECK(check_counts(Subject::sym, shape, other));
  if (same < other.labels.size()) return other_signal(Subject::sym, same, other);
  std::vector<bool> is_named(static_cast<std::size_t>(shape.wire_count));
  for (const Symbol& symbol : symbols) is_named[symbol.wire.value_or(0)] = true;
  const auto gap = std::find(is_named.begin(), is_named.end(), false);
  if (gap == is_named.end()) return {};
  return mismatch(Subject::sym, fmt::format("it has no name for wire {}: {}",
                                            gap - is_named.begin(), kOtherLevel));
}

// Returns the name of an input signal without "main.", if the program declares that input.
std::optional<std::string_view> input_name(Symbols symbols, const circom::witness::Image& program,
                                           Label label) {
  if (label >= symbols.size() || !symbols[label].name.starts_with(kMainPrefix)) return std::nullopt;
  const std::string_view name = symbols[label].name.substr(kMainPrefix.size());
  const auto* input =
      program.inputs.find(circom::witness::hash_of_name(circom::witness::outer_name(name)));
  if (input == nullptr || label - input->signal >= input->size) return std::nullopt;
  return name;
}

}  // namespace

base::Status fit_symbols(std::span<Symbol> symbols, const circom::witness::Image& program) {
  ZKP_CHECK(check_symbols(symbols, shape_of(program)));
  for (const circom::witness::DeclaredInput& input : program.inputs.all()) {
    if (input_name(symbols, program, input.signal)) continue;
    return mismatch(Subject::sym,
                    fmt::format("the witness program has other inputs: {}", kOtherCircuit));
  }
  return {};
}

base::Status fit_symbols(std::span<Symbol> symbols, const circom::ConstraintSystem& system) {
  return check_symbols(symbols, shape_of(system));
}

base::Status check_fit(const circom::ConstraintSystem& system,
                       const circom::witness::Image& program) {
  const CircuitSizes shape = shape_of(system), other = shape_of(program);
  ZKP_CHECK(check_counts(Subject::r1cs, shape, other));
  for (std::size_t wire = 0; wire < std::min(shape.labels.size(), other.labels.size()); ++wire) {
    if (shape.labels[wire] != other.labels[wire]) return other_signal(Subject::r1cs, wire, other);
  }
  return {};
}

std::vector<std::string_view> name_missing_inputs(Symbols symbols,
                                                  const circom::witness::Image& program,
                                                  const circom::Inputs& inputs) {
  std::vector<bool> is_missing(symbols.size());
  const auto mark = [&](const circom::witness::DeclaredInput& input, bool value) {
    const bool exists = std::uint64_t{input.signal} + input.size <= symbols.size();
    for (Label i = 0; exists && i < input.size; ++i) is_missing[input.signal + i] = value;
    return exists;
  };
  for (const circom::witness::DeclaredInput& input : program.inputs.all()) {
    if (!mark(input, true)) return {};
  }
  std::set<std::string_view> partly_given_buses;
  for (const circom::Input& input : inputs) {
    const auto* declared = program.inputs.find(circom::witness::hash_of_name(input.name));
    if (declared == nullptr || input.values.empty()) continue;
    mark(*declared, false);
    partly_given_buses.insert(circom::witness::outer_name(input.name));
  }
  std::vector<std::string_view> names;
  for (Label label = 0; label < symbols.size(); ++label) {
    if (!is_missing[label]) continue;
    const auto full = input_name(symbols, program, label);
    if (!full) return {};
    std::string_view name = circom::witness::outer_name(*full);
    if (partly_given_buses.contains(name))
      name = full->substr(0, full->find('[', full->rfind('.')));
    if (names.empty() || names.back() != name) names.push_back(name);
  }
  return names;
}

}  // namespace zkp::prover::tools::explain::inline ZKP_CURVE
