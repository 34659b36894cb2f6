#include "prover/circom/witness/unrolled/unroll.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/size.h"
#include "prover/circom/witness/machine/integer_operators.h"
#include "prover/circom/witness/unrolled/contents.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {
namespace {

using base::Error;
using base::ErrorCode;

constexpr std::size_t kMaxRegisters = 1 << 20;
constexpr std::uint64_t kInstructionsBetweenChecks = 1 << 14;
constexpr std::uint64_t kMaxMemoryBytes = std::uint64_t{1} << 30;
constexpr std::size_t kMaxVersions = 10'000'000;  // A version takes 24 or 32 bytes.
constexpr std::uint32_t kMaxAlternatives = 256;   // The maximum size of a Choice.
constexpr std::size_t kMaxGuessedTurns = 10'000;  // A wrong guess can keep a loop running forever.
constexpr std::size_t kWordBytes = 4;

Error cannot_unroll(std::string_view reason) {
  return {ErrorCode::failed_precondition, std::string(reason)};
}
Error out_of_bounds() { return cannot_unroll("a memory access is out of bounds"); }
Error unknown_index() { return cannot_unroll("an index or a size depends on an input"); }

bool writes_text(const Instruction& i) {
  return i.kind == Kind::call_import &&
         static_cast<Import>(i.detail) == Import::write_buffer_message;
}

// A field element that a program reads or writes. It is either a known value or a node.
struct Operand {
  std::optional<Element> known;
  NodeId node = 0;
};

// The symbolic interpreter. It executes one path at a time, and suspends the other half of each
// branch until execution reaches the branch's target, where the two are joined again.
class Unroller {
 public:
  Unroller(const Image& image, const UnrollLimits& limits, base::Pages memory, base::Pages marks)
      : image_(image),
        code_(image.code),
        limits_(limits),
        memory_(std::move(memory)),
        marks_(std::move(marks)),
        memory_bytes_(image.memory_pages * Module::kPageBytes),
        registers_(kMaxRegisters),
        register_marks_(kMaxRegisters) {
    for (const DataSegment& segment : image.data) {
      std::ranges::copy(segment.bytes, memory_.data() + segment.address);
    }
  }

  base::Result<Unrolled> run(std::span<const Signal> inputs) {
    ZKP_CHECK(call(image_.init, {1}));
    std::uint32_t value = 0;
    for (const Signal& signal : inputs) {
      const DeclaredInput* declared = image_.inputs.find(signal.name_hash);
      if (declared == nullptr)
        return cannot_unroll("the program declares its inputs in another way");
      for (std::uint32_t i = 0; i < signal.size; ++i) {
        ZKP_CHECK(set_input(*declared, i, value));
        ++value;
      }
    }
    setting_input_.reset();
    Unrolled unrolled;
    for (std::uint32_t wire = 0; wire < image_.witness_size; ++wire) {
      ZKP_CHECK(read_wire(wire));
      unrolled.wires.push_back(wire_);
    }
    ZKP_CHECK(check_limits());
    unrolled.checks = std::move(checks_);
    unrolled.logs = logs_;
    // A message that was taken for that of an assertion may be the text of a log().
    unrolled.guesses_paths =
        guesses_paths_ ||
        (has_met_message_ && std::ranges::any_of(code_.instructions, writes_text));
    unrolled.graph = std::move(graph_);
    return unrolled;
  }

 private:
  // A path that will continue at the instruction `position`.
  struct SuspendedPath {
    std::uint32_t position;
    PathId path;
  };
  struct Frame {
    std::uint32_t return_position;
    std::size_t registers;                 // The index of the function's first register.
    PathId entry_path;                     // The path on which the function was called.
    std::vector<SuspendedPath> suspended;  // The list is sorted, with the lowest position last.
  };

  // --- the program's interface -------------------------------------------------------------------

  base::Status set_input(const DeclaredInput& input, std::uint32_t index, std::uint32_t value) {
    if (image_.compiler == Compiler::circom_05) {
      path_ = Paths::kAlways;
      ZKP_CHECK(write_element(image_.buffer_address, operand_of(graph_.input(value))));
      return call(image_.set_input, {0, 0, input.signal + index, image_.buffer_address});
    }
    // A circom 2 program copies an input from its buffer to the signal, unless the input fits into
    // 32 bits. So the buffer gets a larger number, and step_field() copies the node instead.
    constexpr Uint256 kLong = {0, 1, 0, 0};
    const std::uint64_t address = image_.buffer_address;
    if (address + sizeof(kLong) > memory_bytes_) return out_of_bounds();
    std::memcpy(memory_.data() + address, kLong.data(), sizeof(kLong));
    setting_input_ = value;
    ZKP_CHECK(call(image_.set_input, {static_cast<std::uint32_t>(input.name_hash >> 32),
                                      static_cast<std::uint32_t>(input.name_hash), index}));
    if (setting_input_) return cannot_unroll("the program takes its inputs in another way");
    return {};
  }

  // Sets `wire_` to the node of this wire.
  base::Status read_wire(std::uint32_t wire) {
    reading_wire_ = image_.compiler == Compiler::circom_2;
    ZKP_CHECK(call(image_.get_witness, {wire}));
    if (reading_wire_) return cannot_unroll("the program returns its witness in another way");
    if (image_.compiler == Compiler::circom_2) return {};
    ZKP_TRY(const Operand operand, read_element(result_));
    return finish_wire(operand);
  }

  [[nodiscard]] bool is_buffer(const HeldInteger& address) const {
    return address.kind == HeldInteger::Kind::known &&
           static_cast<std::uint32_t>(address.value) + offsetof(Element, limbs) ==
               image_.buffer_address;
  }

  // --- execution ---------------------------------------------------------------------------------

  base::Status call(std::uint32_t function, std::initializer_list<std::uint32_t> arguments) {
    frames_.clear();
    path_ = Paths::kAlways;
    std::ranges::copy(arguments, registers_.begin() + 1);
    std::fill_n(register_marks_.begin(), arguments.size() + 1, 0);
    ZKP_CHECK(enter(function, 0, 0));
    while (!frames_.empty()) {
      if (--budget_ == 0 || paths_.is_exhausted()) ZKP_CHECK(check_limits());
      join_suspended();
      ZKP_CHECK(step());
    }
    return {};
  }

  base::Status check_limits() {
    budget_ = kInstructionsBetweenChecks;
    instructions_ += budget_;
    if (limits_.stop.stop_requested()) return Error{ErrorCode::cancelled, "cancelled"};
    if (instructions_ > limits_.instructions || graph_.nodes().size() > limits_.nodes ||
        paths_.is_exhausted() ||
        integers_.count() + elements_.count() + choices_.size() > kMaxVersions ||
        memory_bytes_ > kMaxMemoryBytes) {
      return Error{ErrorCode::too_large, "it does too much to be unrolled"};
    }
    return {};
  }

  base::Status enter(std::uint32_t function, std::size_t registers, std::uint32_t return_position) {
    const Function& callee = code_.functions[function];
    if (registers + callee.registers > kMaxRegisters) {
      return Error{ErrorCode::too_large, "its calls are nested too deeply"};
    }
    const std::size_t locals = registers + 1 + callee.type.parameters;
    const std::size_t count = callee.locals - callee.type.parameters;
    std::fill_n(registers_.begin() + static_cast<std::ptrdiff_t>(locals), count, 0);
    std::fill_n(register_marks_.begin() + static_cast<std::ptrdiff_t>(locals), count, 0);
    frames_.push_back({.return_position = return_position,
                       .registers = registers,
                       .entry_path = path_,
                       .suspended = {}});
    next_ = callee.start;
    return {};
  }

  void join_suspended() {
    std::vector<SuspendedPath>& suspended = frames_.back().suspended;
    while (!suspended.empty() && suspended.back().position == next_) {
      path_ = paths_.join(path_, suspended.back().path);
      suspended.pop_back();
    }
  }

  void suspend_path(std::uint32_t position, PathId path) {
    std::vector<SuspendedPath>& suspended = frames_.back().suspended;
    const auto place = std::ranges::find_if(
        suspended, [&](const SuspendedPath& other) { return other.position < position; });
    suspended.insert(place, {position, path});
  }

  // Continues with the suspended path that has the lowest position.
  base::Status resume() {
    while (!frames_.empty() && frames_.back().suspended.empty()) frames_.pop_back();
    if (frames_.empty()) return cannot_unroll("an assertion always fails");
    const SuspendedPath first = frames_.back().suspended.back();
    frames_.back().suspended.pop_back();
    next_ = first.position;
    path_ = paths_.simplified(first.path);
    return {};
  }

  // Ends the current path, because the program fails for its inputs.
  base::Status abandon_path() {
    ZKP_CHECK(exclude(path_));
    return resume();
  }

  base::Status exclude(PathId path) {
    const NodeId taken = paths_.condition(path, Paths::kAlways);
    if (graph_.constant_of(taken)) return cannot_unroll("an assertion always fails");
    checks_.push_back(graph_.opposite(taken));
    paths_.exclude(path);
    return {};
  }

  void jump(std::uint32_t target) {
    const std::vector<SuspendedPath>& suspended = frames_.back().suspended;
    // Suspended paths that are before the target must catch up first.
    if (!suspended.empty() && suspended.back().position < target && target >= next_) {
      suspend_path(target, path_);
      (void)resume();
      return;
    }
    next_ = target;
  }

  // Jumps on the half of the path where the node's truth equals `if_true`.
  base::Status branch(NodeId node, bool if_true, std::uint32_t target) {
    auto [with, without] = paths_.split(path_, node);
    if (!if_true) std::swap(with, without);
    if (paths_.is_impossible(with)) return {};
    if (paths_.is_impossible(without)) {
      jump(target);
      return {};
    }
    if (target < next_) return cannot_unroll("the end of a loop depends on an input");
    if (leaves_loop(target)) {
      const std::optional<bool> guess = likely_value(node);
      if (!guess || (*guess != if_true && ++guessed_turns_ > kMaxGuessedTurns)) {
        return cannot_unroll("how often a loop runs depends on an input");
      }
      guesses_paths_ = true;
      const bool leaves = *guess == if_true;
      ZKP_CHECK(exclude(leaves ? without : with));
      path_ = paths_.simplified(path_);
      if (leaves) jump(target);
      return {};
    }
    suspend_path(target, with);
    path_ = without;
    return {};
  }

  // A loop of circom begins with a conditional exit, whose target follows the backward jump.
  [[nodiscard]] bool leaves_loop(std::uint32_t target) const {
    const Instruction& last = code_.instructions[target - 1];
    return last.kind == Kind::jump && static_cast<std::uint32_t>(last.offsets[2]) < next_;
  }

  // Guesses a loop's condition: two numbers are rarely equal (Ball and Larus, Branch Prediction for
  // Free, 1993). Circuits use loops with such conditions to skip leading zeros.
  [[nodiscard]] std::optional<bool> likely_value(NodeId node) const {
    const Node& condition = graph_.nodes()[node];
    if (condition.kind != Node::Kind::operation) return std::nullopt;
    switch (condition.op) {
      case FieldOperator::equal:
        return false;
      case FieldOperator::not_equal:
        return true;
      case FieldOperator::logical_not: {
        const auto opposite = likely_value(condition.a);
        return opposite ? std::optional(!*opposite) : std::nullopt;
      }
      default:
        return std::nullopt;
    }
  }

  // --- registers ---------------------------------------------------------------------------------

  HeldInteger read_register(std::uint16_t reg) const {
    // Register 0 is always 0. Its slot may hold a result that the caller has on other paths.
    if (reg == 0) return {};
    const std::size_t place = frames_.back().registers + reg;
    if (register_marks_[place] == 0) return {.value = registers_[place]};
    return integers_.read(
        register_marks_[place], path_, [&] { return HeldInteger{.value = registers_[place]}; },
        same_or_unknown);
  }

  void write_register(std::uint16_t reg, const HeldInteger& value) {
    const std::size_t place = frames_.back().registers + reg;
    const bool known = value.kind == HeldInteger::Kind::known;
    if (path_ == frames_.back().entry_path) {
      if (known) registers_[place] = value.value;
      register_marks_[place] = known ? 0 : integers_.add(0, path_, value);
    } else if (!known || register_marks_[place] != 0 || registers_[place] != value.value) {
      register_marks_[place] = integers_.add(register_marks_[place], path_, value);
    }
  }

  // Merges the values of two paths. If they differ, the result depends on inputs and is unknown.
  static HeldInteger same_or_unknown(PathId /*path*/, const HeldInteger& a, const HeldInteger& b) {
    return a == b ? a : HeldInteger{.kind = HeldInteger::Kind::unknown};
  }

  [[nodiscard]] HeldInteger value(const Instruction& i, std::size_t operand) const {
    HeldInteger integer = read_register(i.registers[operand]);
    const std::int32_t offset = i.offsets[operand];
    if (offset == 0) return integer;
    if (integer.kind != HeldInteger::Kind::known) return {.kind = HeldInteger::Kind::unknown};
    integer.value += static_cast<std::uint64_t>(std::int64_t{offset});
    return integer;
  }

  [[nodiscard]] base::Result<std::uint32_t> known_value(const Instruction& i,
                                                        std::size_t operand) const {
    const HeldInteger integer = value(i, operand);
    if (integer.kind != HeldInteger::Kind::known) return unknown_index();
    return static_cast<std::uint32_t>(integer.value);
  }

  // --- memory ------------------------------------------------------------------------------------

  // Each word of the memory has a mark, and a field element uses the mark of its first word. The
  // mark is 0 if the bytes are known on all paths. Otherwise it is the index of a version in
  // integers_, unless one of the following bits is set.
  static constexpr std::uint32_t kNode = 0x80000000;      // The mark is a node, valid on all paths.
  static constexpr std::uint32_t kElements = 0x40000000;  // The mark is an index in elements_.

  std::uint32_t& mark_at(std::uint64_t address) const {
    return reinterpret_cast<std::uint32_t*>(marks_.data())[address / kWordBytes];
  }
  [[nodiscard]] Element& bytes_at(std::uint64_t address) const {
    return reinterpret_cast<Element&>(memory_.data()[address]);
  }

  [[nodiscard]] base::Status check_element(std::uint64_t address) const {
    if (address + Element::kBytes > memory_bytes_) return out_of_bounds();
    if (address % kWordBytes != 0) return cannot_unroll("a field element is not aligned");
    return {};
  }

  base::Result<Operand> read_element(std::uint32_t address) {
    ZKP_CHECK(check_element(address));
    std::uint32_t& mark = mark_at(address);
    if (mark == 0) return Operand{.known = bytes_at(address)};
    if ((mark & kNode) != 0) return Operand{.node = mark & ~kNode};
    if ((mark & kElements) == 0) return cannot_unroll("an integer is read as a field element");
    const NodeId node = elements_.read(
        mark & ~kElements, path_, [&] { return graph_.constant(bytes_at(address).standard()); },
        [&](PathId path, NodeId a, NodeId b) {
          return a == b ? a : graph_.select(paths_.condition(path, path_), a, b);
        });
    if (const auto known = graph_.constant_of(node)) {
      return Operand{.known = Element::from_standard(*known)};
    }
    if (path_ == Paths::kAlways) mark = kNode | node;
    return Operand{.node = node};
  }

  // Reads the element at `offset` bytes after an address that is known or a choice.
  base::Result<Operand> read_element(const HeldInteger& address, std::uint32_t offset = 0) {
    if (address.kind == HeldInteger::Kind::known) {
      return read_element(static_cast<std::uint32_t>(address.value) + offset);
    }
    if (address.kind != HeldInteger::Kind::choice) return unknown_index();
    const Choice& choice = choices_[base::to_size(address.value)];
    ZKP_TRY(const Operand a, read_element(choice.a, offset));
    ZKP_TRY(const Operand b, read_element(choice.b, offset));
    const NodeId condition = paths_.condition(choice.path, choice.within);
    return operand_of(graph_.select(condition, node_of(a), node_of(b)));
  }

  base::Status write_element(std::uint32_t address, const Operand& value) {
    ZKP_CHECK(check_element(address));
    std::uint32_t& mark = mark_at(address);
    if (path_ == Paths::kAlways) {
      if (value.known) bytes_at(address) = *value.known;
      mark = value.known ? 0 : kNode | value.node;
      return {};
    }
    std::uint32_t newest = 0;
    if ((mark & kNode) != 0) {
      newest = elements_.add(0, Paths::kAlways, mark & ~kNode);
    } else if ((mark & kElements) != 0) {
      newest = mark & ~kElements;
    }
    mark = kElements | elements_.add(newest, path_, node_of(value));
    return {};
  }

  NodeId node_of(const Operand& operand) {
    return operand.known ? graph_.constant(operand.known->standard()) : operand.node;
  }

  [[nodiscard]] Operand operand_of(NodeId node) const {
    if (const auto known = graph_.constant_of(node))
      return {.known = Element::from_standard(*known)};
    return {.known = std::nullopt, .node = node};
  }

  // Returns an integer that is `a` on `path`, and otherwise `b`.
  HeldInteger choose(PathId path, const HeldInteger& a, const HeldInteger& b) {
    const auto size_of = [&](const HeldInteger& integer) {
      if (integer.kind == HeldInteger::Kind::choice)
        return choices_[base::to_size(integer.value)].size;
      return integer.kind == HeldInteger::Kind::known ? 1 : kMaxAlternatives;
    };
    const std::uint32_t size = size_of(a) + size_of(b);
    if (a == b || size > kMaxAlternatives) return same_or_unknown(path, a, b);
    choices_.push_back({.path = path, .within = path_, .a = a, .b = b, .size = size});
    return {.kind = HeldInteger::Kind::choice, .value = choices_.size() - 1};
  }

  // Loads an integer. Only aligned 32-bit words can have different values on different paths.
  base::Result<HeldInteger> read_integer(std::uint8_t opcode, std::uint64_t address) {
    const std::size_t size = size_of_access(opcode);
    if (address + size > memory_bytes_) return out_of_bounds();
    if (size == kWordBytes && address % kWordBytes == 0) {
      const std::uint32_t mark = mark_at(address);
      if (mark != 0 && (mark & (kNode | kElements)) == 0) {
        return integers_.read(
            mark, path_,
            [&] { return HeldInteger{.value = load(opcode, memory_.data() + address)}; },
            [&](PathId path, const HeldInteger& a, const HeldInteger& b) {
              return choose(path, a, b);
            });
      }
    }
    for (std::uint64_t at = address / kWordBytes * kWordBytes; at < address + size;
         at += kWordBytes) {
      if (mark_at(at) != 0) return HeldInteger{.kind = HeldInteger::Kind::unknown};
    }
    return HeldInteger{.value = load(opcode, memory_.data() + address)};
  }

  base::Status write_integer(std::uint8_t opcode, std::uint64_t address, const HeldInteger& value) {
    const std::size_t size = size_of_access(opcode);
    if (address + size > memory_bytes_) return out_of_bounds();
    const bool known = value.kind == HeldInteger::Kind::known;
    if (path_ == Paths::kAlways && known) {
      std::memcpy(memory_.data() + address, &value.value, size);
      for (std::uint64_t at = address / kWordBytes * kWordBytes; at < address + size;
           at += kWordBytes) {
        mark_at(at) = 0;
      }
      return {};
    }
    if (size != kWordBytes || address % kWordBytes != 0) {
      // In a program without function names, such a store begins a failed assertion's message.
      if (known && size == 1) {
        has_met_message_ = true;
        return abandon_path();
      }
      return cannot_unroll("it stores a part of a number that depends on an input");
    }
    const HeldInteger word{.kind = value.kind,
                           .value = known ? static_cast<std::uint32_t>(value.value) : value.value};
    std::uint32_t& mark = mark_at(address);
    const std::uint32_t newest = (mark & (kNode | kElements)) != 0 ? 0 : mark;
    mark = integers_.add(newest, path_, word);
    return {};
  }

  // --- instructions ------------------------------------------------------------------------------

  base::Status step() {
    const Instruction& i = code_.instructions[next_++];
    const auto target = static_cast<std::uint32_t>(i.offsets[2]);
    switch (i.kind) {
      case Kind::move:
        write_register(i.to, value(i, 0));
        return {};
      case Kind::constant:
        write_register(i.to,
                       {.value = static_cast<std::uint32_t>(i.offsets[0]) |
                                 std::uint64_t{static_cast<std::uint32_t>(i.offsets[1])} << 32});
        return {};
      case Kind::integer:
        return step_integer(i);
      case Kind::select: {
        ZKP_TRY(const std::uint32_t condition, known_value(i, 2));
        write_register(i.to, value(i, condition != 0 ? 0 : 1));
        return {};
      }
      case Kind::load: {
        ZKP_TRY(const std::uint32_t address, known_value(i, 0));
        ZKP_TRY(const HeldInteger loaded, read_integer(i.detail, std::uint64_t{address} + target));
        write_register(i.to, loaded);
        return {};
      }
      case Kind::store: {
        ZKP_TRY(const std::uint32_t address, known_value(i, 0));
        return write_integer(i.detail, std::uint64_t{address} + target, value(i, 1));
      }
      case Kind::memory_size:
        write_register(i.to, {.value = memory_bytes_ / Module::kPageBytes});
        return {};
      case Kind::memory_grow:
        return grow_memory(i);
      case Kind::jump:
        jump(target);
        return {};
      case Kind::jump_if:
      case Kind::jump_unless:
        return step_jump(i, target);
      case Kind::call:
        if (code_.functions[target].prepares_message) return {};
        return enter(target, frames_.back().registers + i.to, next_);
      case Kind::call_indirect: {
        ZKP_TRY(const std::uint32_t position, known_value(i, 0));
        const std::uint32_t callee =
            position < image_.table.size() ? image_.table[position] : Module::kNoFunction;
        if (callee == Module::kNoFunction || code_.functions[callee].type_index != target) {
          return cannot_unroll("it calls a function that does not exist");
        }
        return enter(callee, frames_.back().registers + i.to, next_);
      }
      case Kind::call_import:
        return step_import(i);
      case Kind::leave: {
        result_ = value(i, 0);
        const Frame frame = std::move(frames_.back());
        frames_.pop_back();
        if (frames_.empty()) return {};
        next_ = frame.return_position;
        write_register(static_cast<std::uint16_t>(frame.registers - frames_.back().registers),
                       result_);
        return {};
      }
      case Kind::unreachable:
        return abandon_path();
      default:
        return step_field(i);
    }
  }

  base::Status step_import(const Instruction& i) {
    switch (static_cast<Import>(i.detail)) {
      case Import::exception_handler:
      case Import::print_error_message:
        return abandon_path();
      case Import::error: {
        ZKP_TRY(const std::uint32_t code, known_value(i, 0));
        // A failed check on one path must not disable the checks on other paths.
        FailedChecks after = failed_checks_;
        if (after.is_fatal(code)) return abandon_path();
        if (path_ == Paths::kAlways) failed_checks_ = after;
        return {};
      }
      case Import::ignored:
        return {};
      default:
        logs_ = true;
        return {};
    }
  }

  base::Status step_integer(const Instruction& i) {
    constexpr std::uint8_t kIsZero = 0x45;
    const HeldInteger a = value(i, 0);
    const HeldInteger b = value(i, 1);
    if (a.kind == HeldInteger::Kind::known && b.kind == HeldInteger::Kind::known) {
      const auto result = calculate(i.detail, a.value, b.value);
      if (!result) return abandon_path();
      write_register(i.to, {.value = *result});
    } else if (i.detail == kIsZero && a.kind == HeldInteger::Kind::truth) {
      write_register(i.to, {.kind = HeldInteger::Kind::falsehood, .value = a.value});
    } else if (i.detail == kIsZero && a.kind == HeldInteger::Kind::falsehood) {
      write_register(i.to, {.kind = HeldInteger::Kind::truth, .value = a.value});
    } else {
      write_register(i.to, {.kind = HeldInteger::Kind::unknown});
    }
    return {};
  }

  base::Status step_jump(const Instruction& i, std::uint32_t target) {
    const HeldInteger condition = value(i, 0);
    const bool if_true = i.kind == Kind::jump_if;
    const auto node = static_cast<NodeId>(condition.value);
    switch (condition.kind) {
      case HeldInteger::Kind::known:
        if ((static_cast<std::uint32_t>(condition.value) != 0) == if_true) jump(target);
        return {};
      case HeldInteger::Kind::truth:
        return branch(node, if_true, target);
      case HeldInteger::Kind::falsehood:
        return branch(node, !if_true, target);
      case HeldInteger::Kind::choice:
      case HeldInteger::Kind::unknown:
        break;
    }
    return cannot_unroll("a condition depends on an input in an unusual way");
  }

  base::Status grow_memory(const Instruction& i) {
    ZKP_TRY(const std::uint32_t more, known_value(i, 0));
    const std::uint64_t pages = memory_bytes_ / Module::kPageBytes;
    if (pages + more > image_.max_memory_pages) return abandon_path();
    memory_bytes_ = (pages + more) * Module::kPageBytes;
    memory_.grow(memory_bytes_);
    marks_.grow(memory_bytes_);
    write_register(i.to, {.value = pages});
    return {};
  }

  base::Status step_field(const Instruction& i) {
    if (i.kind == Kind::field_is_true || i.kind == Kind::field_to_integer) {
      ZKP_TRY(const Operand operand, read_element(value(i, 0)));
      write_register(i.to, integer_of(operand, i.kind));
      return {};
    }
    ZKP_TRY(const std::uint32_t first, known_value(i, 0));
    switch (i.kind) {
      case Kind::field:
        return step_operator(i, first);
      case Kind::field_copy: {
        const HeldInteger from = value(i, 1);
        ZKP_TRY(const Operand operand, read_element(from));
        if (frames_.size() == 1) {
          if (reading_wire_) return finish_wire(operand);
          if (setting_input_ && is_buffer(from)) {
            const NodeId input = graph_.input(*std::exchange(setting_input_, std::nullopt));
            return write_element(first, {.known = std::nullopt, .node = input});
          }
        }
        return write_element(first, operand);
      }
      case Kind::field_copy_many: {
        const HeldInteger from = value(i, 1);
        ZKP_TRY(const std::uint32_t count, known_value(i, 2));
        for (std::uint32_t k = 0; k < count; ++k) {
          if (--budget_ == 0) ZKP_CHECK(check_limits());
          const auto offset = static_cast<std::uint32_t>(k * Element::kBytes);
          ZKP_TRY(const Operand operand, read_element(from, offset));
          ZKP_CHECK(write_element(first + offset, operand));
        }
        return {};
      }
      default: {                                               // The kind is Kind::field_to_limbs.
        if (!reading_wire_ || frames_.size() != 1) return {};  // The value stays the same.
        ZKP_TRY(const Operand operand, read_element(first));
        return finish_wire(operand);
      }
    }
  }

  base::Status finish_wire(const Operand& operand) {
    wire_ = node_of(operand);
    reading_wire_ = false;
    frames_.clear();
    return {};
  }

  HeldInteger integer_of(const Operand& operand, Kind kind) {
    if (kind == Kind::field_to_integer) {
      if (operand.known) return {.value = operand.known->to_integer()};
      return {.kind = HeldInteger::Kind::unknown};
    }
    if (operand.known) return {.value = operand.known->is_true() ? 1U : 0U};
    const NodeId truth = graph_.truth(operand.node);
    if (const auto known = graph_.constant_of(truth)) return {.value = (*known)[0]};
    return {.kind = HeldInteger::Kind::truth, .value = truth};
  }

  base::Status step_operator(const Instruction& i, std::uint32_t to) {
    const auto op = static_cast<FieldOperator>(i.detail);
    ZKP_TRY(const Operand a, read_element(value(i, 1)));
    Operand b = a;
    if (!is_unary(op)) {
      ZKP_TRY(b, read_element(value(i, 2)));
    }
    if (a.known && b.known) {
      Element result;
      if (!apply(op, *a.known, *b.known, result)) return abandon_path();
      return write_element(to, {.known = result});
    }
    const NodeId node_b = node_of(b);
    if (op == FieldOperator::integer_divide || op == FieldOperator::modulo) {
      ZKP_CHECK(check_divisor(node_b));
    }
    return write_element(to, operand_of(graph_.operation(op, node_of(a), node_b)));
  }

  // Adds a check that the divisor is not 0 on the current path, because the program would trap.
  base::Status check_divisor(NodeId divisor) {
    const NodeId not_zero = graph_.truth(divisor);
    const NodeId here = paths_.condition(path_, Paths::kAlways);
    const NodeId valid =
        graph_.operation(FieldOperator::logical_or, not_zero, graph_.opposite(here));
    if (const auto known = graph_.constant_of(valid)) {
      return *known == Uint256{} ? cannot_unroll("it always divides by zero") : base::Status{};
    }
    checks_.push_back(valid);
    return {};
  }

  const Image& image_;
  const Code& code_;
  const UnrollLimits& limits_;
  Graph graph_;
  Paths paths_{graph_, limits_.stop};
  std::vector<NodeId> checks_;

  base::Pages memory_;
  base::Pages marks_;
  std::uint64_t memory_bytes_;
  std::vector<std::uint64_t> registers_;
  // For each register, the index of its newest version in integers_, or 0 if its value is known.
  std::vector<std::uint32_t> register_marks_;
  Versions<HeldInteger> integers_{paths_};
  Versions<NodeId> elements_{paths_};
  std::vector<Choice> choices_;
  bool logs_ = false, guesses_paths_ = false;
  bool has_met_message_ = false;
  std::size_t guessed_turns_ = 0;
  FailedChecks failed_checks_;

  std::vector<Frame> frames_;
  PathId path_ = Paths::kAlways;
  std::uint32_t next_ = 0;  // The position of the next instruction.
  HeldInteger result_;      // The result of the last function that returned.
  std::uint64_t budget_ = kInstructionsBetweenChecks;
  std::uint64_t instructions_ = 0;

  std::optional<std::uint32_t> setting_input_;  // The input that the program has yet to copy.
  bool reading_wire_ = false;  // Whether the program has yet to read the requested wire.
  NodeId wire_ = 0;
};

}  // namespace

base::Result<Unrolled> unroll(const Image& image, std::span<const Signal> inputs,
                              const UnrollLimits& limits) {
  ZKP_TRY(base::Pages memory, reserve_memory(image));
  ZKP_TRY(base::Pages marks, reserve_memory(image));
  Unroller unroller(image, limits, std::move(memory), std::move(marks));
  return unroller.run(inputs);
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
