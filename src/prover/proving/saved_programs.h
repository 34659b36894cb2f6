#pragma once

#include <filesystem>

#include "base/crypto/sha256.h"
#include "prover/systems/curve.h"

namespace zkp::prover {

// Keeps a curve's unrolled witness programs in a folder, with witness/saved/steps_file.h. A
// program is named by the digest of its .wasm. Use implementation_for() to get this object.
// REQUIRES: Each program that it gets has curve().
class SavedPrograms {
 public:
  virtual ~SavedPrograms() = default;

  [[nodiscard]] virtual const Curve& curve() const = 0;
  // Makes the program use its saved steps. Returns false if the folder has no usable ones.
  virtual bool load(const std::filesystem::path& folder, const base::Sha256Digest& digest,
                    const WitnessProgram& program) const = 0;
  // Returns a function that saves the program's steps and trims the folder, and which may outlive
  // the program. Returns an empty function until the steps have given a correct witness.
  [[nodiscard]] virtual std::function<base::Status()> saver(
      const std::filesystem::path& folder, const base::Sha256Digest& digest,
      const WitnessProgram& program) const = 0;
};

}  // namespace zkp::prover
