#include "prover/circom/witness/machine/machine.h"

#include <algorithm>
#include <cstring>
#include <limits>

#include <fmt/format.h>

#include "prover/circom/witness/machine/integer_operators.h"
#include "prover/circom/witness/machine/shortcuts.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {
namespace {

using base::Error;
using base::ErrorCode;

// The limits for the registers of all active calls, and for the depth of calls. circom's programs
// need 21 registers for each template, and calls as deep as templates and functions are nested.
constexpr std::size_t kMaxRegisters = 1 << 22;
constexpr std::size_t kMaxCalls = 100'000;
// Limits are checked after this many instructions, which take less than 10 ms.
constexpr std::int64_t kInstructionsBetweenChecks = 1 << 18;
constexpr std::int64_t kPowerCost = 500;  // Fr_pow counts as this many instructions.

constexpr std::size_t kMaxMessages = 32;
constexpr std::size_t kMaxMessageLength = 256;

Error trap(std::string_view reason) {
  return {ErrorCode::internal, fmt::format("the circuit's program failed: {}", reason)};
}
Error out_of_bounds() { return trap("a memory access is out of bounds"); }
Error too_deep() { return {ErrorCode::too_large, "the circuit's program exceeds its stack limit"}; }

}  // namespace

Machine::Machine(const Image& image, const MachineOptions& options, base::Pages memory,
                 base::Pages registers)
    : image_(&image),
      options_(&options),
      deadline_(std::chrono::steady_clock::now() + options.time),
      memory_(std::move(memory)),
      registers_(std::move(registers)),
      memory_bytes_(image.memory_pages * Module::kPageBytes),
      log_(options.log),
      run_(&Machine::run<false>) {
  for (const DataSegment& segment : image.data) {
    std::ranges::copy(segment.bytes, memory_.data() + segment.address);
  }
}

base::Result<Machine> Machine::start(const Image& image, const MachineOptions& options) {
  ZKP_TRY(base::Pages memory, reserve_memory(image));
  ZKP_TRY(base::Pages registers,
          base::Pages::reserve(kMaxRegisters * sizeof(std::uint64_t), "the circuit's program"));
  return Machine(image, options, std::move(memory), std::move(registers));
}

base::Result<std::uint32_t> Machine::call(std::uint32_t function,
                                          std::initializer_list<std::uint32_t> arguments) {
  ZKP_ASSERT(image_->code.functions[function].type.parameters == arguments.size());
  auto* registers = reinterpret_cast<std::uint64_t*>(registers_.data());
  std::ranges::copy(arguments, registers + 1);
  ZKP_TRY(const std::uint64_t result, (this->*run_)(function, registers));
  return static_cast<std::uint32_t>(result);
}

base::Result<std::string> Machine::text_of(std::uint32_t function, std::uint32_t argument) {
  ZKP_CHECK(call(function, {argument}));
  return read_message(reinterpret_cast<std::uint64_t*>(registers_.data()));
}

void Machine::set_observer(Observer& observer) {
  observer_ = &observer;
  run_ = &Machine::run<true>;
}

base::Status Machine::check_access(std::uint32_t address, std::size_t size) const {
  if (address + std::uint64_t{size} > memory_bytes_) return out_of_bounds();
  return {};
}

base::Status Machine::check_limits() const {
  if (options_->stop.stop_requested()) return Error{ErrorCode::cancelled, "cancelled"};
  if (std::chrono::steady_clock::now() < deadline_) return {};
  return Error{
      ErrorCode::deadline_exceeded,
      fmt::format("the circuit's program did not finish within {} ms", options_->time.count())};
}

// Interprets a function whose arguments are in registers[1], registers[2] and so on.
template <bool kIsObserved>
base::Result<std::uint64_t> Machine::run(std::uint32_t function, std::uint64_t* const registers) {
  const Code& code = image_->code;
  std::vector<Caller>& callers = in_import_ ? callers_in_import_ : callers_;
  std::size_t depth = 0;  // The number of entries of `callers` that are in use.
  std::uint8_t* memory = memory_.data();
  std::uint64_t* r = registers;
  const std::uint64_t* const registers_end =
      reinterpret_cast<std::uint64_t*>(registers_.data()) + kMaxRegisters;
  const Instruction* next = nullptr;

  // Starts a call. Returns false if there is no room for the function's registers.
  const auto enter = [&](std::uint32_t entered,
                         std::uint16_t first_register) __attribute__((always_inline)) {
    if (depth == callers.size()) callers.resize(2 * depth + 4);
    callers[depth++] = {next, r};
    r += first_register;
    const Function& callee = code.functions[entered];
    if (depth > kMaxCalls || callee.registers > registers_end - r) return false;
    r[0] = 0;
    std::fill(r + 1 + callee.type.parameters, r + 1 + callee.locals, 0);
    budget_ -= callee.locals;
    if constexpr (kIsObserved) {
      const auto argument = callee.type.parameters > 0 ? r[1] : 0;
      observer_->enter(entered, static_cast<std::uint32_t>(argument), next, this->memory());
    }
    next = code.instructions.data() + callee.start;
    return true;
  };
  if (!enter(function, 0)) return too_deep();

  while (true) {
    if (!kIsObserved && next->shortcut != 0) {
      next =
          run_shortcuts(code, next, r, {memory, static_cast<std::size_t>(memory_bytes_)}, budget_);
    }
    if (--budget_ < 0) {
      ZKP_CHECK(check_limits());
      budget_ = kInstructionsBetweenChecks;
    }
    const Instruction& i = *next++;
    const auto value = [&](std::size_t operand) {
      return r[i.registers[operand]] + static_cast<std::uint64_t>(std::int64_t{i.offsets[operand]});
    };
    const auto address = [&](std::size_t operand) {
      return static_cast<std::uint32_t>(value(operand));
    };
    const auto element = [&](std::size_t operand) -> Element* {
      const std::uint64_t at = address(operand);
      if (at + Element::kBytes > memory_bytes_) return nullptr;
      return reinterpret_cast<Element*>(memory + at);
    };
    const auto jump = [&] {
      next = code.instructions.data() + static_cast<std::uint32_t>(i.offsets[2]);
    };
    if constexpr (kIsObserved) {
      if (i.kind >= Kind::field || i.kind == Kind::call_import) {
        const std::array operands{address(0), address(1), address(2)};
        if (const Instruction* instead = observer_->step(i, operands, this->memory())) {
          next = instead;
          continue;
        }
      }
    }
    switch (i.kind) {
      case Kind::move:
        r[i.to] = value(0);
        break;
      case Kind::constant:
        r[i.to] = static_cast<std::uint32_t>(i.offsets[0]) |
                  std::uint64_t{static_cast<std::uint32_t>(i.offsets[1])} << 32;
        break;
      case Kind::integer:
        if (const auto result = calculate(i.detail, value(0), value(1))) {
          r[i.to] = *result;
          break;
        }
        return trap("it divides by zero, or the result of a division does not fit");
      case Kind::select:
        r[i.to] = address(2) != 0 ? value(0) : value(1);
        break;
      case Kind::load: {
        const std::uint64_t at =
            std::uint64_t{address(0)} + static_cast<std::uint32_t>(i.offsets[2]);
        if (at + size_of_access(i.detail) > memory_bytes_) return out_of_bounds();
        r[i.to] = load(i.detail, memory + at);
        break;
      }
      case Kind::store: {
        const std::uint64_t at =
            std::uint64_t{address(0)} + static_cast<std::uint32_t>(i.offsets[2]);
        if (at + size_of_access(i.detail) > memory_bytes_) return out_of_bounds();
        store(i.detail, memory + at, value(1));
        break;
      }
      case Kind::memory_size:
        r[i.to] = memory_bytes_ / Module::kPageBytes;
        break;
      case Kind::memory_grow: {
        const std::uint64_t pages = memory_bytes_ / Module::kPageBytes;
        const std::uint64_t wanted = pages + address(0);
        const bool fits = wanted <= image_->max_memory_pages;
        if (fits) {
          memory_.grow(wanted * Module::kPageBytes);
          memory = memory_.data();
          memory_bytes_ = wanted * Module::kPageBytes;
        }
        r[i.to] = fits ? pages : std::numeric_limits<std::uint32_t>::max();
        break;
      }
      case Kind::jump:
        jump();
        break;
      case Kind::jump_if:
        if (address(0) != 0) jump();
        break;
      case Kind::jump_unless:
        if (address(0) == 0) jump();
        break;
      case Kind::call: {
        const auto callee = static_cast<std::uint32_t>(i.offsets[2]);
        if (image_->lookups && Lookups::includes(callee) &&
            image_->lookups->run(callee, std::span<const std::uint64_t, 3>(r + i.to + 1, 3),
                                 {memory, static_cast<std::size_t>(memory_bytes_)})) {
          break;
        }
        if (!enter(callee, i.to)) return too_deep();
        break;
      }
      case Kind::call_indirect: {
        const std::uint32_t position = address(0);
        const std::uint32_t callee =
            position < image_->table.size() ? image_->table[position] : Module::kNoFunction;
        if (callee == Module::kNoFunction ||
            code.functions[callee].type_index != static_cast<std::uint32_t>(i.offsets[2])) {
          return trap("it calls a function that does not exist");
        }
        if (!enter(callee, i.to)) return too_deep();
        break;
      }
      case Kind::call_import: {
        // Functions that the import calls use the registers after this function's own.
        std::uint64_t* const free = r + i.to;
        ZKP_CHECK(
            import(static_cast<Import>(i.detail), {address(0), address(1), address(2)}, free));
        memory = memory_.data();  // Those functions may have grown the memory, which can move it.
        break;
      }
      case Kind::leave: {
        if constexpr (kIsObserved) observer_->leave();
        r[0] = value(0);
        const Caller caller = callers[--depth];
        if (caller.next == nullptr) return r[0];
        next = caller.next;
        r = caller.registers;
        break;
      }
      case Kind::unreachable:
        return trap("it has reached an unreachable instruction");
      case Kind::field: {
        const auto op = static_cast<FieldOperator>(i.detail);
        Element* const result = element(0);
        const Element* const a = element(1);
        const Element* const b = is_unary(op) ? a : element(2);
        if (result == nullptr || a == nullptr || b == nullptr) return out_of_bounds();
        if (op == FieldOperator::power) budget_ -= kPowerCost;
        if (!apply(op, *a, *b, *result)) return trap("it divides by zero");
        break;
      }
      case Kind::field_copy: {
        Element* const result = element(0);
        const Element* const a = element(1);
        if (result == nullptr || a == nullptr) return out_of_bounds();
        std::memmove(result, a, Element::kBytes);
        break;
      }
      case Kind::field_copy_many: {
        const std::uint64_t size = std::uint64_t{address(2)} * Element::kBytes;
        if (address(0) + size > memory_bytes_ || address(1) + size > memory_bytes_) {
          return out_of_bounds();
        }
        std::memmove(memory + address(0), memory + address(1), static_cast<std::size_t>(size));
        budget_ -= address(2);
        break;
      }
      case Kind::field_is_true:
      case Kind::field_to_integer: {
        const Element* const a = element(0);
        if (a == nullptr) return out_of_bounds();
        r[i.to] = i.kind == Kind::field_is_true ? static_cast<std::uint64_t>(a->is_true())
                                                : a->to_integer();
        break;
      }
      case Kind::field_to_limbs: {
        Element* const a = element(0);
        if (a == nullptr) return out_of_bounds();
        const Uint256 limbs = a->standard();
        a->form = Element::kLong;
        std::ranges::copy(limbs, a->limbs);
        break;
      }
    }
  }
}

base::Status Machine::import(Import import, const std::array<std::uint32_t, 3>& arguments,
                             std::uint64_t* registers) {
  if (in_import_) return trap("it calls the runtime while it is asked for a message");
  in_import_ = true;
  switch (import) {
    case Import::exception_handler:
      if (messages_.empty()) {  // Before circom 2.0.7, the message is only in the buffer.
        ZKP_TRY(messages_.emplace_back(), read_message(registers));
      }
      return error_of_exception(arguments[0], messages_, image_->locations);
    case Import::print_error_message:
      if (messages_.size() < kMaxMessages) {
        ZKP_TRY(messages_.emplace_back(), read_message(registers));
      }
      break;
    case Import::write_buffer_message:
      if (options_->log) {
        ZKP_TRY(const std::string text, read_message(registers));
        log_.add_text(text);
      }
      break;
    case Import::show_shared_memory:
      if (options_->log) {
        ZKP_TRY(const Uint256 value, read<Uint256>(image_->buffer_address));
        add_to_log(math::reduce_once(value, math::Fr::kModulus));
      }
      break;
    case Import::error:
      if (failed_checks_.is_fatal(arguments[0])) return error_of_check(arguments, image_->data);
      break;
    case Import::log:
      if (options_->log) {
        ZKP_TRY(const Element value, read<Element>(arguments[0]));
        add_to_log(value.standard());
      }
      break;
    case Import::ignored:
      break;
  }
  in_import_ = false;
  return {};
}

// Reads the program's current message, which the program returns character by character.
base::Result<std::string> Machine::read_message(std::uint64_t* registers) {
  std::string text;
  if (!image_->message_character) return text;
  while (text.size() < kMaxMessageLength) {
    ZKP_CHECK(check_limits());
    ZKP_TRY(const std::uint64_t character, run<false>(*image_->message_character, registers));
    const char c = static_cast<char>(character);
    if (c == 0) break;
    text += c;
  }
  return text;
}

void Machine::add_to_log(const Uint256& number) {
  log_.add_number(number);
  if (!image_->logs_texts) log_.add_text("\n");
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
