#pragma once

#include <functional>
#include <optional>

#include "base/arrays.h"
#include "base/os/background_thread.h"
#include "base/result.h"
#include "prover/circom/formats/generic/digest.h"
#include "prover/circom/witness.h"
#include "statement/input_signal.h"

namespace zkp::prover::engine {

class Curve;

// A program that calculates the witness of a circuit from its inputs: the .wasm of circom, or a
// witness graph. It is thread-safe. A .wasm is interpreted at first, and can be unrolled into a list of steps without loops and calls, which is
// many times faster.
class WitnessProgram {
 public:
  struct Options {
    circom::Limits limits = {};
    // The thread that unrolls the program, so that no witness waits for that. If it is null, the
    // program remains interpreted. REQUIRES: The thread outlives all calls of calculate().
    base::BackgroundThread* background = nullptr;
    // The number of witnesses after which that thread begins.
    unsigned unroll_after = 1;
    // An optional callback, which that thread calls if the program cannot be unrolled.
    std::function<void(const base::Error& reason)> on_not_unrolled = {};
    // The memory for unrolling. By default, it is half of what the process may use.
    std::optional<std::uint64_t> max_unrolling_bytes = {};
    // If the file is a graph, this may be its export_own_steps(), so that it need not be compiled.
    base::ByteView steps_of_graph = {};
  };
  enum class Mode : std::uint8_t {
    interpreted,
    unrolled,
    refuted,  // The steps gave a wrong witness, so the program remains interpreted.
    graph,    // The file is a witness graph, which has only steps. All others are CircomPrograms.
  };

  virtual ~WitnessProgram() = default;

  [[nodiscard]] virtual const Curve& curve() const = 0;
  // Returns the digest of the .wasm.
  [[nodiscard]] virtual const circom::Digest& digest() const = 0;
  [[nodiscard]] virtual std::uint32_t wire_count() const = 0;
  // Returns the inputs, without their names. The result is empty if they are not known.
  [[nodiscard]] virtual statement::InputSignals input_signals() const = 0;
  [[nodiscard]] virtual std::uint64_t memory_bytes() const = 0;
  [[nodiscard]] virtual Mode mode() const = 0;

  // Fails like circom::witness::calculate(), and adds a reason and a subject.
  virtual base::Result<circom::Witness> calculate(
      const circom::Inputs& inputs, const circom::CalculateOptions& options) const = 0;
  // Does the same without the steps.
  virtual base::Result<circom::Witness> interpret(
      const circom::Inputs& inputs, const circom::CalculateOptions& options) const = 0;
  // Drops the steps, and interprets from now on. Call it if a witness turns out to be wrong.
  virtual void refute() const = 0;

  // Unrolls the program on this thread, as uniform timing needs it, unless that was tried before.
  // Fails with failed_precondition and a warning for the user if its time can still depend on the
  // inputs. The program then works all the same. If it is cancelled, or lacks time or the machine's
  // memory, it fails like calculate(). Steps from a cache suffice until calculate_witness() needs
  // others, so ask again after that.
  virtual base::Status make_uniform(const std::stop_token& stop) const = 0;
  // Returns the ranges that the wires have for all inputs, or null if the program is not unrolled.
  [[nodiscard]] virtual std::shared_ptr<const WireRanges> ranges() const = 0;

  // Returns whether each input is a wire. Only then may the steps come from a key's cache, because
  // forged steps could change an input that is not in the witness without anybody noticing.
  [[nodiscard]] virtual bool inputs_are_wires() const = 0;
  // Unrolls the program on this thread if necessary, and serializes the steps for a key's cache.
  // The result is empty if that is not possible within `memory_bytes`, if the program logs, or if
  // !inputs_are_wires().
  [[nodiscard]] virtual base::Bytes export_steps(std::uint64_t memory_bytes,
                                                 const std::stop_token& stop) const = 0;
  // Uses the result of export_steps() for witnesses whose proofs will be verified. The bytes need
  // not be trusted. Returns false if they cannot be used.
  virtual bool import_steps(base::ByteView steps) const = 0;

  // These two are for a place that only this user can write. The first serializes the steps that this
  // process has made, or the reason why it could make none. Otherwise it returns nothing. The second trusts such bytes like its
  // own work, and returns false if it cannot read them, or may succeed with its own limits. REQUIRES: they are of the same program.
  [[nodiscard]] virtual base::Bytes export_own_steps() const = 0;
  virtual bool import_own_steps(base::ByteView /*steps*/) const { return false; }
};

}  // namespace zkp::prover::engine
