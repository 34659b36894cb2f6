#include "prover/circom/witness/inputs/declared_inputs.h"

#include <algorithm>
#include <bit>
#include <map>
#include <optional>

#include <fmt/format.h>

#include "base/heap_sort.h"
#include "prover/circom/witness/inputs/name_hash.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {
namespace {

// A slot of the hash table holds the hash of a name (u64), the signal's number (u32) and, since
// circom 2.0.4, its count of values (u32). Signals are numbered from 1, and 0 marks an empty slot.
// There are 256 slots, or the next power of two if there are more names.
// Source: code_producers/src/wasm_elements in github.com/iden3/circom.
constexpr std::size_t kSlotBytes = 16, kOldSlotBytes = 12;
constexpr std::size_t kMinSlots = 256;
// Real circuits have far fewer inputs. The limit keeps a circuit's public description short.
constexpr std::size_t kMaxShownSignals = 1024;

std::optional<std::size_t> slot_bytes(std::size_t table_bytes) {
  for (const std::size_t bytes : {kSlotBytes, kOldSlotBytes}) {
    const std::size_t slots = table_bytes / bytes;
    if (slots >= kMinSlots && std::has_single_bit(slots) && table_bytes % bytes == 0) return bytes;
  }
  return std::nullopt;
}

// Sorts the inputs so that a bus comes before its fields.
void sort_by_position(std::vector<DeclaredInput>& inputs) {
  base::heap_sort(inputs, {}, [](const DeclaredInput& input) {
    return std::pair(input.position, -std::int64_t{input.size});
  });
}

base::Error wrong_inputs(const std::string& message) {
  return base::Error{base::ErrorCode::invalid_argument, message}.with(base::Reason::wrong_input,
                                                                      base::Subject::inputs);
}

}  // namespace

DeclaredInputs::DeclaredInputs(std::vector<DeclaredInput> inputs, std::uint32_t value_count)
    : value_count_(value_count) {
  std::erase_if(inputs, [](const DeclaredInput& input) { return input.size == 0; });
  sort_by_position(inputs);
  std::uint64_t end = 0;
  for (const DeclaredInput& input : inputs) {
    if (input.position == end) end += input.size;
    if (std::uint64_t{input.position} + input.size > end) return;
  }
  if (end != value_count) return;
  base::heap_sort(inputs, {}, &DeclaredInput::name_hash);
  inputs_ = std::move(inputs);
  are_known_ = true;
}

DeclaredInputs DeclaredInputs::from_hash_table(base::ByteView table, std::uint32_t value_count) {
  const auto bytes = slot_bytes(table.size());
  if (!bytes) return {};
  const bool has_sizes = *bytes == kSlotBytes;
  std::vector<DeclaredInput> inputs;
  for (; !table.empty(); table = table.subspan(*bytes)) {
    const auto signal = base::load_le<std::uint32_t>(&table[8]);
    if (signal == 0) continue;
    inputs.push_back({.name_hash = base::load_le<std::uint64_t>(table.data()),
                      .size = has_sizes ? base::load_le<std::uint32_t>(&table[12]) : 0,
                      .signal = signal,
                      .number = signal});
  }
  // The input signals have consecutive numbers. This gives the sizes that old programs lack.
  base::heap_sort(inputs, {}, &DeclaredInput::signal);
  std::uint32_t next = value_count;
  for (auto input = inputs.rbegin(); input != inputs.rend(); ++input) {
    input->position = input->signal - inputs.front().signal;
    if (has_sizes) continue;
    if (input->position >= next) return {};  // Two signals overlap, so one has no values.
    input->size = next - input->position;
    next = input->position;
  }
  return {std::move(inputs), value_count};
}

const DeclaredInput* DeclaredInputs::find(std::uint64_t name_hash) const {
  const auto found = std::ranges::lower_bound(inputs_, name_hash, {}, &DeclaredInput::name_hash);
  return found != inputs_.end() && found->name_hash == name_hash ? &*found : nullptr;
}

base::Result<base::SecretVector<math::Uint256>> DeclaredInputs::arrange(
    const Inputs& inputs) const {
  ZKP_ASSERT(are_known_);
  std::multimap<std::uint32_t, const Input*> by_position;
  for (const Input& input : inputs) {
    const DeclaredInput* declared = find(hash_of_name(input.name));
    ZKP_CHECK(check_size(input, declared != nullptr ? declared->size : 0));
    if (declared != nullptr) by_position.emplace(declared->position, &input);
  }
  std::size_t end = 0, count = 0;
  std::string_view previous;
  for (const auto& [position, input] : by_position) {
    if (position < end) {
      return wrong_inputs(
          fmt::format("inputs {} and {} overlap: give a bus as one list or by its fields", previous,
                      input->name));
    }
    end = position + input->values.size();
    count += input->values.size();
    previous = input->name;
  }
  if (count < value_count_) return missing_inputs_error(inputs);
  base::SecretVector<math::Uint256> values(count);
  for (const auto& [position, input] : by_position) {
    std::ranges::copy(input->values.reveal(), values.reveal_mutable().begin() + position);
  }
  return values;
}

// The names of missing inputs are unknown, but the error can name a bus that is partly given.
base::Error DeclaredInputs::missing_inputs_error(const Inputs& inputs) const {
  std::map<std::string_view, std::size_t> counts;
  std::size_t sum = 0;
  for (const Input& input : inputs) {
    counts[outer_name(input.name)] += input.values.size();
    sum += input.values.size();
  }
  for (const auto& [name, count] : counts) {
    if (const DeclaredInput* bus = find(hash_of_name(name)); bus != nullptr && count < bus->size) {
      return wrong_inputs(fmt::format("fields of input {} are missing: got {}, want {} {}", name,
                                      values_text(count), bus->size,
                                      snarkjs_missing_text(sum, value_count_)));
    }
  }
  return missing_inputs(sum, value_count_);
}

bool DeclaredInputs::matches_wires(std::span<const math::Uint256> wires,
                                   std::span<const math::Uint256> arranged) const {
  return end_of_numbers() <= wires.size() &&
         std::ranges::all_of(inputs_, [&](const DeclaredInput& input) {
           return std::ranges::equal(wires.subspan(input.number, input.size),
                                     arranged.subspan(input.position, input.size));
         });
}

std::uint64_t DeclaredInputs::end_of_numbers() const {
  std::uint64_t end = 0;
  for (const DeclaredInput& input : inputs_) {
    end = std::max(end, std::uint64_t{input.number} + input.size);
  }
  return end;
}

statement::InputSignals DeclaredInputs::signals() const {
  std::vector<DeclaredInput> inputs = inputs_;
  sort_by_position(inputs);
  statement::InputSignals outer;
  std::uint32_t end = 0;
  for (const DeclaredInput& input : inputs) {
    if (input.position < end) {
      if (input.size == outer.back().value_count) return {};
      continue;
    }
    if (outer.size() == kMaxShownSignals) return {};
    outer.push_back({.name_hash = input.name_hash,
                     .value_count = input.size,
                     .name = {},
                     .dimensions = {},
                     .number = input.number});
    end += input.size;
  }
  return outer;
}

std::string values_text(std::uint64_t count) {
  return fmt::format("{} value{}", count, count == 1 ? "" : "s");
}

std::string snarkjs_missing_text(std::size_t given_values, std::size_t wanted_values) {
  return fmt::format("(Not all inputs have been set. Only {} out of {})", given_values,
                     wanted_values);
}

std::string snarkjs_size_text(std::string_view name, std::size_t given_values,
                              std::size_t wanted_values) {
  return fmt::format("({} values for input signal {})",
                     given_values < wanted_values ? "Not enough" : "Too many", name);
}

base::Status check_inputs(const Inputs& inputs) {
  std::vector<std::string_view> names;
  for (const Input& input : inputs) {
    names.push_back(input.name);
    for (const math::Uint256& value : input.values.reveal()) {
      ZKP_ASSERT(math::less_than(value, math::Fr::kModulus));
    }
  }
  base::heap_sort(names);
  if (const auto twice = std::ranges::adjacent_find(names); twice != names.end()) {
    return base::Error{base::ErrorCode::invalid_argument,
                       fmt::format("input {} is given twice", *twice)};
  }
  return {};
}

base::Status check_size(const Input& input, std::uint32_t size) {
  if (size == input.values.size()) return {};
  const std::string words = snarkjs_size_text(input.name, input.values.size(), size);
  if (size == 0)
    return wrong_inputs(fmt::format("the circuit has no input {} {}", input.name, words));
  return wrong_inputs(fmt::format("input {} has {}, want {} {}", input.name,
                                  values_text(input.values.size()), size, words));
}

base::Error missing_inputs(std::size_t given_values, std::uint32_t wanted_values) {
  return wrong_inputs(fmt::format("inputs are missing: got {}, want {} {}",
                                  values_text(given_values), wanted_values,
                                  snarkjs_missing_text(given_values, wanted_values)));
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
