#include "prover/tools/explain/possible_writes.h"

#include <algorithm>
#include <map>
#include <set>

namespace zkp::prover::tools::explain {
namespace {

using circom::witness::Instruction;
using circom::witness::Kind;

constexpr std::uint8_t kAddOpcode = 0x6a, kMultiplyOpcode = 0x6c;
constexpr std::size_t kMaxIndices = 16;

// What is known about a register: its value is `base` plus `offset` if all its array indices are 0.
struct KnownAddress {
  std::uint16_t base = 0;
  std::uint32_t offset = 0;
  bool is_exact = false;
  std::vector<const Instruction*> indices = {};
};

bool sets_register(Kind kind) {
  return kind == Kind::move || kind == Kind::constant || kind == Kind::integer ||
         kind == Kind::select || kind == Kind::load || kind == Kind::call ||
         kind == Kind::call_indirect || kind == Kind::field_is_true ||
         kind == Kind::field_to_integer;
}

KnownAddress combine_addresses(std::uint8_t opcode, KnownAddress a, const KnownAddress& b) {
  if (opcode == kAddOpcode && (a.base == 0 || b.base == 0)) {
    a.base = std::max(a.base, b.base);
    a.offset += b.offset;
  } else if (opcode == kMultiplyOpcode && a.base == 0 && b.base == 0) {
    a.offset *= b.offset;
  } else {
    return {};
  }
  a.is_exact = a.is_exact && b.is_exact;
  a.indices.insert(a.indices.end(), b.indices.begin(), b.indices.end());
  a.indices.resize(std::min(a.indices.size(), kMaxIndices));
  return a;
}

// Follows the registers through a function. Jumps are ignored, because circom calculates each
// address just before it is used.
class AddressTracker {
 public:
  AddressTracker(std::span<const Instruction> body, std::uint16_t locals) : locals_(locals) {
    const auto works_on_elements = [](const Instruction& i) { return i.kind >= Kind::field; };
    for (auto i = std::ranges::find_if(body, works_on_elements); i != body.end(); ++i) {
      if (sets_register(i->kind) && i->to <= locals) changing_locals_.insert(i->to);
    }
  }

  [[nodiscard]] KnownAddress in_register(std::uint16_t number) const {
    if (number == 0) return {.is_exact = true};
    if (const auto found = values_.find(number); found != values_.end()) return found->second;
    return {};
  }

  [[nodiscard]] KnownAddress operand(const Instruction& i, std::size_t position) const {
    KnownAddress address = in_register(i.registers[position]);
    address.offset += static_cast<std::uint32_t>(i.offsets[position]);
    return address;
  }

  // circom copies an array in a loop, whose pointers and counter are locals that change.
  [[nodiscard]] bool is_in_loop(const Instruction& copy) const {
    return changing_locals_.contains(copy.registers[0]);
  }
  [[nodiscard]] const KnownAddress& loop_count() const { return loop_count_; }

  void step(const Instruction& i) {
    if (i.kind == Kind::store) stored_at(i) = operand(i, 1).indices;
    if (!sets_register(i.kind)) return;
    KnownAddress result;
    if (i.kind == Kind::load && operand(i, 0).is_exact) result.indices = stored_at(i);
    if (i.kind == Kind::move) result = operand(i, 0);
    if (i.kind == Kind::integer) result = combine_addresses(i.detail, operand(i, 0), operand(i, 1));
    if (i.kind == Kind::field_to_integer) result.indices = {&i};
    if (i.to <= locals_ && result.is_exact && result.base == 0) loop_count_ = result;
    if (i.to <= locals_ && !changing_locals_.contains(i.to)) {
      result = {.base = i.to, .is_exact = true};
    }
    values_[i.to] = std::move(result);
  }

 private:
  std::vector<const Instruction*>& stored_at(const Instruction& access) {
    const KnownAddress address = operand(access, 0);
    return stored_[{address.base, address.offset}];
  }

  std::uint16_t locals_;
  std::set<std::uint16_t> changing_locals_;  // The locals that are set after the prologue.
  // The indices that circom 0.5 has stored in memory, by the base and offset of their address.
  std::map<std::pair<std::uint16_t, std::uint32_t>, std::vector<const Instruction*>> stored_;
  std::unordered_map<std::uint16_t, KnownAddress> values_;
  KnownAddress loop_count_;  // The latest constant that was assigned to a local.
};

}  // namespace

// Operators store only temporary values. Variables and signals are written by copies, and by calls
// of functions, whose arguments are the address and the size of the result.
PossibleWrites::PossibleWrites(const circom::witness::Code& code,
                               const circom::witness::Function& function) {
  const auto body =
      std::span(code.instructions).subspan(function.start, function.end - function.start);
  AddressTracker addresses(body, function.locals);
  const auto add = [&](const Instruction& i, const KnownAddress& to, const KnownAddress& size) {
    if (to.base == 0 && to.is_exact) return;  // Constant addresses belong to the runtime.
    for (const Instruction* index : to.indices) positions_by_index_[index] = writes_.size();
    const bool is_exact = to.is_exact && size.is_exact && size.base == 0;
    writes_.push_back({&i, to.base, to.offset, is_exact ? size.offset : 0});
  };
  const KnownAddress one{.offset = 1, .is_exact = true};
  for (const Instruction& i : body) {
    if (i.kind == Kind::field_copy) {
      add(i, addresses.operand(i, 0), addresses.is_in_loop(i) ? addresses.loop_count() : one);
    }
    if (i.kind == Kind::field_copy_many) add(i, addresses.operand(i, 0), addresses.operand(i, 2));
    if (i.kind == Kind::call) {
      const auto callee = static_cast<std::uint32_t>(i.offsets[2]);
      const auto argument = [&](int number) {
        return addresses.in_register(static_cast<std::uint16_t>(i.to + number));
      };
      const std::size_t parameters = code.functions[callee].type.parameters;
      const bool has_size = parameters == 2 && argument(2).is_exact && argument(2).base == 0;
      if (parameters > 0) add(i, argument(1), has_size ? argument(2) : one);
    }
    addresses.step(i);
  }
}

std::span<const PossibleWrites::Write> PossibleWrites::between(const Instruction* start,
                                                               const Instruction* end) const {
  const auto first = std::ranges::lower_bound(writes_, start, {}, &Write::instruction);
  return {first, std::ranges::lower_bound(first, writes_.end(), end, {}, &Write::instruction)};
}

const PossibleWrites::Write* PossibleWrites::indexed_by(const Instruction& to_integer) const {
  const auto found = positions_by_index_.find(&to_integer);
  return found == positions_by_index_.end() ? nullptr : &writes_[found->second];
}

}  // namespace zkp::prover::tools::explain
