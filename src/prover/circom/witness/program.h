#pragma once

#include <cstdint>
#include <memory>

#include "base/bytes.h"
#include "base/result.h"
#include "prover/circom/witness/machine/image.h"
#include "prover/circom/witness/machine/observer.h"
#include "prover/circom/witness/unrolled/steps.h"

// Runs the witness programs (.wasm) of circom 0.5 and 2, which calculate all wires of a circuit
// from its inputs. Programs are not trusted: they can access only their inputs, and their time and
// memory are limited.
namespace zkp::prover::circom::witness::inline ZKP_CURVE {

// A witness program. It is thread-safe, and copies refer to the same state.
//
// A program is interpreted at first. unroll() makes it 3 to 20 times faster by compiling it into
// "steps": a straight list of operations without loops, calls or memory accesses. Inputs that the
// steps do not cover, such as those that the circuit rejects, still go to the interpreter.
class Program {
 public:
  // Parses a .wasm, and checks that it is a circom witness program for the field Fr. The memory
  // limit applies to all later calculations. Fails with invalid_argument if it is not such a
  // program (see read_image()), and with too_large if it exceeds the limits.
  static base::Result<Program> read(base::ByteView wasm, const Limits& limits = {});

  [[nodiscard]] std::uint32_t witness_size() const { return image().witness_size; }
  // Returns the number of values of all input signals together.
  [[nodiscard]] std::uint32_t input_count() const { return image().input_count; }
  [[nodiscard]] const Image& image() const;
  // Estimates the memory that the loaded program and its steps take, without any calculation.
  [[nodiscard]] std::uint64_t memory_bytes() const;

  // Compiles the program into steps. `inputs` lists all input signals. This takes about as
  // long as three interpreted witnesses, and other threads can calculate
  // meanwhile. After an error (see unrolled/unroll.h), the program can still be interpreted.
  base::Status unroll(std::span<const Signal> inputs, const UnrollLimits& limits = {}) const;

  // Says how far the steps can be trusted. The first witness from untested steps is compared with
  // the interpreter's, which confirms or refutes them.
  enum class Trust : std::uint8_t {
    untested,
    confirmed,
    refuted,  // The steps gave a wrong witness, so the program is interpreted from now on.
    // The steps come from an untrusted source. They are used only if the proof will be verified and
    // the witness has the right inputs. The constraints then determine all other wires.
    foreign,
  };
  struct Unrolled {
    std::shared_ptr<const Steps> steps;  // The steps are null if the program is not unrolled.
    Trust trust = Trust::untested;
  };
  [[nodiscard]] Unrolled unrolled() const;
  // Installs steps that were loaded from disk. REQUIRES: steps->is_valid() is true. If `trust` is
  // foreign, image().inputs_are_wires is true.
  void use(std::shared_ptr<const Steps> steps, Trust trust = Trust::untested) const;
  // Discards the steps, so that the program is interpreted. Call this if a witness proves wrong.
  void refute() const;

 private:
  friend base::Result<Witness> calculate(const Program& program, const Inputs& inputs,
                                         const CalculateOptions& options);
  struct State;
  explicit Program(std::shared_ptr<State> state) : state_(std::move(state)) {}
  void set_trust(const std::shared_ptr<const Steps>& steps, Trust trust) const;

  std::shared_ptr<State> state_;
};

// Calculates the witness for these inputs, with the same result as snarkjs. Does not check the
// circuit's constraints (see circom::check_satisfied).
//   invalid_argument     an unknown name, a wrong number of values, missing inputs, or a bus and
//                        also its field
//   failed_precondition  an assertion of the circuit failed; the message is circom's, such as
//                        "Assert Failed. Error in template Range_3 line: 12"
//   deadline_exceeded    the program exceeded limits.time
//   too_large            the program exceeded its memory or the depth of calls
//   internal             the program trapped or returned an invalid witness
//   resource_exhausted   this machine does not have enough free memory
//   cancelled            options.stop was requested
// Messages contain no values of signals.
base::Result<Witness> calculate(const Program& program, const Inputs& inputs,
                                const CalculateOptions& options = {});

// Works like calculate(), but never uses the steps.
base::Result<Witness> interpret(const Program& program, const Inputs& inputs,
                                const CalculateOptions& options);

// Interprets the program and reports its execution to the observer. Fails like calculate().
base::Status observe(const Program& program, const Inputs& inputs, const CalculateOptions& options,
                     Observer& observer);

// Returns the name hashes and sizes of these inputs, as Program::unroll() needs them.
std::vector<Signal> signals_of(const Inputs& inputs);

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
