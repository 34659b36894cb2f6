#include "prover/engine/circom_program.h"

#include <algorithm>
#include <atomic>
#include <map>
#include <mutex>
#include <thread>

#include "base/os/resources.h"
#include "prover/circom/witness/unrolled/stored_steps.h"
#include "prover/math/parallel/threads.h"

namespace zkp::prover::engine::inline ZKP_CURVE {
namespace {

using circom::witness::UnrollLimits;

// An unrolling for which a witness waits may take this many times the witness's limit of time.
constexpr int kWitnessesPerUnrolling = 10;

// Returns the signals and buses without their fields, so that each value occurs once.
std::vector<circom::witness::Signal> outer_signals(
    const circom::witness::DeclaredInputs& declared) {
  std::map<std::uint32_t, circom::witness::Signal> largest_at;
  for (const circom::witness::DeclaredInput& input : declared.all()) {
    circom::witness::Signal& largest = largest_at[input.position];
    if (input.size > largest.size) largest = {input.name_hash, input.size};
  }
  std::vector<circom::witness::Signal> signals;
  std::uint64_t end = 0;
  for (const auto& [position, signal] : largest_at) {
    if (position < end) continue;
    signals.push_back(signal);
    end += signal.size;
  }
  return signals;
}

base::Error with_reason_and_subject(const base::Error& error) {
  switch (error.code) {
    case base::ErrorCode::invalid_argument:
      return error.with(base::Reason::wrong_input, base::Subject::inputs);
    case base::ErrorCode::failed_precondition:
      return error.with(base::Reason::unsatisfied, base::Subject::inputs);
    case base::ErrorCode::cancelled:
      return error;
    default:
      return error.with(base::Reason::program_failed, base::Subject::wasm);
  }
}

bool is_transient(const base::Error& error) {
  return error.code == base::ErrorCode::cancelled ||
         error.code == base::ErrorCode::deadline_exceeded ||
         error.code == base::ErrorCode::resource_exhausted;
}

}  // namespace

struct CircomProgram::State {
  State(const Curve& new_curve, circom::witness::Program new_code, const circom::Digest& new_digest,
        Options new_options)
      : curve(new_curve),
        code(std::move(new_code)),
        digest(new_digest),
        options(std::move(new_options)) {}

  [[nodiscard]] std::uint64_t unrolling_bytes() const {
    return options.max_unrolling_bytes.value_or(base::usable_resources().memory_bytes / 2);
  }

  const Curve& curve;
  const circom::witness::Program code;
  const circom::Digest digest;
  const Options options;
  std::atomic<std::uint64_t> witness_count = 0;
  // The process that has asked for the unrolling. A child asks again, because it inherits no job.
  std::atomic<std::int64_t> asked_at_fork_depth = -1;
  // Uniform calculations wait here for the first one's unrolling, and do not repeat its failure.
  std::mutex unrolling_mutex;
  base::Status unrolling_result;
};

base::Result<CircomProgram> CircomProgram::read(const Curve& curve, base::ByteView wasm,
                                                const Options& options) {
  ZKP_TRY(circom::witness::Program code,
          about(base::Subject::wasm, circom::witness::Program::read(wasm, options.limits)));
  const circom::Digest digest =
      math::parallel::run_on(1, [wasm] { return circom::digest_of(wasm); });
  return CircomProgram(std::make_shared<State>(curve, std::move(code), digest, options));
}

const circom::witness::Program& CircomProgram::code() const { return state_->code; }
const Curve& CircomProgram::curve() const { return state_->curve; }
const circom::Digest& CircomProgram::digest() const { return state_->digest; }

WitnessProgram::Mode CircomProgram::mode() const {
  const auto [steps, trust] = code().unrolled();
  if (steps) return Mode::unrolled;
  return trust == circom::witness::Program::Trust::refuted ? Mode::refuted : Mode::interpreted;
}

base::Result<circom::Witness> CircomProgram::calculate(
    const circom::Inputs& inputs, const circom::CalculateOptions& options) const {
  if (options.is_uniform) {
    const base::Status unrolled =
        unroll_for_uniform_time(options.is_verified, options.limits.time, options.stop);
    if (!unrolled.ok() && is_transient(unrolled.error()))
      return with_reason_and_subject(unrolled.error());
  }
  auto values = circom::witness::calculate(code(), inputs, options);
  if (!values.ok()) return with_reason_and_subject(values.error());
  const bool is_served =
      options.is_verified && code().unrolled().trust == circom::witness::Program::Trust::foreign;
  if (is_served || options.is_uniform || ++state_->witness_count < state_->options.unroll_after)
    return values;
  const std::int64_t depth = base::fork_depth();
  if (state_->asked_at_fork_depth.exchange(depth) != depth) unroll_later(inputs);
  return values;
}

base::Result<circom::Witness> CircomProgram::interpret(
    const circom::Inputs& inputs, const circom::CalculateOptions& options) const {
  auto values = circom::witness::interpret(code(), inputs, options);
  if (!values.ok()) return with_reason_and_subject(values.error());
  return values;
}

base::Status CircomProgram::unroll(std::uint64_t memory_bytes, const std::stop_token& stop) const {
  const bool has_foreign_steps =
      code().unrolled().trust == circom::witness::Program::Trust::foreign;
  if (mode() != Mode::interpreted && !has_foreign_steps) return {};
  return unroll_anew(UnrollLimits::for_memory(memory_bytes, stop));
}

base::Status CircomProgram::unroll_anew(const UnrollLimits& limits) const {
  const circom::witness::DeclaredInputs& declared = code().image().inputs;
  if (!declared.are_known() && code().input_count() != 0) {
    return base::Error{base::ErrorCode::failed_precondition, "it does not declare its inputs"};
  }
  return code().unroll(outer_signals(declared), limits);
}

base::Status CircomProgram::unroll_for_uniform_time(bool accepts_foreign,
                                                    std::chrono::milliseconds witness_time,
                                                    const std::stop_token& stop) const {
  using Trust = circom::witness::Program::Trust;
  std::unique_lock lock(state_->unrolling_mutex, std::defer_lock);
  while (!lock.try_lock()) {
    if (stop.stop_requested()) return base::Error{base::ErrorCode::cancelled, "cancelled"};
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  const auto [steps, trust] = code().unrolled();
  if (trust == Trust::refuted) return {};
  const bool has_steps = steps && steps->guesses_paths.has_value();
  if (has_steps && trust != Trust::foreign) return {};
  // A witness without a proof cannot use foreign steps, so they do not make up for a failure.
  ZKP_CHECK(state_->unrolling_result);
  if (has_steps && accepts_foreign) return {};
  UnrollLimits limits = UnrollLimits::for_memory(state_->unrolling_bytes(), stop);
  limits.time =
      std::min(limits.time / kWitnessesPerUnrolling, witness_time) * kWitnessesPerUnrolling;
  base::Status unrolled = unroll_anew(limits);
  if (!unrolled.ok() && !is_transient(unrolled.error())) state_->unrolling_result = unrolled;
  return unrolled;
}

base::Status CircomProgram::make_uniform(const std::stop_token& stop) const {
  const auto warning = [](const std::string& cause) {
    return base::Error{base::ErrorCode::failed_precondition,
                       "the time of the witness program can reveal its inputs, because " + cause};
  };
  if (base::Status unrolled = unroll_for_uniform_time(true, state_->options.limits.time, stop);
      !unrolled.ok()) {
    if (is_transient(unrolled.error())) return with_reason_and_subject(unrolled.error());
    const bool names_cause = unrolled.error().code == base::ErrorCode::failed_precondition;
    return warning((names_cause ? "" : "it cannot be unrolled: ") + unrolled.error().message);
  }
  const auto steps = code().unrolled().steps;
  if (!steps) return warning("its unrolled form gave a wrong witness");
  if (steps->guesses_paths.value_or(true))
    return warning("how often a loop runs depends on an input" + steps->place_of_guess);
  return {};
}

std::shared_ptr<const WireRanges> CircomProgram::ranges() const {
  const auto steps = code().unrolled().steps;
  return steps ? steps->ranges : nullptr;
}

base::Bytes CircomProgram::export_steps(std::uint64_t memory_bytes,
                                        const std::stop_token& stop) const {
  if (!unroll(memory_bytes, stop).ok() || !inputs_are_wires()) return {};
  const auto steps = code().unrolled().steps;
  if (!steps || !steps->log_texts.empty() || 4 * steps->memory_bytes() > memory_bytes) return {};
  return export_own_steps();
}

base::Bytes CircomProgram::export_own_steps() const {
  const auto [steps, trust] = code().unrolled();
  base::ArrayWriter arrays;
  if (steps && trust != circom::witness::Program::Trust::foreign) {
    circom::witness::write_steps(*steps, arrays);
  } else if (const std::scoped_lock lock(state_->unrolling_mutex); !state_->unrolling_result.ok()) {
    const base::Error& error = state_->unrolling_result.error();
    const bool is_too_large = error.code == base::ErrorCode::too_large;
    arrays.add(std::vector{is_too_large ? state_->unrolling_bytes() : UINT64_MAX});
    arrays.add(std::vector(error.message.begin(), error.message.end()));
  }
  return std::move(arrays).to_bytes();
}

bool CircomProgram::import_own_steps(base::ByteView steps) const {
  // A failure is stored as the largest limit of memory for which it is known, and its message.
  base::ArrayReader failure(steps);
  const auto limit = failure.view<std::uint64_t>();
  const std::string_view message = base::as_text(failure.view<std::uint8_t>());
  if (failure.is_complete() && limit.size() == 1) {
    if (state_->unrolling_bytes() > limit[0]) return false;
    const std::scoped_lock lock(state_->unrolling_mutex);
    state_->unrolling_result = base::Error{
        limit[0] == UINT64_MAX ? base::ErrorCode::failed_precondition : base::ErrorCode::too_large,
        std::string(message)};
    return true;
  }
  base::ArrayReader arrays(steps);
  auto read = circom::witness::read_steps(arrays);
  if (!read || !arrays.is_complete() || read->witness_size != wire_count()) return false;
  code().use(std::move(read));
  return true;
}

bool CircomProgram::import_steps(base::ByteView steps) const {
  if (!inputs_are_wires()) return false;
  base::ArrayReader arrays(steps);
  auto read = circom::witness::read_steps(arrays);
  if (!read || !arrays.is_complete() || read->witness_size != wire_count()) return false;
  if (!read->log_texts.empty()) return false;  // Forged steps could log any private value.
  // A place stores an input, a constant or a result of the steps. Refuse more than they can fill.
  const std::uint64_t max_places = read->memory_bytes() + code().input_count();
  if (std::max(read->small_places, read->wide_places) > max_places) return false;
  code().use(std::move(read), circom::witness::Program::Trust::foreign);
  return true;
}

void CircomProgram::unroll_later(const circom::Inputs& inputs) const {
  const auto [steps, trust] = code().unrolled();
  const bool has_own_steps = steps && trust != circom::witness::Program::Trust::foreign;
  if (state_->options.background == nullptr || has_own_steps ||
      trust == circom::witness::Program::Trust::refuted) {
    return;
  }
  state_->options.background->add(
      [waiting = std::weak_ptr(state_),
       signals = circom::witness::signals_of(inputs)](const std::stop_token& stop) {
        const auto state = waiting.lock();
        if (!state) return;  // Nobody needs the program any more.
        const base::Status unrolled =
            state->code.unroll(signals, UnrollLimits::for_memory(state->unrolling_bytes(), stop));
        if (!unrolled.ok() && state->options.on_not_unrolled) {
          state->options.on_not_unrolled(unrolled.error());
        }
      });
}

}  // namespace zkp::prover::engine::inline ZKP_CURVE
