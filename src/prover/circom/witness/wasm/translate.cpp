#include "prover/circom/witness/wasm/translate.h"

#include <algorithm>
#include <optional>

#include <fmt/format.h>

#include "base/os/large_pages.h"
#include "prover/circom/witness/inputs/wasm_reader.h"
#include "prover/circom/witness/wasm/field_functions.h"

namespace zkp::prover::circom::witness {
namespace {

// circom's functions have about 20 locals. They need one value on the operand stack for each term
// of a sum, and a block for each `else if`.
constexpr std::uint32_t kMaxLocals = 10'000;
constexpr std::uint32_t kMaxStack = 55'000;
static_assert(kMaxLocals + kMaxStack + 2 < UINT16_MAX, "each of them has a register");
constexpr std::size_t kMaxBlocks = 1'000'000;
// Only this many values at the top of the operand stack may be deferred (see StackValue), so that the
// work for an instruction does not grow with the stack.
constexpr std::size_t kMaxDeferred = 64;
// The limit for a whole translated program. A .wasm of 6 MB gives 142,000 instructions.
constexpr std::size_t kMaxInstructions = 16'000'000;

enum Opcode : std::uint8_t {
  unreachable = 0x00,
  nop = 0x01,
  block = 0x02,
  loop = 0x03,
  if_ = 0x04,
  else_ = 0x05,
  end = 0x0b,
  branch = 0x0c,
  branch_if = 0x0d,
  branch_table = 0x0e,
  return_ = 0x0f,
  call = 0x10,
  call_indirect = 0x11,
  drop = 0x1a,
  select = 0x1b,
  local_get = 0x20,
  local_set = 0x21,
  local_tee = 0x22,
  memory_size = 0x3f,
  memory_grow = 0x40,
  constant_32 = 0x41,
  constant_64 = 0x42,
  is_zero_32 = 0x45,
  equal_32 = 0x46,
  add_32 = 0x6a,
  subtract_32 = 0x6b,
  multiply_32 = 0x6c,
};

// These classify integer opcodes. Source: WebAssembly Core Specification 2.0, section 5.4.
constexpr bool is_load(std::uint8_t code) {
  return code == 0x28 || code == 0x29 || (code >= 0x2c && code <= 0x35);
}
constexpr bool is_store(std::uint8_t code) {
  return code == 0x36 || code == 0x37 || (code >= 0x3a && code <= 0x3e);
}
constexpr bool is_unary_integer(std::uint8_t code) {
  return code == 0x45 || code == 0x50 || (code >= 0x67 && code <= 0x69) ||
         (code >= 0x79 && code <= 0x7b) || code == 0xa7 || code == 0xac || code == 0xad ||
         (code >= 0xc0 && code <= 0xc4);
}
constexpr bool is_binary_integer(std::uint8_t code) {
  return (code >= 0x46 && code <= 0x4f) || (code >= 0x51 && code <= 0x5a) ||
         (code >= 0x6a && code <= 0x78) || (code >= 0x7c && code <= 0x8a);
}

// A value on WebAssembly's operand stack, as the sum of a register and an offset. Each position on
// the stack has its own register, but a value can be deferred: it then refers to register 0 or a
// local, or has an offset. So constants, reading locals and adding constants cost no instruction.
struct StackValue {
  std::uint16_t reg = 0;
  std::int32_t offset = 0;
};

// Copies a value member by member. A processor stalls if one load reads several recent stores.
void assign(StackValue& to, const StackValue& from) {
  to.reg = from.reg;
  to.offset = from.offset;
}

std::int32_t wrap_to_i32(std::int64_t value) {
  return static_cast<std::int32_t>(static_cast<std::uint32_t>(value));
}

// Returns a `opcode` b if that needs no instruction. Most addresses are a register plus constants.
[[gnu::always_inline]] inline std::optional<StackValue> folded(std::uint8_t opcode,
                                                               const StackValue& a,
                                                               const StackValue& b) {
  if (opcode == Opcode::add_32 && (a.reg == 0 || b.reg == 0)) {
    return StackValue{a.reg == 0 ? b.reg : a.reg, wrap_to_i32(std::int64_t{a.offset} + b.offset)};
  }
  if (opcode == Opcode::subtract_32 && b.reg == 0) {
    return StackValue{a.reg, wrap_to_i32(std::int64_t{a.offset} - b.offset)};
  }
  if (opcode == Opcode::multiply_32 && a.reg == 0 && (b.reg == 0 || a.offset == 1)) {
    return StackValue{b.reg, wrap_to_i32(std::int64_t{a.offset} * b.offset)};
  }
  return std::nullopt;
}

class FunctionTranslator {
 public:
  FunctionTranslator(const Module& module, std::span<const FieldFunction* const> field_functions,
                     std::vector<Instruction>& out)
      : module_(module), field_functions_(field_functions), out_(out) {}

  base::Result<Function> translate(std::uint32_t index) {
    const FunctionType& type = module_.type(index);
    code_ = WasmReader(module_.bodies[index - module_.imports.size()]);
    std::uint64_t locals = type.parameters;
    const std::uint32_t groups = code_.u32();
    for (std::uint32_t group = 0; group < groups && !code_.failed(); ++group) {
      locals += code_.u32();
      (void)code_.byte();  // The type of the group is skipped.
    }
    if (locals > kMaxLocals) {
      return module_over_limit("a function's number of locals", locals, kMaxLocals);
    }
    locals_ = static_cast<std::uint16_t>(locals);
    Function function{
        .start = position(), .type = type, .type_index = module_.type_of[index], .locals = locals_};
    last_target_ = position();
    blocks_.push_back({.kind = Opcode::block, .has_result = type.has_result});
    while (!blocks_.empty()) {
      if (!dead_) fold_addresses();
      const std::uint8_t opcode = code_.byte();
      if (code_.failed()) return invalid_module("a function has no end");
      ZKP_CHECK(dead_ ? skip(opcode) : step(opcode));
      if (has_underflow_) {
        return invalid_module("a function takes a value from its empty operand stack");
      }
      if (stack_.size() > kMaxStack) {
        return module_over_limit("the depth of an expression, or the number of terms of a sum,",
                                 stack_.size(), kMaxStack);
      }
      if (first_deferred() > 0) materialize(first_deferred() - 1);
      if (out_.size() > kMaxInstructions) {
        return module_over_limit("its number of instructions", out_.size(), kMaxInstructions);
      }
    }
    if (!code_.at_end()) return invalid_module("a function has code after its end");
    emit({.kind = Kind::leave, .registers = {type.has_result ? register_of(0) : std::uint16_t{0}}});
    function.end = position();
    if (!module_.names.empty()) {
      const std::string_view name = module_.names[index];
      function.prepares_message = name == "buildBufferMessage" || name == "buildLogMessage";
    }
    function.registers = static_cast<std::uint16_t>(register_of(0) + max_stack_ + 1);
    return function;
  }

 private:
  struct Block {
    std::uint8_t kind;  // The Opcode block, loop, if_ or else_.
    bool has_result = false;
    std::size_t height = 0;                 // The height of the operand stack at the block's start.
    std::uint32_t start = 0;                // The position to which a loop jumps back.
    std::vector<std::uint32_t> exits = {};  // The positions of the jumps to the block's end.
    std::uint32_t condition = 0;            // The position of an if_'s jump to its else_ or end.
  };

  [[nodiscard]] std::uint32_t position() const { return static_cast<std::uint32_t>(out_.size()); }
  [[gnu::always_inline]] void emit(const Instruction& instruction) {
    out_.emplace_back() = instruction;
  }

  std::uint16_t register_of(std::size_t stack_position) {
    max_stack_ = std::max(max_stack_, stack_position);
    return static_cast<std::uint16_t>(1 + locals_ + stack_position);
  }

  // If the current block has no value to pop, sets has_underflow_ and returns 0.
  StackValue pop() {
    if (stack_.size() <= blocks_.back().height) {
      has_underflow_ = true;
      return {};
    }
    StackValue value;
    assign(value, stack_.back());
    stack_.pop_back();
    return value;
  }
  // Pushes the result of an instruction, and returns the register for that result.
  std::uint16_t push() {
    const std::uint16_t reg = register_of(stack_.size());
    stack_.push_back({reg, 0});
    return reg;
  }
  // Pushes the sum of an operand that was popped and a constant.
  void push(StackValue value) {
    const std::uint16_t own = register_of(stack_.size());
    if (value.reg > locals_ && value.reg != own) {  // The register belongs to another position.
      move_last_use(own, {value.reg, 0});
      value.reg = own;
    }
    stack_.push_back(value);
  }

  void move(std::uint16_t to, const StackValue& value) {
    if (value.reg == to && value.offset == 0) return;
    emit({.kind = Kind::move, .to = to, .registers = {value.reg}, .offsets = {value.offset}});
  }
  // Returns the last instruction if it calculated this popped value, and otherwise null.
  Instruction* source_of(const StackValue& value) {
    if (position() == last_target_ || value.reg <= locals_ || value.offset != 0) return nullptr;
    Instruction& last = out_.back();
    const bool calculates = last.kind == Kind::integer || last.kind == Kind::load ||
                            last.kind == Kind::constant || last.kind == Kind::field_to_integer;
    return calculates && last.to == value.reg ? &last : nullptr;
  }
  // Moves a value that is not needed again, or redirects the instruction that calculated it.
  void move_last_use(std::uint16_t to, const StackValue& value) {
    if (Instruction* source = source_of(value)) {
      source->to = to;
    } else {
      move(to, value);
    }
  }
  // Pops a condition, and returns a conditional jump whose target is not set yet.
  Instruction pop_jump(bool if_true) {
    StackValue condition = pop();
    if (const Instruction* source = source_of(condition); source != nullptr &&
                                                          source->kind == Kind::integer &&
                                                          source->detail == Opcode::is_zero_32) {
      condition = {source->registers[0], source->offsets[0]};
      if_true = !if_true;
      out_.pop_back();
    }
    return {.kind = if_true ? Kind::jump_if : Kind::jump_unless,
            .registers = {condition.reg},
            .offsets = {condition.offset}};
  }
  // Moves a value into its own register.
  void materialize(std::size_t stack_position) {
    const std::uint16_t own = register_of(stack_position);
    move(own, stack_[stack_position]);
    stack_[stack_position] = {own, 0};
  }
  [[nodiscard]] std::size_t first_deferred() const {
    return stack_.size() - std::min(stack_.size(), kMaxDeferred);
  }
  void materialize_all() {
    for (std::size_t i = first_deferred(); i < stack_.size(); ++i) materialize(i);
  }

  // Translates the next instructions as long as they only combine constants and locals, as most of
  // a program does. They emit nothing and cannot exceed a limit, so they need none of the checks in
  // translate(). Whatever this loop leaves is translated by step().
  void fold_addresses() {
    std::array<StackValue, 8> values;
    std::size_t count = 0;
    WasmReader code = code_;
    while (count < values.size() && stack_.size() + count < kMaxDeferred) {
      WasmReader after = code;
      const std::uint8_t opcode = after.byte();
      if (opcode == Opcode::constant_32) {
        values[count++] = {0, static_cast<std::int32_t>(after.i32())};
      } else if (opcode == Opcode::local_get) {
        const std::uint32_t index = after.u32();
        if (index >= locals_) break;
        values[count++] = {static_cast<std::uint16_t>(1 + index), 0};
      } else {
        const auto result =
            count < 2 ? std::nullopt : folded(opcode, values[count - 2], values[count - 1]);
        if (!result) break;
        --count;
        assign(values[count - 1], *result);
      }
      code = after;
    }
    code_ = code;
    for (std::size_t i = 0; i < count; ++i) assign(stack_.emplace_back(), values[i]);
  }

  // Skips an instruction of dead code, which follows an unconditional branch.
  base::Status skip(std::uint8_t opcode) {
    switch (opcode) {
      case Opcode::block:
      case Opcode::loop:
      case Opcode::if_:
        (void)code_.byte();
        ++dead_blocks_;
        return {};
      case Opcode::else_:
        return dead_blocks_ == 0 ? start_else() : base::Status{};
      case Opcode::end:
        if (dead_blocks_ == 0) return end_block();
        --dead_blocks_;
        return {};
      case Opcode::branch:
      case Opcode::branch_if:
      case Opcode::call:
      case Opcode::local_get:
      case Opcode::local_set:
      case Opcode::local_tee:
      case Opcode::memory_size:
      case Opcode::memory_grow:
      case Opcode::constant_32:
      case Opcode::constant_64:
        code_.skip_number();
        return {};
      case Opcode::branch_table:
        for (std::uint32_t left = code_.u32(); left > 0 && !code_.failed(); --left)
          code_.skip_number();
        code_.skip_number();
        return {};
      case Opcode::call_indirect:
        code_.skip_number();
        code_.skip_number();
        return {};
      default:
        if (is_load(opcode) || is_store(opcode)) {
          code_.skip_number();
          code_.skip_number();
          return {};
        }
        if (opcode <= Opcode::nop || opcode == Opcode::return_ || opcode == Opcode::drop ||
            opcode == Opcode::select || is_unary_integer(opcode) || is_binary_integer(opcode)) {
          return {};
        }
        return unknown_opcode(opcode);
    }
  }

  static base::Status unknown_opcode(std::uint8_t opcode) {
    return invalid_module(
        fmt::format("it has an instruction, {:#04x}, that circom does not use", opcode));
  }

  base::Status step(std::uint8_t opcode) {
    switch (opcode) {
      case Opcode::unreachable:
        emit({.kind = Kind::unreachable});
        dead_ = true;
        return {};
      case Opcode::nop:
        return {};
      case Opcode::block:
      case Opcode::loop:
      case Opcode::if_:
        return start_block(opcode);
      case Opcode::else_:
        return start_else();
      case Opcode::end:
        return end_block();
      case Opcode::branch:
        return jump_out(code_.u32());
      case Opcode::branch_if:
        return jump_out_if(code_.u32());
      case Opcode::branch_table:
        return jump_by_table();
      case Opcode::return_:
        return jump_out(static_cast<std::uint32_t>(blocks_.size() - 1));
      case Opcode::call:
        return call(code_.u32());
      case Opcode::call_indirect:
        return call_from_table();
      case Opcode::drop:
        (void)pop();
        return {};
      case Opcode::select: {
        const StackValue condition = pop();
        const StackValue other = pop();
        const StackValue value = pop();
        emit({.kind = Kind::select,
              .to = push(),
              .registers = {value.reg, other.reg, condition.reg},
              .offsets = {value.offset, other.offset, condition.offset}});
        return {};
      }
      case Opcode::local_get:
      case Opcode::local_set:
      case Opcode::local_tee:
        return access_local(opcode, code_.u32());
      case Opcode::memory_size:
        (void)code_.byte();
        emit({.kind = Kind::memory_size, .to = push()});
        return {};
      case Opcode::memory_grow: {
        (void)code_.byte();
        const StackValue pages = pop();
        emit({.kind = Kind::memory_grow,
              .to = push(),
              .registers = {pages.reg},
              .offsets = {pages.offset}});
        return {};
      }
      case Opcode::constant_32:
        stack_.push_back({0, static_cast<std::int32_t>(code_.i32())});
        return {};
      case Opcode::constant_64: {
        const std::uint64_t value = code_.i64();
        emit({.kind = Kind::constant,
              .to = push(),
              .offsets = {wrap_to_i32(static_cast<std::int64_t>(value)),
                          wrap_to_i32(static_cast<std::int64_t>(value >> 32))}});
        return {};
      }
      default:
        if (is_load(opcode)) return load(opcode);
        if (is_store(opcode)) return store(opcode);
        if (is_unary_integer(opcode)) return unary(opcode);
        if (is_binary_integer(opcode)) return binary(opcode);
        return unknown_opcode(opcode);
    }
  }

  base::Status start_block(std::uint8_t opcode) {
    constexpr std::uint8_t kNoResult = 0x40, kFirstNumberType = 0x7c, kLastNumberType = 0x7f;
    const std::uint8_t type = code_.byte();
    const bool has_result = type >= kFirstNumberType && type <= kLastNumberType;
    if (!has_result && type != kNoResult) {
      return invalid_module("it has a block of more than one result");
    }
    if (blocks_.size() == kMaxBlocks) {
      return module_over_limit("the depth of blocks", kMaxBlocks + 1, kMaxBlocks);
    }
    std::optional<Instruction> jump;
    if (opcode == Opcode::if_) jump = pop_jump(false);
    // All branches to the block's end must find the values in the same registers.
    materialize_all();
    if (jump) emit(*jump);
    last_target_ = position();
    blocks_.push_back({.kind = opcode,
                       .has_result = has_result,
                       .height = stack_.size(),
                       .start = position(),
                       .condition = position() - 1});
    return {};
  }

  void set_jump_target(std::uint32_t jump, std::uint32_t target) {
    out_[jump].offsets[2] = static_cast<std::int32_t>(target);
    last_target_ = target;
  }

  base::Status start_else() {
    Block& block = blocks_.back();
    if (block.kind != Opcode::if_) return invalid_module("a function has an else without an if");
    if (!dead_) ZKP_CHECK(jump_out(0));
    set_jump_target(block.condition, position());
    block.kind = Opcode::else_;
    stack_.resize(block.height);
    dead_ = false;
    return {};
  }

  base::Status end_block() {
    if (!dead_) {
      if (blocks_.back().has_result) move_block_result(0);
      if (stack_.size() != blocks_.back().height) {
        return invalid_module("a block leaves values on the operand stack");
      }
    }
    const Block block = std::move(blocks_.back());
    blocks_.pop_back();
    for (const std::uint32_t jump : block.exits) set_jump_target(jump, position());
    if (block.kind == Opcode::if_) {
      if (block.has_result) return invalid_module("an if with a result has no else");
      set_jump_target(block.condition, position());
    }
    stack_.resize(block.height);
    if (block.has_result) (void)push();
    dead_ = false;
    return {};
  }

  // Pops the result of an enclosing block, and moves it to where the block's end expects it.
  void move_block_result(std::uint32_t depth) {
    const StackValue value = pop();
    move(register_of(blocks_[blocks_.size() - 1 - depth].height), value);
  }

  base::Result<Block*> enclosing_block(std::uint32_t depth) {
    if (depth >= blocks_.size())
      return invalid_module("it branches to a block that does not exist");
    return &blocks_[blocks_.size() - 1 - depth];
  }

  void jump_to(Block& block, Instruction jump) {
    if (block.kind == Opcode::loop) {
      jump.offsets[2] = static_cast<std::int32_t>(block.start);
    } else {
      block.exits.push_back(position());
    }
    emit(jump);
  }

  base::Status jump_out(std::uint32_t depth) {
    ZKP_TRY(Block* const block, enclosing_block(depth));
    if (block->has_result && block->kind != Opcode::loop) move_block_result(depth);
    jump_to(*block, {.kind = Kind::jump});
    dead_ = true;
    return {};
  }

  base::Status jump_out_if(std::uint32_t depth) {
    ZKP_TRY(Block* const block, enclosing_block(depth));
    if (!block->has_result || block->kind == Opcode::loop) {
      jump_to(*block, pop_jump(true));
      return {};
    }
    // The result is moved only if the branch is taken, and stays on the stack.
    emit(pop_jump(false));
    const std::uint32_t around = position() - 1;
    const StackValue result = pop();
    move(register_of(block->height), result);
    stack_.push_back(result);
    jump_to(*block, {.kind = Kind::jump});
    set_jump_target(around, position());
    return {};
  }

  // Translates a branch table, which optimizers make from a chain of conditions, back into a chain.
  base::Status jump_by_table() {
    const std::uint32_t count = code_.u32();
    if (count > kMaxBlocks) return module_over_limit("a table of branches", count, kMaxBlocks);
    const StackValue index = pop();
    const std::uint16_t kept = register_of(stack_.size() + 1);
    move(kept, index);
    for (std::uint32_t i = 0; i < count && !code_.failed(); ++i) {
      emit({.kind = Kind::integer,
            .detail = Opcode::equal_32,
            .to = push(),
            .registers = {kept},
            .offsets = {0, wrap_to_i32(i)}});
      ZKP_CHECK(jump_out_if(code_.u32()));
    }
    return jump_out(code_.u32());
  }

  base::Status access_local(std::uint8_t opcode, std::uint32_t index) {
    if (index >= locals_) return invalid_module("it uses a local that does not exist");
    const auto local = static_cast<std::uint16_t>(1 + index);
    if (opcode == Opcode::local_get) {
      stack_.push_back({local, 0});
      return {};
    }
    const StackValue value = pop();
    for (std::size_t i = first_deferred(); i < stack_.size(); ++i) {
      if (stack_[i].reg == local) materialize(i);  // The old value is still needed.
    }
    move_last_use(local, value);
    if (opcode == Opcode::local_tee) stack_.push_back({local, 0});
    return {};
  }

  base::Status load(std::uint8_t opcode) {
    code_.skip_number();  // The alignment is only a hint.
    const auto offset = static_cast<std::int32_t>(code_.u32());
    const StackValue address = pop();
    emit({.kind = Kind::load,
          .detail = opcode,
          .to = push(),
          .registers = {address.reg},
          .offsets = {address.offset, 0, offset}});
    return {};
  }

  base::Status store(std::uint8_t opcode) {
    code_.skip_number();  // The alignment is only a hint.
    const auto offset = static_cast<std::int32_t>(code_.u32());
    const StackValue value = pop();
    const StackValue address = pop();
    emit({.kind = Kind::store,
          .detail = opcode,
          .registers = {address.reg, value.reg},
          .offsets = {address.offset, value.offset, offset}});
    return {};
  }

  base::Status unary(std::uint8_t opcode) {
    const StackValue value = pop();
    emit({.kind = Kind::integer,
          .detail = opcode,
          .to = push(),
          .registers = {value.reg},
          .offsets = {value.offset}});
    return {};
  }

  base::Status binary(std::uint8_t opcode) {
    StackValue b = pop();
    StackValue a = pop();
    if (const auto result = folded(opcode, a, b)) {
      push(*result);
      return {};
    }
    // The interpreter's shortcuts expect the latest result in the first operand.
    const bool commutes = opcode == Opcode::add_32 || opcode == Opcode::multiply_32;
    if (commutes && source_of({b.reg, 0}) != nullptr) std::swap(a, b);
    emit({.kind = Kind::integer,
          .detail = opcode,
          .to = push(),
          .registers = {a.reg, b.reg},
          .offsets = {a.offset, b.offset}});
    return {};
  }

  base::Status call(std::uint32_t index) {
    if (index >= module_.type_of.size()) {
      return invalid_module("it calls a function that does not exist");
    }
    if (const FieldFunction* function = field_functions_[index]) return call_field(*function);
    const FunctionType& type = module_.type(index);
    if (index < module_.imports.size()) return call_import(module_.imports[index], type);
    const auto function = static_cast<std::int32_t>(index - module_.imports.size());
    return call_with(type, {.kind = Kind::call, .offsets = {0, 0, function}});
  }

  base::Status call_import(Import import, const FunctionType& type) {
    std::array<StackValue, kMaxImportParameters> arguments{};
    for (std::size_t i = type.parameters; i-- > 0;) arguments[i] = pop();
    if (import == Import::ignored) return {};
    emit({.kind = Kind::call_import,
          .detail = static_cast<std::uint8_t>(import),
          .to = register_of(stack_.size()),
          .registers = {arguments[0].reg, arguments[4].reg, arguments[5].reg},
          .offsets = {arguments[0].offset, arguments[4].offset, arguments[5].offset}});
    return {};
  }

  base::Status call_from_table() {
    const std::uint32_t type = code_.u32();
    (void)code_.u32();  // There is only one table.
    if (type >= module_.types.size()) {
      return invalid_module("it calls a function type that does not exist");
    }
    const StackValue position = pop();
    // The arguments may overwrite the position's register, so the position moves above them.
    const std::uint16_t reg = register_of(stack_.size() + 1);
    move(reg, position);
    return call_with(module_.types[type], {.kind = Kind::call_indirect,
                                           .registers = {reg},
                                           .offsets = {0, 0, static_cast<std::int32_t>(type)}});
  }

  // Moves the arguments up by one register, which makes room for the called function's register 0.
  base::Status call_with(const FunctionType& type, Instruction instruction) {
    const std::size_t height =
        stack_.size() - std::min<std::size_t>(stack_.size(), type.parameters);
    std::size_t argument = type.parameters;
    while (argument > 0 && !has_underflow_) {
      const StackValue value = pop();
      move_last_use(register_of(height + argument), value);
      --argument;
    }
    instruction.to = register_of(height);
    emit(instruction);
    if (type.has_result) (void)push();
    return {};
  }

  base::Status call_field(const FieldFunction& function) {
    const FunctionType type = function.type();
    Instruction& instruction = out_.emplace_back();
    instruction.kind = function.kind;
    instruction.detail = static_cast<std::uint8_t>(function.op);
    for (std::size_t i = type.parameters; i-- > 0;) {
      const StackValue value = pop();
      instruction.registers[i] = value.reg;
      instruction.offsets[i] = value.offset;
    }
    if (type.has_result) instruction.to = push();
    return {};
  }

  const Module& module_;
  const std::span<const FieldFunction* const> field_functions_;
  std::vector<Instruction>& out_;
  WasmReader code_{{}};
  std::uint16_t locals_ = 0;
  std::vector<StackValue> stack_;
  bool has_underflow_ = false;
  std::size_t max_stack_ = 0;
  std::vector<Block> blocks_;
  std::uint32_t last_target_ = 0;  // The last position that a jump or a call can lead to.
  bool dead_ = false;              // Whether the current code is unreachable.
  std::size_t dead_blocks_ = 0;    // The number of open blocks that began in dead code.
};

}  // namespace

base::Result<Code> translate(const Module& module) {
  const std::vector<const FieldFunction*> field_functions = find_field_functions(module);
  Code code;
  // circom's programs have one instruction for every 8 to 40 bytes. Unused room is not touched,
  // but WebAssembly would never give it back.
  constexpr std::size_t kBytesPerInstruction = sizeof(void*) == 8 ? 8 : 32;
  std::size_t bytes = 0;
  for (const base::ByteView body : module.bodies) bytes += body.size();
  code.instructions.reserve(std::min(bytes / kBytesPerInstruction, kMaxInstructions));
  base::ask_for_large_pages(code.instructions.data(),
                            code.instructions.capacity() * sizeof(Instruction));
  for (std::size_t i = module.imports.size(); i < module.type_of.size(); ++i) {
    FunctionTranslator translator(module, field_functions, code.instructions);
    ZKP_TRY(const Function function, translator.translate(static_cast<std::uint32_t>(i)));
    code.functions.push_back(function);
  }
  return code;
}

}  // namespace zkp::prover::circom::witness
