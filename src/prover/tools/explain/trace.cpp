#include "prover/tools/explain/trace.h"

#include <algorithm>
#include <charconv>
#include <numeric>

#include "prover/circom/witness/machine/element.h"
#include "prover/circom/witness/machine/observer.h"
#include "prover/tools/explain/possible_writes.h"

namespace zkp::prover::tools::explain::inline ZKP_CURVE {
namespace {

using circom::witness::Element;
using circom::witness::FieldOperator;
using circom::witness::Import;
using circom::witness::Instruction;
using circom::witness::Kind;

// In this file, "the stop" is the program's first failure (see Stop). A trace may continue past it,
// but only for this many steps, because the failed assertion may have guarded an endless loop. A
// step is an operation or a copied element, and this many steps take several seconds.
constexpr std::uint64_t kMaxStepsAfterStop = 100'000'000;
// A skipped branch is assumed to change all variables if it has more than kMaxSkippedWrites writes,
// or once the writes of all skipped branches add up to more than kMaxSkippedElements elements.
constexpr std::size_t kMaxSkippedWrites = 1024;
constexpr std::uint64_t kMaxSkippedElements = 1 << 24;
// A possible write of more elements than this is treated like a write to an unknown element.
constexpr std::uint32_t kMaxElementsOfWrite = 64;
// step() returns this instruction to end the run: the interpreter traps on it.
constexpr Instruction kEndOfTrace{.kind = Kind::unreachable};

bool is_import(const Instruction& instruction, Import import) {
  return instruction.kind == Kind::call_import && static_cast<Import>(instruction.detail) == import;
}

// Returns whether the instruction calls an import with which circom 2 reports an error.
bool reports_error(const Instruction& instruction) {
  return is_import(instruction, Import::print_error_message) ||
         is_import(instruction, Import::exception_handler);
}

bool is_branch(const Instruction& instruction) {
  return instruction.kind == Kind::jump_if || instruction.kind == Kind::jump_unless;
}

// The code that reports a failure. circom 2 follows each assertion, and since version 2.0.7 also
// each call, with `if (failed) { buildBufferMessage(text, line); report(); }`.
struct FailureCall {
  const Instruction* import = nullptr;
  std::uint32_t line = 0;
};

// Returns the report that begins at `next`, if any. Each function ends with Kind::leave, so the
// search cannot run past the function's end.
FailureCall report_after(const Instruction* next) {
  constexpr int kMaxMoves = 4;
  for (int i = 0; i < kMaxMoves && next->kind == Kind::move; ++i) ++next;
  if (!is_branch(*next++)) return {};
  const Instruction* call = next;
  while (call - next < kMaxMoves && call->kind == Kind::move) ++call;
  if (call->kind != Kind::call || !reports_error(call[1])) return {};
  // Finds the move that passes the line number, a constant, to buildBufferMessage().
  const auto* const line = std::find_if(next, call, [&](const Instruction& move) {
    return move.to == call->to + 2 && move.registers[0] == 0;
  });
  return {call + 1, line == call ? 0 : static_cast<std::uint32_t>(line->offsets[0])};
}

// Returns whether the instruction is the jump with which a function returns after a report.
// REQUIRES: `first` is an earlier instruction of the same function.
bool returns_after_report(const Instruction* jump, const Instruction* first) {
  constexpr int kMaxMoves = 4;
  const Instruction* before = jump - 1;
  for (int i = 0; i < kMaxMoves && before > first && before->kind == Kind::move; ++i) --before;
  return reports_error(*before);
}

const char* comparison_sign(FieldOperator op) {
  switch (op) {
    case FieldOperator::equal:
      return "==";
    case FieldOperator::not_equal:
      return "!=";
    case FieldOperator::less:
      return "<";
    case FieldOperator::greater:
      return ">";
    case FieldOperator::less_or_equal:
      return "<=";
    case FieldOperator::greater_or_equal:
      return ">=";
    default:
      return nullptr;
  }
}

bool is_polynomial(FieldOperator op, bool is_right_constant) {
  using enum FieldOperator;
  return op == add || op == subtract || op == multiply || op == negate ||
         (is_right_constant && (op == divide || op == power));
}

template <class T>
T load_or_zero(base::ByteView memory, std::uint64_t address) {
  return address + sizeof(T) <= memory.size() ? base::load_le<T>(memory.data() + address) : T{};
}

// Tracks the origin of every field element while the program runs. A value depends on the operands
// and indices from which it is calculated, and on the conditions under which that happens. It also
// depends on the conditions and indices that kept it from being overwritten.
class Tracer final : public circom::witness::Observer {
 public:
  Tracer(const circom::witness::Image& image, const TraceOptions& options)
      : image_(image),
        signals_(*image.signals),
        options_(options),
        is_template_(image.code.functions.size()),
        trace_{.origins = Origins(options.max_origins)} {
    for (const std::uint32_t function : image.table) {
      if (function < is_template_.size()) is_template_[function] = true;
    }
    trace_.signal_origins.resize(signals_.count);
    trace_.originals.resize(signals_.count);
    std::iota(trace_.originals.begin(), trace_.originals.end(), 0);
    is_written_.resize(signals_.count);
    trace_.is_operand.resize(signals_.count);
    for (const circom::witness::DeclaredInput& input : image.inputs.all()) {
      const std::uint64_t end = std::uint64_t{input.signal} + input.size;
      for (Label label = input.signal; label < end && label < signals_.count; ++label) {
        write(signals_.address_of(label), Origins::kNone);
      }
    }
  }

  TracedRun& result() { return trace_; }
  [[nodiscard]] bool has_failed() const { return has_failed_; }

  void enter(std::uint32_t function, std::uint32_t first_argument, const Instruction* return_to,
             base::ByteView memory) override {
    while (return_to == nullptr && !frames_.empty()) leave();
    Frame frame{.call = {.function = function}, .return_to = return_to};
    if (is_template_[function]) {
      frame.call.instance = instance_of(first_argument, memory);
      scopes_.push_back({.locals = image_.code.functions[function].locals});
    } else if (!frames_.empty()) {
      frame.condition = condition_at(return_to - 1);
    }
    frame.first_branch = branches_.size();
    frames_.push_back(frame);
  }

  void leave() override {
    if (frames_.empty()) return;
    branches_.resize(frames_.back().first_branch);
    if (frames_.back().call.instance) {
      const Id skipped = scopes_.back().skipped_signals;
      scopes_.pop_back();
      scopes_.back().skipped_signals = join(scopes_.back().skipped_signals, skipped);
    }
    frames_.pop_back();
  }

  const Instruction* step(const Instruction& i, const std::array<std::uint32_t, 3>& operands,
                          base::ByteView memory) override {
    if (++steps_ > options_.max_steps) {
      has_failed_ = true;
      return &kEndOfTrace;
    }
    if (frames_.empty() || (has_failed_ && ++steps_after_stop_ > kMaxStepsAfterStop)) {
      return &kEndOfTrace;
    }
    switch (i.kind) {
      case Kind::field:
        return calculate(i, operands, memory);
      case Kind::field_copy:
        copy(i, operands[0], operands[1], 1, memory);
        break;
      case Kind::field_copy_many:
        copy(i, operands[0], operands[1], operands[2], memory);
        break;
      case Kind::field_is_true:
        test(i, operands[0], memory);
        break;
      case Kind::field_to_integer:
        use_as_index(i, beyond_polynomials(origin_at(operands[0])));
        break;
      case Kind::call_import:
        return call_import(i, operands, memory);
      default:
        break;
    }
    return nullptr;
  }

  void finish(base::ByteView memory) override {
    if (!trace_.stop) save_values(memory);
  }

 private:
  using Id = Origins::Id;
  // A "marked" origin is an Id plus this flag, which is set if the value was calculated from that
  // origin and is not a plain copy of it.
  static constexpr Id kCalculated = 0x80000000;

  struct Frame {
    ActiveCall call;
    const Instruction* return_to = nullptr;
    Id condition = Origins::kNone;  // The origin of a condition that holds until the return.
    std::size_t first_branch = 0;
  };
  // What is known about the memory of a running template.
  struct Scope {
    std::uint16_t locals = 0;
    // The value of each register that the template's copies have used as a base address, or 0.
    std::array<std::uint32_t, 32> bases{};
    // The conditions under which the template or its components have left a signal unassigned.
    Id skipped_signals = Origins::kNone;
    // A program does not reveal where an array ends. So a write to an unknown element makes all
    // variables at or after `first_uncertain` depend on `uncertainty`, if they predate `epoch`.
    std::uint32_t first_uncertain = UINT32_MAX;
    Id uncertainty = Origins::kNone;
    std::uint32_t epoch = 0;
  };
  // What is known about an element in the program's memory.
  struct Shadow {
    Id marked = Origins::kNone;  // The element's origin, with the flag kCalculated.
    std::uint32_t epoch = 0;     // The value of epoch_ when the element was written.
  };
  // Instructions of a template that run only under a condition.
  struct Branch {
    const Instruction *start = nullptr, *end = nullptr;
    Id condition = Origins::kNone;
  };
  // The latest operation on field elements.
  struct Operation {
    FieldOperator op = FieldOperator::add;
    std::uint32_t result_address = 0;
    // Only a comparison sets the other members.
    Element left, right;
    const Instruction* instruction = nullptr;
    std::array<std::uint32_t, 3> addresses{};
  };

  // circom 2 passes the address of a component, whose second word is the address of its signals.
  [[nodiscard]] std::uint32_t instance_of(std::uint32_t argument, base::ByteView memory) const {
    if (image_.compiler == circom::witness::Compiler::circom_05) return argument;
    const auto address = load_or_zero<std::uint32_t>(memory, argument + std::uint64_t{4});
    return signals_.label_at(address).value_or(0);
  }

  [[nodiscard]] const Instruction* target_of(const Instruction& jump) const {
    return image_.code.instructions.data() + static_cast<std::uint32_t>(jump.offsets[2]);
  }

  // After the stop, no unions are needed: it only matters whether a value comes from a signal.
  // Since kNone is 0, the maximum is kNone only if both origins are.
  Id join(Id a, Id b) {
    if (options_.only_polynomials && (a == Origins::kUnknown || b == Origins::kUnknown))
      return Origins::kUnknown;
    return trace_.stop ? std::max(a, b) : trace_.origins.join(a, b);
  }
  // Returns the origin of what a comparison, a bit operation or the like makes of a value.
  [[nodiscard]] Id beyond_polynomials(Id id) const {
    return options_.only_polynomials && id != Origins::kNone ? Origins::kUnknown : id;
  }

  Shadow& shadow_at(std::uint32_t address) {
    const std::size_t slot = address / Element::kBytes;
    if (slot >= shadow_.size()) shadow_.resize(slot + 1);
    return shadow_[slot];
  }

  Id marked_origin_at(std::uint32_t address) {
    const std::size_t slot = address / Element::kBytes;
    const Shadow shadow = slot < shadow_.size() ? shadow_[slot] : Shadow{};
    const Scope& scope = scopes_.back();
    const bool is_uncertain = address >= scope.first_uncertain && shadow.epoch < scope.epoch;
    if (shadow.marked != Origins::kNone && !is_uncertain) return shadow.marked;
    if (const auto label = signals_.label_at(address)) {
      if (trace_.stop || trace_.is_assigned(*label)) return shadow.marked;
      trace_.signal_origins[*label] = trace_.origins.add_signal(*label, scope.skipped_signals);
      return shadow_at(address).marked = trace_.signal_origins[*label] | kCalculated;
    }
    if (!is_uncertain) return shadow.marked;
    return join(shadow.marked & ~kCalculated, scope.uncertainty) | kCalculated;
  }
  Id origin_at(std::uint32_t address) { return marked_origin_at(address) & ~kCalculated; }

  Id condition_at(const Instruction* at) {
    const Frame& frame = frames_.back();
    while (branches_.size() > frame.first_branch) {
      if (at > branches_.back().start && at < branches_.back().end)
        return branches_.back().condition;
      branches_.pop_back();
    }
    return frame.condition;
  }

  // Returns what a value that is written here depends on, apart from its operands.
  Id context_at(const Instruction& at) {
    return join(condition_at(&at), std::exchange(index_, Origins::kNone));
  }

  void write(std::uint32_t address, Id marked) {
    if (const auto label = signals_.label_at(address)) {
      if (*label == 0 || is_written_[*label]) return;
      is_written_[*label] = true;
      const Id source = marked & ~kCalculated;
      if (const auto copied = trace_.origins.signal_of(source); copied && source == marked) {
        trace_.originals[*label] = trace_.originals[*copied];
      }
      marked = trace_.origins.add_signal(*label, source);
      if (!trace_.stop) trace_.signal_origins[*label] = marked;
    }
    shadow_at(address) = {marked, epoch_};
  }

  const PossibleWrites& writes_of_function() {
    const std::uint32_t function = frames_.back().call.function;
    return writes_.try_emplace(function, image_.code, image_.code.functions[function])
        .first->second;
  }

  // Returns whether the operand has a fixed address in the running template.
  [[nodiscard]] bool is_fixed(const Instruction& i, std::size_t operand) const {
    const std::uint16_t base = i.registers[operand];
    return frames_.back().call.instance && base != 0 && base <= scopes_.back().locals &&
           base < scopes_.back().bases.size();
  }

  void make_uncertain(std::uint32_t first_address, Id cause) {
    Scope& scope = scopes_.back();
    scope.first_uncertain = std::min(scope.first_uncertain, first_address);
    scope.uncertainty = join(scope.uncertainty, cause);
    scope.epoch = ++epoch_;
  }

  // Records that with other values of `cause`, this write could happen or hit another element.
  void note_possible_write(const PossibleWrites::Write& possible, Id cause) {
    ++skipped_elements_;
    Scope& scope = scopes_.back();
    const std::uint32_t base = possible.base < scope.bases.size() ? scope.bases[possible.base] : 0;
    const std::uint32_t address = base + possible.offset;
    if (base == 0 || signals_.label_at(address)) {
      scope.skipped_signals = join(scope.skipped_signals, cause);
    } else if (possible.count == 0 || possible.count > kMaxElementsOfWrite) {
      make_uncertain(address, cause);
    } else if (address / Element::kBytes < shadow_.size()) {
      skipped_elements_ += possible.count;
      for (std::uint32_t i = 0; i < possible.count; ++i) {
        const std::uint32_t element = address + i * std::uint32_t{Element::kBytes};
        const Id origin = join(origin_at(element), cause);
        shadow_at(element) = {origin | kCalculated, epoch_};
      }
    }
  }

  // Makes everything that the skipped instructions could have written depend on `condition`.
  void skip(const Instruction* start, const Instruction* end, Id condition) {
    if (trace_.stop) return;
    const auto writes = writes_of_function().between(start, end);
    if (writes.empty()) return;
    if (writes.size() <= kMaxSkippedWrites && skipped_elements_ <= kMaxSkippedElements) {
      for (const PossibleWrites::Write& skipped : writes) note_possible_write(skipped, condition);
      return;
    }
    for (std::size_t base = 0; base < scopes_.back().bases.size(); ++base) {
      note_possible_write({.base = static_cast<std::uint16_t>(base)}, condition);
    }
  }

  void use_as_index(const Instruction& i, Id index) {
    if (index == Origins::kNone) return;
    index_ = join(index_, index);
    if (trace_.stop) return;
    const PossibleWrites::Write* const indexed = writes_of_function().indexed_by(i);
    if (indexed == nullptr) return;
    Frame& frame = frames_.back();
    if (frame.call.instance) {
      note_possible_write(*indexed, index);
    } else {
      frame.condition = join(frame.condition, index);
    }
  }

  // Keeps the variables that a loop compares from becoming uncertain. They are not array elements,
  // and their uncertainty would spread to everything that the loop calculates.
  void keep_loop_counters(std::uint32_t tested_address) {
    if (comparison_sign(last_.op) == nullptr || last_.result_address != tested_address) return;
    for (const std::size_t operand : {1U, 2U}) {
      const std::size_t slot = last_.addresses[operand] / Element::kBytes;
      if (is_fixed(*last_.instruction, operand) && slot < shadow_.size()) {
        shadow_[slot].epoch = UINT32_MAX;
      }
    }
  }

  const Instruction* calculate(const Instruction& i, const std::array<std::uint32_t, 3>& operands,
                               base::ByteView memory) {
    if (operands[0] >= memory.size()) return nullptr;  // The machine will reject this address.
    const auto op = static_cast<FieldOperator>(i.detail);
    const Id right = is_unary(op) ? Origins::kNone : origin_at(operands[2]);
    const Id context = context_at(i);
    if ((op == FieldOperator::integer_divide || op == FieldOperator::modulo) &&
        !load_or_zero<Element>(memory, operands[2]).is_true()) {
      stop({.failure = Failure::division_by_zero, .origin = join(right, context)}, 0, memory);
      return &kEndOfTrace;
    }
    last_.op = op;
    last_.result_address = operands[0];
    if (comparison_sign(op) != nullptr) {
      last_.instruction = &i;
      last_.addresses = operands;
      last_.left = load_or_zero<Element>(memory, operands[1]);
      last_.right = load_or_zero<Element>(memory, operands[2]);
    }
    const Id left = origin_at(operands[1]);
    if (options_.only_polynomials) note_operands(op, left, right);
    Id both = join(left, right);
    if (!is_polynomial(op, right == Origins::kNone)) both = beyond_polynomials(both);
    write(operands[0], join(both, context) | kCalculated);
    return nullptr;
  }

  void copy(const Instruction& i, std::uint32_t to, std::uint32_t from, std::uint32_t count,
            base::ByteView memory) {
    if (std::max(to, from) + std::uint64_t{count} * Element::kBytes > memory.size()) return;
    if (has_failed_ && count > 1) steps_after_stop_ += count - 1;
    last_.op = FieldOperator::add;  // The latest operation is no longer a comparison.
    if (is_fixed(i, 0)) {
      scopes_.back().bases[i.registers[0]] = to - static_cast<std::uint32_t>(i.offsets[0]);
    }
    const Id context = context_at(i);
    for (; count > 0; --count, to += Element::kBytes, from += Element::kBytes) {
      write(to, context == Origins::kNone ? marked_origin_at(from)
                                          : join(origin_at(from), context) | kCalculated);
    }
  }

  void note_operands(FieldOperator op, Id left, Id right) {
    const bool compares_signals =
        op == FieldOperator::equal && left != Origins::kNone && right != Origins::kNone;
    if (!compares_signals && !is_polynomial(op, right == Origins::kNone)) return;
    for (const Id operand : {left, right}) {
      if (const auto label = trace_.origins.signal_of(operand))
        trace_.is_operand[trace_.originals[*label]] = true;
    }
  }

  void note_assertion(const Instruction& i, std::uint32_t tested_address) {
    if (last_.op != FieldOperator::equal || last_.result_address != tested_address ||
        condition_at(&i) != Origins::kNone)
      return;
    for (const std::size_t operand : {1U, 2U}) {
      const auto label = signals_.label_at(last_.addresses[operand]);
      if (label && origin_at(last_.addresses[3 - operand]) == Origins::kNone)
        trace_.fixed_signals.insert(*label);
    }
  }

  // Handles a test of whether the element at `address` is true, and records which instructions
  // depend on the outcome.
  void test(const Instruction& i, std::uint32_t address, base::ByteView memory) {
    const Id condition = join(beyond_polynomials(origin_at(address)), condition_at(&i));
    last_test_ = &i;
    tested_address_ = address;
    tested_origin_ = condition;
    const Instruction& jump = (&i)[1];
    if (options_.only_polynomials && report_after(&jump).import != nullptr)
      note_assertion(i, address);
    if (!frames_.back().call.instance) {
      // A function may return early, so a condition holds until its end.
      if (condition != Origins::kNone && report_after(&jump).import == nullptr) {
        frames_.back().condition = condition;
      }
      return;
    }
    if (!is_branch(jump) || target_of(jump) <= &jump) return;
    // The instructions before the target end with a jump if they are a loop, or if `else` follows.
    const Instruction* const target = target_of(jump);
    const bool ends_with_jump =
        target[-1].kind == Kind::jump && !returns_after_report(target - 1, &i);
    const Instruction* const after = ends_with_jump ? target_of(target[-1]) : target;
    if (after <= &i) keep_loop_counters(address);
    if (condition == Origins::kNone || report_after(&jump).import != nullptr) return;
    const Instruction* const end = std::max(target, after);
    branches_.push_back({&i, end, condition});
    if (load_or_zero<Element>(memory, address).is_true() == (jump.kind == Kind::jump_if)) {
      skip(&jump, target, condition);
    } else {
      skip(target, end, condition);
    }
  }

  const Instruction* call_import(const Instruction& i,
                                 const std::array<std::uint32_t, 3>& arguments,
                                 base::ByteView memory) {
    if (is_import(i, Import::error)) return fail_in_circom_05(i, arguments, memory);
    if (!reports_error(i)) return nullptr;
    const FailureCall report = last_test_ != nullptr ? report_after(last_test_ + 1) : FailureCall{};
    if (report.import != &i) return nullptr;  // The error is not a failed assertion.
    stop(failed_test(), report.line, memory);
    const bool continues =
        passes_failures() && frames_.back().call.instance && is_branch(last_test_[1]);
    return continues ? target_of(last_test_[1]) : &kEndOfTrace;
  }

  const Instruction* fail_in_circom_05(const Instruction& i,
                                       const std::array<std::uint32_t, 3>& arguments,
                                       base::ByteView memory) {
    if (!failed_checks_.is_fatal(arguments[0])) return &i + 1;
    // A location has the form FILE:LINE:COLUMN.
    const auto location = circom::witness::location_of_check(arguments, image_.data);
    if (!location) return nullptr;
    Stop failed = failed_test();
    const std::string file_and_line = location->substr(0, location->rfind(':'));
    const std::size_t colon = file_and_line.rfind(':');
    std::uint32_t line = 0;
    if (colon != std::string::npos) {
      std::from_chars(&file_and_line[colon + 1], file_and_line.data() + file_and_line.size(), line);
      failed.file = file_and_line.substr(0, colon);
    }
    stop(std::move(failed), line, memory);
    return passes_failures() ? &i + 1 : &kEndOfTrace;
  }

  [[nodiscard]] bool passes_failures() const {
    return options_.finds_later_copies || options_.only_polynomials;
  }

  [[nodiscard]] Stop failed_test() const {
    Stop failed{.origin = tested_origin_};
    const char* const sign = comparison_sign(last_.op);
    if (sign != nullptr && last_.result_address == tested_address_) {
      failed.comparison = {sign, last_.left.montgomery(), last_.right.montgomery()};
    }
    return failed;
  }

  // Records the failure, unless there was an earlier one.
  void stop(Stop failed, std::uint32_t line, base::ByteView memory) {
    if (std::exchange(has_failed_, true) || options_.only_polynomials) return;
    for (std::size_t i = 0; i < frames_.size(); ++i) {
      ActiveCall call = frames_[i].call;
      // circom 0.5 does not name its functions, and most of them belong to its runtime.
      const bool belongs_to_circuit =
          image_.compiler == circom::witness::Compiler::circom_2 && !failed.calls.empty();
      if (!call.instance && !belongs_to_circuit) continue;
      if (i + 1 < frames_.size()) call.line = report_after(frames_[i + 1].return_to).line;
      failed.calls.push_back(call);
    }
    if (!failed.calls.empty()) failed.calls.back().line = line;
    trace_.stop = std::move(failed);
    save_values(memory);
  }

  void save_values(base::ByteView memory) {
    trace_.values = base::SecretVector<math::Uint256>(signals_.count);
    const std::span<math::Uint256> values = trace_.values.reveal_mutable();
    values[0] = {1};
    for (Label label = 1; label < signals_.count; ++label) {
      if (!trace_.is_assigned(label)) continue;
      values[label] = load_or_zero<Element>(memory, signals_.address_of(label)).standard();
    }
  }

  const circom::witness::Image& image_;
  const circom::witness::SignalMemory signals_;
  const TraceOptions& options_;
  std::vector<bool> is_template_;  // The index is a function's position.
  TracedRun trace_;

  std::vector<Shadow> shadow_;
  std::vector<bool> is_written_;  // The index is a label. Writes after the stop count too.
  std::vector<Frame> frames_;
  std::vector<Scope> scopes_{1};  // The first stands for the code around `main`.
  std::vector<Branch> branches_;
  std::unordered_map<std::uint32_t, PossibleWrites> writes_;  // The key is a function's position.
  std::uint32_t epoch_ = 0;    // The number of writes to unknown elements so far.
  Id index_ = Origins::kNone;  // The origin of the indices for the next read or write.
  Operation last_;
  const Instruction* last_test_ = nullptr;
  std::uint32_t tested_address_ = 0;
  Id tested_origin_ = Origins::kNone;
  circom::witness::FailedChecks failed_checks_;
  bool has_failed_ = false;
  std::uint64_t steps_ = 0, steps_after_stop_ = 0, skipped_elements_ = 0;
};

}  // namespace

base::Result<TracedRun> trace(const circom::witness::Program& program, const circom::Inputs& inputs,
                              const TraceOptions& options) {
  if (!program.image().signals || !program.image().inputs.are_known()) {
    return base::Error{base::ErrorCode::failed_precondition,
                       "the witness program does not keep its signals where circom's programs do"};
  }
  Tracer tracer(program.image(), options);
  base::Status status = circom::witness::observe(
      program, inputs, {.limits = options.limits, .stop = options.stop}, tracer);
  if (!status.ok() && (!tracer.has_failed() || options.stop.stop_requested())) {
    return std::move(status).error();
  }
  return std::move(tracer.result());
}

}  // namespace zkp::prover::tools::explain::inline ZKP_CURVE
