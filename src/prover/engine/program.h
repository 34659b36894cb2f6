#pragma once

#include <functional>
#include <memory>

#include "base/os/background_thread.h"
#include "prover/engine/digest.h"
#include "prover/witness/program.h"

namespace zkp::prover::engine {

// A witness program that gets unrolled in the background when it is used. No witness waits for
// that. Any thread. Copies share everything.
class Program {
 public:
  struct Options {
    witness::Limits limits = {};
    // Null: the program remains interpreted. REQUIRES: it outlives all calls of calculate().
    base::BackgroundThread* background = nullptr;
    unsigned unroll_after = 1;  // witnesses
    // Called in the background if the program remains interpreted. May be empty.
    std::function<void(const base::Error& reason)> on_not_unrolled = {};
    std::uint64_t max_unrolling_bytes = UINT64_MAX;  // for the graph, in the background
  };
  // Errors: see witness::Program::read().
  static base::Result<Program> read(base::ByteView wasm, const Options& options);

  [[nodiscard]] const witness::Program& code() const;
  [[nodiscard]] const Digest& digest() const;  // of the .wasm

  // Errors: see witness::calculate().
  base::Result<circuit::Witness> calculate(const witness::Inputs& inputs,
                                           const witness::CalculateOptions& options) const;

  // On this thread, unless it was done. Null if the program cannot be unrolled in this memory, or its
  // steps have proved to be wrong.
  std::shared_ptr<const witness::Steps> unroll(std::uint64_t memory_bytes,
                                               const std::stop_token& stop) const;

 private:
  struct State;
  explicit Program(std::shared_ptr<State> state) : state_(std::move(state)) {}
  void unroll_later(const witness::Inputs& inputs) const;

  std::shared_ptr<State> state_;
};

}  // namespace zkp::prover::engine
