#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <stop_token>
#include <string_view>

#include "base/bytes.h"
#include "base/result.h"
#include "prover/circuit/constraint_system.h"
#include "prover/witness/circom/inputs.h"
#include "prover/witness/machine/image.h"
#include "prover/witness/machine/observer.h"
#include "prover/witness/unrolled/steps.h"

// Runs the witness programs (.wasm) of circom 0.5 and 2. Programs are not trusted: they can only
// access their inputs, and their time and memory are limited.
namespace zkp::prover::witness {

// A witness program. Thread-safe. Copies share everything.
//
// A program that was just read is interpreted. unroll() makes it 7 to 50 times faster: it finds out
// which steps the program takes for all inputs, without its loops, calls and memory. Where these
// steps are not enough, such as for inputs that the circuit rejects, the program is interpreted.
class Program {
 public:
  // Reads a .wasm, and checks that it is a witness program of circom over BN254. The memory limit
  // applies to all later calculations.
  // Errors: invalid_argument if it is not such a program (see read_image()); too_large if it exceeds
  // the limits.
  static base::Result<Program> read(base::ByteView wasm, const Limits& limits = {});

  [[nodiscard]] std::uint32_t witness_size() const { return image().witness_size; }
  [[nodiscard]] std::uint32_t input_count() const { return image().input_count; }
  [[nodiscard]] const Image& image() const;
  [[nodiscard]] std::uint64_t memory_bytes() const;

  // Blocks: for 0.1 s (10,000 wires) to 10 s (700,000 wires). Other threads can calculate meanwhile.
  // Needs 0.7 GB of memory for 700,000 wires. `inputs`: all signals of the circuit.
  // Errors: see unrolled/unroll.h. The program can still be interpreted.
  base::Status unroll(std::span<const Signal> inputs, const UnrollLimits& limits = {}) const;

  // How the steps of an unrolled program are used. The first witness that they give is compared with the
  // interpreter's.
  enum class Trust : std::uint8_t {
    untested,
    confirmed,
    refuted,  // they gave another witness: the program is interpreted from now on
    // Anybody may have made them. They are only used for a witness whose proof will be verified, and
    // which has the right inputs. The constraints then leave them no choice.
    foreign,
  };
  struct Unrolled {
    std::shared_ptr<const Steps> steps;  // null: the program is not unrolled
    Trust trust = Trust::untested;
  };
  [[nodiscard]] Unrolled unrolled() const;
  // Uses steps from disk. REQUIRES: steps.is_valid(); image().inputs_are_wires if they are foreign.
  void use(std::shared_ptr<const Steps> steps, Trust trust = Trust::untested) const;
  // Call it if a witness turns out to be wrong: the program is interpreted from now on.
  void refute() const;

 private:
  friend base::Result<circuit::Witness> calculate(const Program& program, const Inputs& inputs,
                                                  const CalculateOptions& options);
  struct State;
  explicit Program(std::shared_ptr<State> state) : state_(std::move(state)) {}
  void judge(const std::shared_ptr<const Steps>& steps, Trust trust) const;

  std::shared_ptr<State> state_;
};

// Calculates the witness for these inputs, with the same result as snarkjs. Does not check the
// circuit's constraints (see circuit::check_satisfied).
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
base::Result<circuit::Witness> calculate(const Program& program, const Inputs& inputs,
                                         const CalculateOptions& options = {});

// Interprets the program in front of an observer, and returns no witness. Errors: those of calculate().
base::Status observe(const Program& program, const Inputs& inputs, const CalculateOptions& options,
                     Observer& observer);

// The names and sizes of these inputs.
std::vector<Signal> signals_of(const Inputs& inputs);

}  // namespace zkp::prover::witness
