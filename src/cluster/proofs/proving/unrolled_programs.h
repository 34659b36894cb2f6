#pragma once

#include "cluster/proofs/prover.h"
#include "prover/engine/curve.h"

namespace zkp::cluster::proofs {

// Implements for one curve what Prover and LoadedFile say about unrolled programs. Use
// implementation_for() to get this object. REQUIRES: Each program that it gets has curve().
class UnrolledPrograms {
 public:
  virtual ~UnrolledPrograms() = default;

  [[nodiscard]] virtual const prover::engine::Curve& curve() const = 0;
  [[nodiscard]] virtual ProgramMode mode(const prover::engine::WitnessProgram& program) const = 0;
  [[nodiscard]] virtual std::uint64_t running_bytes(
      const prover::engine::WitnessProgram& program) const = 0;
  virtual base::Status unroll(const prover::engine::WitnessProgram& program,
                              std::uint64_t memory_bytes, const std::stop_token& stop) const = 0;
  [[nodiscard]] virtual base::Bytes export_file(
      const prover::engine::WitnessProgram& program) const = 0;
  virtual base::Status use_file(const prover::engine::WitnessProgram& program,
                                base::ByteView file) const = 0;
};

}  // namespace zkp::cluster::proofs
