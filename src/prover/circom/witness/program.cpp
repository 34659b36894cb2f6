#include "prover/circom/witness/program.h"

#include <algorithm>
#include <mutex>
#include <vector>

#include <fmt/format.h>

#include "base/os/forks.h"
#include "prover/circom/witness/inputs/name_hash.h"
#include "prover/circom/witness/machine/machine.h"
#include "prover/math/field/field.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {
namespace {

using base::Error;
using base::ErrorCode;
using math::Fr;

base::Status set_input_by_name(Machine& machine, const Image& image, const Input& input) {
  const std::uint64_t hash = hash_of_name(input.name);
  const auto high = static_cast<std::uint32_t>(hash >> 32);
  const auto low = static_cast<std::uint32_t>(hash);
  if (image.input_size && !image.inputs.are_known()) {
    ZKP_TRY(const std::uint32_t size, machine.call(*image.input_size, {high, low}));
    ZKP_CHECK(check_size(input, size));
  }
  std::uint32_t index = 0;
  for (const Uint256& value : input.values.reveal()) {
    ZKP_CHECK(machine.write(image.buffer_address, value));
    ZKP_CHECK(machine.call(image.set_input, {high, low, index}));
    ++index;
  }
  return {};
}

// REQUIRES: the input is declared.
base::Status set_input_by_number(Machine& machine, const Image& image, const Input& input) {
  std::uint32_t signal = image.inputs.find(hash_of_name(input.name))->signal;
  for (const Uint256& value : input.values.reveal()) {
    ZKP_CHECK(machine.write(image.buffer_address, Element::from_standard(value)));
    ZKP_CHECK(machine.call(image.set_input, {0, 0, signal, image.buffer_address}));
    ++signal;
  }
  return {};
}

base::Status set_inputs(Machine& machine, const Image& image, const Inputs& inputs) {
  const auto set = image.compiler == Compiler::circom_2 ? set_input_by_name : set_input_by_number;
  std::size_t count = 0;
  for (const Input& input : inputs) {
    if (!input.values.empty()) ZKP_CHECK(set(machine, image, input));
    count += input.values.size();
  }
  if (count < image.input_count) return missing_inputs(count, image.input_count);
  return {};
}

base::Result<Uint256> read_wire(Machine& machine, const Image& image, std::uint32_t wire) {
  ZKP_TRY(const std::uint32_t address, machine.call(image.get_witness, {wire}));
  if (image.compiler == Compiler::circom_2) return machine.read<Uint256>(image.buffer_address);
  ZKP_TRY(const Element element, machine.read<Element>(address));
  return element.standard();
}

// Returns the signal of a wire in the program's memory, or null if read_wire() has to ask for it.
const Element* find_wire(base::ByteView memory, const Image& image, std::uint32_t wire) {
  if (!image.wires_are_signals) return nullptr;
  const auto label =
      base::load_le<std::uint32_t>(&memory[image.signals->labels_address + 4 * wire]);
  const std::uint32_t address = image.signals->address_of(label);
  if (address + std::uint64_t{Element::kBytes} > memory.size()) return nullptr;
  return reinterpret_cast<const Element*>(&memory[address]);
}

// The program is not trusted, so its output is checked.
base::Result<Witness> read_witness(Machine& machine, const Image& image) {
  constexpr std::uint32_t kWiresBetweenChecks = 1 << 16;
  Witness witness(image.witness_size);
  std::uint32_t wire = 0;
  for (Uint256& value : witness.reveal_mutable()) {
    if (wire % kWiresBetweenChecks == 0) ZKP_CHECK(machine.check_limits());
    if (const Element* signal = find_wire(machine.memory(), image, wire)) {
      value = signal->is_long() ? signal->standard() : from_signed(signal->value);
    } else {
      ZKP_TRY(value, read_wire(machine, image, wire));
    }
    if (!math::less_than(value, Fr::kModulus) || (wire == 0 && value != Uint256{1})) {
      return Error{ErrorCode::internal,
                   "the circuit's program returned an invalid witness: wire 0 is not 1, or a value "
                   "is not below the prime"};
    }
    ++wire;
  }
  return witness;
}

bool is_well_formed(const Witness& witness) {
  const auto is_reduced = [](const Uint256& value) { return math::less_than(value, Fr::kModulus); };
  return !witness.empty() && witness.reveal()[0] == Uint256{1} &&
         std::ranges::all_of(witness.reveal(), is_reduced);
}

// Runs the steps. They take the values in the order of the inputs that were passed to unroll().
std::optional<Witness> run_steps(const Steps& steps, const DeclaredInputs& declared,
                                 std::span<const Uint256> arranged, const CalculateOptions& options,
                                 base::SecretVector<Uint256>& logged) {
  base::SecretVector<Uint256> values(arranged.size());
  std::span<Uint256> rest = values.reveal_mutable();
  for (const Signal& signal : steps.inputs) {
    const DeclaredInput* input = declared.find(signal.name_hash);
    if (input == nullptr || input->size != signal.size || input->size > rest.size())
      return std::nullopt;
    std::ranges::copy(arranged.subspan(input->position, input->size), rest.begin());
    rest = rest.subspan(input->size);
  }
  if (!rest.empty()) return std::nullopt;
  return run(steps, values.reveal(), options.is_uniform, options.kernels, &logged);
}

base::Result<Witness> run_machine(const Image& image, const Inputs& inputs,
                                  const CalculateOptions& options) {
  const MachineOptions machine_options{
      .time = options.limits.time, .stop = options.stop, .log = options.log};
  ZKP_TRY(Machine machine, Machine::start(image, machine_options));
  ZKP_CHECK(machine.call(image.init, {1}));
  ZKP_CHECK(set_inputs(machine, image, inputs));
  return read_witness(machine, image);
}

std::uint64_t bytes_of_image(const Image& image) {
  std::uint64_t sum = std::span(image.code.instructions).size_bytes() +
                      std::span(image.code.functions).size_bytes() +
                      std::span(image.table).size_bytes() + image.inputs.all().size_bytes();
  for (const DataSegment& segment : image.data) sum += sizeof(segment) + segment.bytes.size();
  for (const std::string& name : image.function_names) sum += sizeof(std::string) + name.size();
  return sum;
}

}  // namespace

struct Program::State {
  explicit State(Image loaded) : image(std::move(loaded)), image_bytes(bytes_of_image(image)) {}

  const Image image;
  const std::uint64_t image_bytes;
  mutable std::mutex mutex;
  Unrolled unrolled;
};

base::Result<Program> Program::read(base::ByteView wasm, const Limits& limits) {
  ZKP_TRY(Image image, read_image(wasm, {.module_bytes = limits.module_bytes,
                                         .memory_bytes = limits.memory_bytes}));
  return Program(std::make_shared<State>(std::move(image)));
}

const Image& Program::image() const { return state_->image; }

std::uint64_t Program::memory_bytes() const {
  const Unrolled current = unrolled();
  return state_->image_bytes + (current.steps ? current.steps->memory_bytes() : 0);
}

base::Status Program::unroll(std::span<const Signal> inputs, const UnrollLimits& limits) const {
  ZKP_TRY(const witness::Unrolled unrolled, witness::unroll(image(), inputs, limits));
  ZKP_TRY(Steps steps, to_steps(unrolled, inputs));
  const auto no_fork = base::delay_forks();
  const std::lock_guard lock(state_->mutex);
  state_->unrolled = {std::make_shared<const Steps>(std::move(steps)), Trust::untested};
  return {};
}

Program::Unrolled Program::unrolled() const {
  const std::lock_guard lock(state_->mutex);
  return state_->unrolled;
}

void Program::use(std::shared_ptr<const Steps> steps, Trust trust) const {
  const std::lock_guard lock(state_->mutex);
  state_->unrolled = {std::move(steps), trust};
}

void Program::refute() const {
  const std::lock_guard lock(state_->mutex);
  state_->unrolled = {nullptr, Trust::refuted};
}

void Program::set_trust(const std::shared_ptr<const Steps>& steps, Trust trust) const {
  const std::lock_guard lock(state_->mutex);
  if (state_->unrolled.steps != steps) return;
  state_->unrolled.trust = trust;
  if (trust == Trust::refuted) state_->unrolled.steps = nullptr;
}

base::Result<Witness> calculate(const Program& program, const Inputs& inputs,
                                const CalculateOptions& options) {
  ZKP_CHECK(check_inputs(inputs));
  const DeclaredInputs& declared = program.image().inputs;
  if (!declared.are_known()) return run_machine(program.image(), inputs, options);
  ZKP_TRY(const auto arranged, declared.arrange(inputs));
  const auto [steps, trust] = program.unrolled();
  const bool is_foreign = trust == Program::Trust::foreign;
  if (!steps || (is_foreign && !options.is_verified)) {
    return run_machine(program.image(), inputs, options);
  }
  base::SecretVector<Uint256> logged;
  auto fast = run_steps(*steps, declared, arranged.reveal(), options, logged);
  const auto accept = [&] {
    if (options.log) report_log(*steps, logged.reveal(), options.log);
    return *std::move(fast);
  };
  if (fast && trust == Program::Trust::confirmed) return accept();
  // A uniform calculation cannot test the steps, because the interpreter's time shows the inputs.
  if (fast && (is_foreign || options.is_uniform)) {
    if (is_well_formed(*fast) && (!program.image().inputs_are_wires ||
                                  declared.matches_wires(fast->reveal(), arranged.reveal()))) {
      return accept();
    }
    program.set_trust(steps, Program::Trust::refuted);
  }
  auto witness = run_machine(program.image(), inputs, options);
  if (witness.ok() && fast && trust == Program::Trust::untested) {
    const bool same = std::ranges::equal(fast->reveal(), witness->reveal());
    program.set_trust(steps, same ? Program::Trust::confirmed : Program::Trust::refuted);
  }
  return witness;
}

base::Result<Witness> interpret(const Program& program, const Inputs& inputs,
                                const CalculateOptions& options) {
  const Image& image = program.image();
  ZKP_CHECK(check_inputs(inputs));
  if (image.inputs.are_known()) ZKP_CHECK(image.inputs.arrange(inputs));
  return run_machine(image, inputs, options);
}

base::Status observe(const Program& program, const Inputs& inputs, const CalculateOptions& options,
                     Observer& observer) {
  const Image& image = program.image();
  ZKP_CHECK(check_inputs(inputs));
  if (image.inputs.are_known()) ZKP_CHECK(image.inputs.arrange(inputs));
  const MachineOptions machine_options{
      .time = options.limits.time, .stop = options.stop, .log = options.log};
  ZKP_TRY(Machine machine, Machine::start(image, machine_options));
  machine.set_observer(observer);
  ZKP_CHECK(machine.call(image.init, {1}));
  ZKP_CHECK(set_inputs(machine, image, inputs));
  observer.finish(machine.memory());
  return {};
}

std::vector<Signal> signals_of(const Inputs& inputs) {
  std::vector<Signal> signals;
  for (const Input& input : inputs) {
    if (input.values.empty()) continue;  // The program ignores empty inputs, even unknown ones.
    signals.push_back({hash_of_name(input.name), input.values.size()});
  }
  return signals;
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
