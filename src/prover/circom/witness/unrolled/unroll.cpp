#include "prover/circom/witness/unrolled/unroll.h"

#include <algorithm>

#include <fmt/format.h>

#include "prover/circom/witness/machine/integer_operators.h"
#include "prover/circom/witness/machine/machine.h"
#include "prover/circom/witness/unrolled/symbolic_memory.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {
namespace {

using base::Error;
using base::ErrorCode;

constexpr std::size_t kMaxRegisters = 1 << 20;
constexpr std::int64_t kInstructionsBetweenChecks = 1 << 14;
constexpr std::uint64_t kMaxMemoryBytes = std::uint64_t{1} << 30;
constexpr std::size_t kMaxVersions = 10'000'000;  // A version takes 24 or 32 bytes.
constexpr std::size_t kMaxGuessedTurns = 10'000;  // A wrong guess can keep a loop running forever.

bool calls(const Instruction& i, Import import) {
  return i.kind == Kind::call_import && static_cast<Import>(i.detail) == import;
}

// The symbolic interpreter. It executes one path at a time, and suspends the other half of each
// branch until execution reaches the branch's target, where the two are joined again. Between
// such branches, it leaves most instructions to the ordinary interpreter's shortcuts.
class Unroller {
 public:
  Unroller(const Image& image, const UnrollLimits& limits, base::Pages memory)
      : image_(image),
        code_(image.code),
        limits_(limits),
        memory_(image, std::move(memory), graph_, paths_, path_) {
    // Most signals are copies, and the others take a few nodes each.
    const std::size_t signals = image.signals ? image.signals->count : 0;
    graph_.reserve(std::min(limits.nodes, 2 * signals + 8 * std::size_t{image.witness_size}));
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
    unrolled_.wires.reserve(image_.witness_size);
    for (std::uint32_t wire = 0; wire < image_.witness_size; ++wire) {
      ZKP_CHECK(read_wire(wire));
    }
    ZKP_CHECK(check_limits());
    return std::move(unrolled_);
  }

  // Returns the real cause of an error of run(). Exhausted paths give meaningless answers, which
  // must not become a verdict on the program.
  Error cause_of(const Error& error) {
    if (error.code != ErrorCode::failed_precondition) return error;
    if (paths_.is_exhausted()) return check_limits().error();
    return cannot_unroll(error.message + place_in_source());
  }

 private:
  // Returns the words that say which part of the circuit's source is running.
  [[nodiscard]] std::string place_in_source() const {
    std::string place;
    for (const Frame& frame : frames_) {
      if (image_.is_template(frame.function))
        place = " in the template " + image_.source_name(frame.function);
    }
    if (place.empty() || image_.is_template(frames_.back().function)) return place;
    return fmt::format(" in the function {}, called{}", image_.source_name(frames_.back().function),
                       place);
  }

  // A path that will continue at the instruction `position`.
  struct SuspendedPath {
    std::uint32_t position;
    PathId path;
  };
  struct Frame {
    std::uint32_t function, return_position;
    std::size_t registers;                 // The index of the function's first register.
    PathId entry_path;                     // The path on which the function was called.
    std::vector<SuspendedPath> suspended;  // The list is sorted, with the lowest position last.
    bool has_versions = false;             // Whether any of its registers may have a mark.
  };

  // --- the program's interface -------------------------------------------------------------------

  base::Status set_input(const DeclaredInput& input, std::uint32_t index, std::uint32_t value) {
    if (image_.compiler == Compiler::circom_05) {
      path_ = Paths::kAlways;
      ZKP_CHECK(
          memory_.write_element(image_.buffer_address, memory_.element_of(graph_.input(value))));
      return call(image_.set_input, {0, 0, input.signal + index, image_.buffer_address});
    }
    // A circom 2 program copies an input from its buffer to the signal, unless the input fits into
    // 32 bits. So the buffer gets a larger number, and step_field() copies the node instead.
    path_ = Paths::kAlways;
    ZKP_CHECK(memory_.write_element(image_.buffer_address - offsetof(Element, limbs),
                                    Element::from_standard({0, 1, 0, 0})));
    setting_input_ = value;
    ZKP_CHECK(call(image_.set_input, {static_cast<std::uint32_t>(input.name_hash >> 32),
                                      static_cast<std::uint32_t>(input.name_hash), index}));
    if (setting_input_) return cannot_unroll("the program takes its inputs in another way");
    return {};
  }

  // Appends the node of this wire to the result.
  base::Status read_wire(std::uint32_t wire) {
    if (--budget_ < 0) ZKP_CHECK(check_limits());
    if (image_.wires_are_signals) {
      path_ = Paths::kAlways;
      const auto label =
          base::load_le<std::uint32_t>(&memory_.bytes()[image_.signals->labels_address + 4 * wire]);
      return finish_wire({.value = image_.signals->address_of(label)});
    }
    reading_wire_ = image_.compiler == Compiler::circom_2;
    ZKP_CHECK(call(image_.get_witness, {wire}));
    if (reading_wire_) return cannot_unroll("the program returns its witness in another way");
    if (image_.compiler == Compiler::circom_2) return {};
    return finish_wire(result_);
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
    make_room_for(arguments.size() + 1);
    std::ranges::copy(arguments, registers_.begin() + 1);
    std::fill_n(register_marks_.begin(), arguments.size() + 1, 0);
    ZKP_CHECK(enter(function, 0, 0));
    while (!frames_.empty()) {
      join_suspended();
      // The outermost function takes an input or returns a wire, which step_field() must see.
      if (code_.instructions[next_].shortcut != 0 && is_plain() && frames_.size() > 1) {
        const Instruction* const first = code_.instructions.data();
        next_ = static_cast<std::uint32_t>(run_shortcuts(code_, first + next_,
                                                         &registers_[frames_.back().registers],
                                                         memory_.bytes(), budget_, &memory_) -
                                           first);
      }
      if (--budget_ < 0 || paths_.is_exhausted()) ZKP_CHECK(check_limits());
      ZKP_CHECK(step());
    }
    return {};
  }

  [[nodiscard]] bool is_on_single_path() const {
    const Frame& frame = frames_.back();
    return path_ == Paths::kAlways && frame.entry_path == Paths::kAlways && frame.suspended.empty();
  }
  // Returns whether the registers and the memory are what the ordinary interpreter would have, apart
  // from symbols.
  [[nodiscard]] bool is_plain() const {
    return is_on_single_path() && !frames_.back().has_versions && memory_.is_settled();
  }

  void make_room_for(std::size_t register_count) {
    if (register_count <= registers_.size()) return;
    registers_.resize(2 * register_count);
    register_marks_.resize(registers_.size());
  }

  base::Status check_limits() {
    instructions_ += static_cast<std::uint64_t>(kInstructionsBetweenChecks - budget_);
    budget_ = kInstructionsBetweenChecks;
    if (limits_.stop.stop_requested()) return Error{ErrorCode::cancelled, "cancelled"};
    if (std::chrono::steady_clock::now() > deadline_) {
      return Error{
          ErrorCode::deadline_exceeded,
          fmt::format("the circuit's program was not unrolled within {} ms", limits_.time.count())};
    }
    const std::size_t scale = limits_.scale();
    if (instructions_ / scale > limits_.instructions ||
        graph_.nodes().size() + unrolled_.log_texts.size() > limits_.nodes ||
        paths_.is_exhausted() ||
        integers_.count() + memory_.version_count() > scale * kMaxVersions ||
        memory_.bytes().size() > scale * kMaxMemoryBytes) {
      return Error{ErrorCode::too_large,
                   "it reaches the limit of steps or of memory" + place_in_source()};
    }
    return {};
  }

  base::Status enter(std::uint32_t function, std::size_t registers, std::uint32_t return_position) {
    const Function& callee = code_.functions[function];
    if (registers + callee.registers > kMaxRegisters) {
      return Error{ErrorCode::too_large, "its calls are nested too deeply"};
    }
    make_room_for(registers + callee.registers);
    const std::span values = std::span(registers_).subspan(registers, callee.registers);
    const std::span marks = std::span(register_marks_).subspan(registers, callee.registers);
    const std::size_t parameters = callee.type.parameters;
    std::ranges::fill(values.subspan(1 + parameters, callee.locals - parameters), 0);
    std::ranges::fill(marks.subspan(1 + parameters), 0);
    if (path_ == Paths::kAlways) values[0] = marks[0] = 0;  // Shortcuts read register 0.
    frames_.push_back(
        {.function = function,
         .return_position = return_position,
         .registers = registers,
         .entry_path = path_,
         .suspended = {},
         .has_versions = std::ranges::any_of(marks.subspan(1, parameters), std::identity())});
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
    unrolled_.checks.push_back(graph_.opposite(taken));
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
      if (!unrolled_.guesses_paths) unrolled_.place_of_guess = place_in_source();
      unrolled_.guesses_paths = true;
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
    if (register_marks_[place] != 0) frames_.back().has_versions = true;
  }

  // Forgets the versions that no longer matter, so that shortcuts can take over again. `top` is the
  // register that a jump has just taken from the stack. REQUIRES: is_on_single_path() is true.
  void settle(std::uint16_t top) {
    memory_.settle();
    Frame& frame = frames_.back();
    if (!std::exchange(frame.has_versions, false)) return;
    const Function& function = code_.functions[frame.function];
    const std::uint16_t end = top > function.locals ? top : function.registers;
    for (std::uint16_t reg = 1; reg < function.registers; ++reg) {
      if (register_marks_[frame.registers + reg] == 0) continue;
      const HeldInteger value = reg < end ? read_register(reg) : HeldInteger{};
      if (value.kind == HeldInteger::Kind::known) {
        write_register(reg, value);
      } else {
        frame.has_versions = true;
      }
    }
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
        ZKP_TRY(const HeldInteger loaded,
                memory_.read_integer(i.detail, std::uint64_t{address} + target));
        write_register(i.to, loaded);
        return {};
      }
      case Kind::store: {
        ZKP_TRY(const std::uint32_t address, known_value(i, 0));
        return step_store(i, std::uint64_t{address} + target);
      }
      case Kind::memory_size:
        write_register(i.to, {.value = memory_.bytes().size() / Module::kPageBytes});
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
        return step_call(i, target);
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

  base::Status step_call(const Instruction& i, std::uint32_t function) {
    const Instruction& after = code_.instructions[next_];
    if (calls(after, Import::write_buffer_message)) {
      ++next_;
      return log_text(function, read_register(i.to + 1));
    }
    // This call copies the argument of log(). Programs of circom 2.0.3 copy only its limbs, which
    // would lose a value that depends on the inputs, so the argument is read directly.
    if (calls(after, Import::show_shared_memory) &&
        code_.functions[function].type.parameters == 1) {
      ++next_;
      return log_number(read_register(i.to + 1));
    }
    if (code_.functions[function].prepares_message || calls(after, Import::print_error_message))
      return {};
    const std::size_t first = frames_.back().registers + i.to;
    if (image_.lookups && Lookups::includes(function) && is_plain() &&
        image_.lookups->run(function, std::span<const std::uint64_t, 3>(&registers_[first + 1], 3),
                            memory_.bytes())) {
      return {};
    }
    return enter(function, first, next_);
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
      case Import::show_shared_memory:
        return log_number({.value = image_.buffer_address - offsetof(Element, limbs)});
      case Import::log:
        return log_number(value(i, 0));
      case Import::write_buffer_message:
        return log_line_feed();
      case Import::ignored:
        break;
    }
    return {};
  }

  void add_to_log(std::string_view text, NodeId number) {
    unrolled_.logged.insert(unrolled_.logged.end(),
                            {paths_.condition(path_, Paths::kAlways), number});
    unrolled_.log_texts.append(text).push_back('\0');
  }

  base::Status log_number(const HeldInteger& address) {
    ZKP_TRY(const Element number, memory_.read_element(address));
    add_to_log("", memory_.node_of(number));
    if (!image_.logs_texts) add_to_log("\n", graph_.constant(0));
    return {};
  }

  // `function` prepares the text with this number.
  base::Status log_text(std::uint32_t function, const HeldInteger& number) {
    if (code_.functions[function].type.parameters != 1 || number.kind != HeldInteger::Kind::known)
      return cannot_unroll("it logs a text in an unusual way");
    if (!text_machine_) {
      ZKP_TRY(text_machine_, Machine::start(image_, text_options_));
    }
    ZKP_TRY(const std::string text,
            text_machine_->text_of(function, static_cast<std::uint32_t>(number.value)));
    if (!text.empty()) add_to_log(text, graph_.constant(0));
    return {};
  }

  // circom ends a line without a call: it stores the line feed, and then resets the text's position.
  base::Status log_line_feed() {
    const Instruction& store = code_.instructions[std::max(next_, 3U) - 3];
    if (store.kind != Kind::store || store.registers[1] != 0 || store.offsets[1] != '\n')
      return cannot_unroll("it logs a text in an unusual way");
    add_to_log("\n", graph_.constant(0));
    return {};
  }

  base::Status step_store(const Instruction& i, std::uint64_t address) {
    const HeldInteger stored = value(i, 1);
    // In an old program without function names, such a store begins a failed assertion's message.
    if (path_ != Paths::kAlways && size_of_access(i.detail) == 1 &&
        stored.kind == HeldInteger::Kind::known) {
      return abandon_path();
    }
    return memory_.write_integer(i.detail, address, stored);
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
    if (is_on_single_path()) settle(i.registers[0]);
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
    const std::uint64_t pages = memory_.bytes().size() / Module::kPageBytes;
    if (pages + more > image_.max_memory_pages) return abandon_path();
    memory_.grow((pages + more) * Module::kPageBytes);
    write_register(i.to, {.value = pages});
    return {};
  }

  base::Status step_field(const Instruction& i) {
    if (i.kind == Kind::field_is_true || i.kind == Kind::field_to_integer) {
      ZKP_TRY(const Element operand, memory_.read_element(value(i, 0)));
      write_register(i.to, integer_of(operand, i.kind));
      return {};
    }
    ZKP_TRY(const std::uint32_t first, known_value(i, 0));
    switch (i.kind) {
      case Kind::field:
        return step_operator(i, first);
      case Kind::field_copy: {
        const HeldInteger from = value(i, 1);
        if (frames_.size() == 1 && reading_wire_) return finish_wire(from);
        if (frames_.size() == 1 && setting_input_ && is_buffer(from)) {
          const NodeId input = graph_.input(*std::exchange(setting_input_, std::nullopt));
          return memory_.write_element(first, memory_.element_of(input));
        }
        ZKP_TRY(const Element operand, memory_.read_element(from));
        return memory_.write_element(first, operand);
      }
      case Kind::field_copy_many: {
        const HeldInteger from = value(i, 1);
        ZKP_TRY(const std::uint32_t count, known_value(i, 2));
        for (std::uint32_t k = 0; k < count; ++k) {
          if (--budget_ < 0) ZKP_CHECK(check_limits());
          const auto offset = static_cast<std::uint32_t>(k * Element::kBytes);
          ZKP_TRY(const Element operand, memory_.read_element(from, offset));
          ZKP_CHECK(memory_.write_element(first + offset, operand));
        }
        return {};
      }
      default:                                                 // The kind is Kind::field_to_limbs.
        if (!reading_wire_ || frames_.size() != 1) return {};  // The value stays the same.
        return finish_wire({.value = first});
    }
  }

  base::Status finish_wire(const HeldInteger& address) {
    ZKP_TRY(const Element wire, memory_.read_element(address));
    unrolled_.wires.push_back(memory_.node_of(wire));
    reading_wire_ = false;
    frames_.clear();
    return {};
  }

  HeldInteger integer_of(const Element& operand, Kind kind) {
    if (kind == Kind::field_to_integer) {
      if (operand.is_symbol()) return {.kind = HeldInteger::Kind::unknown};
      return {.value = operand.to_integer()};
    }
    if (!operand.is_symbol()) return {.value = operand.is_true() ? 1U : 0U};
    const NodeId truth = graph_.truth(memory_.node_of(operand));
    if (const auto known = graph_.constant_of(truth)) return {.value = (*known)[0]};
    return {.kind = HeldInteger::Kind::truth, .value = truth};
  }

  base::Status step_operator(const Instruction& i, std::uint32_t to) {
    const auto op = static_cast<FieldOperator>(i.detail);
    ZKP_TRY(const Element a, memory_.read_element(value(i, 1)));
    Element b = a;
    if (!is_unary(op)) {
      ZKP_TRY(b, memory_.read_element(value(i, 2)));
    }
    if (!a.is_symbol() && !b.is_symbol()) {
      Element result;
      if (!apply(op, a, b, result)) return abandon_path();
      return memory_.write_element(to, result);
    }
    const NodeId node_a = memory_.node_of(a), node_b = memory_.node_of(b);
    if (op == FieldOperator::integer_divide || op == FieldOperator::modulo) {
      ZKP_CHECK(check_divisor(node_b));
    }
    return memory_.write_element(to, memory_.element_of(graph_.operation(op, node_a, node_b)));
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
    unrolled_.checks.push_back(valid);
    return {};
  }

  const Image& image_;
  const Code& code_;
  const UnrollLimits& limits_;
  const std::chrono::steady_clock::time_point deadline_ =
      std::chrono::steady_clock::now() + limits_.time;
  Unrolled unrolled_;
  Graph& graph_ = unrolled_.graph;
  Paths paths_{graph_, limits_.stop, limits_.scale()};
  PathId path_ = Paths::kAlways;

  SymbolicMemory memory_;
  std::vector<std::uint64_t> registers_;
  // For each register, the index of its newest version in integers_, or 0 if its value is known.
  std::vector<std::uint32_t> register_marks_;
  Versions<HeldInteger> integers_{paths_};
  std::size_t guessed_turns_ = 0;
  FailedChecks failed_checks_;
  // This machine only looks up the texts of the log.
  const MachineOptions text_options_{.time = limits_.time, .stop = limits_.stop};
  std::optional<Machine> text_machine_;

  std::vector<Frame> frames_;
  std::uint32_t next_ = 0;  // The position of the next instruction.
  HeldInteger result_;      // The result of the last function that returned.
  std::int64_t budget_ = kInstructionsBetweenChecks;
  std::uint64_t instructions_ = 0;

  std::optional<std::uint32_t> setting_input_;  // The input that the program has yet to copy.
  bool reading_wire_ = false;  // Whether the program has yet to read the requested wire.
};

}  // namespace

base::Result<Unrolled> unroll(const Image& image, std::span<const Signal> inputs,
                              const UnrollLimits& limits) {
  ZKP_TRY(base::Pages memory, reserve_memory(image));
  Unroller unroller(image, limits, std::move(memory));
  auto unrolled = unroller.run(inputs);
  if (unrolled.ok()) return unrolled;
  return unroller.cause_of(unrolled.error());
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
