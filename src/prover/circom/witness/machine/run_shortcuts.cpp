#include <cstring>
#include <utility>

#include "prover/circom/witness/machine/element.h"
#include "prover/circom/witness/machine/integer_operators.h"
#include "prover/circom/witness/machine/short_operators.h"
#include "prover/circom/witness/machine/shortcut_table.h"
#include "prover/circom/witness/machine/shortcuts.h"

// Implements run_shortcuts() of shortcuts.h. The compiler makes the code of each shortcut from its
// row of shortcut_table.h.
namespace zkp::prover::circom::witness::inline ZKP_CURVE {
namespace {

// Runs shortcuts. All functions are inlined, so that the members stay in the processor's registers.
// A function that returns false has not run its instruction.
class ShortcutRunner {
 public:
  // REQUIRES: the memory has room for an element.
  ShortcutRunner(const Code& code, const Instruction* next, std::uint64_t* registers,
                 std::span<std::uint8_t> memory, std::int64_t budget, SymbolOperators* symbols)
      : first_(code.instructions.data()),
        next_(next),
        registers_(registers),
        memory_(memory.data()),
        max_address_(memory.size() - Element::kBytes),
        budget_(budget),
        symbols_(symbols) {}

  [[nodiscard]] const Instruction* next() const { return next_; }
  [[nodiscard]] std::int64_t budget() const { return budget_; }

  // Compilers turn the comparisons with all rows into a jump through a table.
  template <std::size_t... kRows>
  [[gnu::always_inline]] void run(std::index_sequence<kRows...> /*rows*/) {
    for (bool goes_on = true; goes_on && budget_ >= 0;) {
      const std::size_t row = next_->shortcut;
      (void)((row == kRows && (goes_on = run_row<kRows>(), true)) || ...);
    }
  }

 private:
  using Part = shortcut::Part;

  // Runs the parts of a row from kIndex on. If one of them cannot run, it is the next instruction.
  template <std::size_t kRow, std::size_t kIndex = 0>
  [[gnu::always_inline]] bool run_row() {
    constexpr std::uint8_t kEntry = shortcut::kSequences[kRow][kIndex];
    constexpr auto kPart = static_cast<Part>(kEntry & ~shortcut::kChained);
    constexpr bool kIsChained = kEntry != kPart;
    const Instruction& i = *next_++;
    if (!run_part<kPart, kIsChained>(i)) [[unlikely]] {
      --next_;
      return false;
    }
    if (jumps<kPart, kIsChained>(i)) {
      next_ = first_ + immediate(i);
    } else if constexpr (kIndex + 1 < shortcut::length_of(shortcut::kSequences[kRow])) {
      return run_row<kRow, kIndex + 1>();
    }
    budget_ -= std::int64_t{kIndex + 1};
    return true;
  }

  template <Part kPart, bool kIsChained>
  [[gnu::always_inline]] bool jumps(const Instruction& i) const {
    if (kPart == Part::jump_if) return word<kIsChained>(i, 0) != 0;
    if (kPart == Part::jump_unless) return word<kIsChained>(i, 0) == 0;
    return kPart == Part::jump;
  }

  template <Part kPart, bool kIsChained>
  [[gnu::always_inline]] bool run_part(const Instruction& i) {
    switch (kPart) {
      case Part::none:
        return false;
      case Part::jump:
      case Part::jump_if:
      case Part::jump_unless:
        return true;
      case Part::move:
        return set(i, value<kIsChained>(i, 0));
      case Part::add:
        return set(i, word<kIsChained>(i, 0) + word(i, 1));
      case Part::scale:
        return set(i, word<kIsChained>(i, 0) * static_cast<std::uint32_t>(i.offsets[1]));
      case Part::multiply:
        return set(i, word<kIsChained>(i, 0) * word(i, 1));
      case Part::integer: {
        const auto result = calculate(i.detail, value<kIsChained>(i, 0), value(i, 1));
        return result && set(i, *result);
      }
      case Part::load: {
        const std::uint64_t at = std::uint64_t{word<kIsChained>(i, 0)} + immediate(i);
        if (at > max_address_) return false;
        const auto loaded = base::load_le<std::uint32_t>(memory_ + at);
        return loaded != Element::kSymbol && set(i, loaded);
      }
      case Part::store: {
        const std::uint64_t at = std::uint64_t{word(i, 0)} + immediate(i);
        if (at > max_address_) return false;
        base::store_le(memory_ + at, word<kIsChained>(i, 1));
        return true;
      }
      case Part::copy:
        return copy<kIsChained>(i);
      case Part::fill:
        return fill(i);
      case Part::is_true: {
        if (kIsChained && last_head_ <= 1) return set(i, last_head_);
        const std::uint32_t at = word(i, 0);
        return at <= max_address_ && !element(at).is_symbol() &&
               set(i, element(at).is_true() ? 1 : 0);
      }
      case Part::to_integer: {
        const std::uint32_t at = word(i, 0);
        if (at > max_address_) return false;
        const Element& a = element(at);
        if (a.is_long()) [[unlikely]] {
          return !a.is_symbol() && set(i, a.to_integer());
        }
        return set(i, static_cast<std::uint32_t>(a.value));
      }
      case Part::field_add:
        return operate(FieldOperator::add, i);
      case Part::field_subtract:
        return operate(FieldOperator::subtract, i);
      case Part::field_multiply:
        return operate(FieldOperator::multiply, i);
      case Part::field_less:
        return operate(FieldOperator::less, i);
      case Part::field_equal:
        return operate(FieldOperator::equal, i);
      case Part::field_shift_right:
        return operate(FieldOperator::shift_right, i);
      case Part::field_and:
        return operate(FieldOperator::bit_and, i);
      case Part::field:
        return operate(static_cast<FieldOperator>(i.detail), i);
    }
    return false;
  }

  template <bool kIsChained = false>
  [[gnu::always_inline]] std::uint64_t value(const Instruction& i, std::size_t operand) const {
    const std::uint64_t base = kIsChained ? last_integer_ : registers_[i.registers[operand]];
    return base + static_cast<std::uint64_t>(std::int64_t{i.offsets[operand]});
  }
  template <bool kIsChained = false>
  [[gnu::always_inline]] std::uint32_t word(const Instruction& i, std::size_t operand) const {
    return static_cast<std::uint32_t>(value<kIsChained>(i, operand));
  }
  // Returns the offset of a load or store, or the target of a jump.
  [[gnu::always_inline]] static std::uint32_t immediate(const Instruction& i) {
    return static_cast<std::uint32_t>(i.offsets[2]);
  }
  // REQUIRES: address <= max_address_.
  [[gnu::always_inline]] Element& element(std::uint64_t address) const {
    return *reinterpret_cast<Element*>(memory_ + address);
  }

  [[gnu::always_inline]] bool set(const Instruction& i, std::uint64_t result) {
    registers_[i.to] = result;
    last_integer_ = result;
    return true;
  }

  [[gnu::always_inline]] bool operate(FieldOperator op, const Instruction& i) {
    const std::uint32_t to = word(i, 0), at_a = word(i, 1), at_b = word(i, 2);
    if (to > max_address_ || at_a > max_address_ || at_b > max_address_) return false;
    last_element_ = to;
    const Element &a = element(at_a), &b = element(at_b);
    if (((a.form | b.form) & Element::kLong) == 0) [[likely]] {
      const auto result = apply_short(op, a.value, b.value);
      if (result && *result == static_cast<std::int32_t>(*result)) [[likely]] {
        last_head_ = static_cast<std::uint32_t>(*result);
        base::store_le(memory_ + to, last_head_);
        return true;
      }
    }
    const bool has_symbol = symbols_ != nullptr && (a.is_symbol() || b.is_symbol());
    if (!(has_symbol ? symbols_->apply(op, a, b, element(to)) : apply(op, a, b, element(to))))
      return false;
    last_head_ = base::load_le<std::uint64_t>(memory_ + to);
    return true;
  }

  // A processor stalls if one load reads several recent stores, so the head of the element is
  // copied separately from its limbs.
  template <bool kIsChained>
  [[gnu::always_inline]] bool copy(const Instruction& i) {
    const std::uint32_t to = word(i, 0), from = kIsChained ? last_element_ : word(i, 1);
    if (to > max_address_ || from > max_address_) return false;
    const auto head = kIsChained ? last_head_ : base::load_le<std::uint64_t>(memory_ + from);
    std::memmove(memory_ + to + sizeof(head), memory_ + from + sizeof(head), sizeof(Uint256));
    base::store_le(memory_ + to, head);
    return true;
  }

  // If one of the copies cannot run, it takes the place of `first` as the part that has failed.
  [[gnu::always_inline]] bool fill(const Instruction& first) {
    const Instruction* const end = &first + first.shortcut_length;
    std::uint64_t to = word(first, 0);
    if (to + (first.shortcut_length - 1U) * Element::kBytes > max_address_) return false;
    budget_ -= first.shortcut_length;
    for (const Instruction* i = &first; i != end; ++i, to += Element::kBytes) {
      const auto from = static_cast<std::uint32_t>(i->offsets[1]);
      if (from > max_address_) {
        next_ = i + 1;
        return false;
      }
      std::memmove(memory_ + to, memory_ + from, Element::kBytes);
    }
    next_ = end;
    return true;
  }

  const Instruction* const first_;  // The instruction at position 0.
  const Instruction* next_;
  std::uint64_t* const registers_;
  std::uint8_t* const memory_;
  // The last address at which an element fits. Words beyond it are left to Machine.
  const std::uint64_t max_address_;
  std::int64_t budget_;
  SymbolOperators* const symbols_;
  // What a chained part reads: the latest value that was written to a register, and the address and
  // the head of the latest result of a field operator. A head is an element's `value` and `form`.
  std::uint64_t last_integer_ = 0;
  std::uint32_t last_element_ = 0;
  std::uint64_t last_head_ = 0;
};

}  // namespace

const Instruction* run_shortcuts(const Code& code, const Instruction* next,
                                 std::uint64_t* registers, std::span<std::uint8_t> memory,
                                 std::int64_t& budget, SymbolOperators* symbols) {
  if (memory.size() < Element::kBytes) return next;
  ShortcutRunner runner(code, next, registers, memory, budget, symbols);
  runner.run(std::make_index_sequence<shortcut::kSequences.size()>());
  budget = runner.budget();
  return runner.next();
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
