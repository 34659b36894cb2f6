#pragma once

#include <string>
#include <vector>

#include "prover/audit/audit.h"
#include "prover/engine/universal.h"

namespace zkp::prover::audit {

// The verification key that a file has, in whichever form.
struct Key {
  enum class Form : std::uint8_t { zkey, json, contract };

  const File& file;
  Form form;
  const ProofSystem& system;
  std::string json;  // as snarkjs exports it

  // Null for Groth16.
  [[nodiscard]] const plonkish::System* universal_system() const {
    return engine::as_universal(system);
  }
  [[nodiscard]] std::size_t public_count() const;
};

// The keys of .zkey files come first. REQUIRES: `files` outlives the result.
base::Result<std::vector<Key>> read_keys(const Files& files);

// The members of two verification keys that differ, such as "vk_delta_2, IC". Empty if none does.
std::string differences(const std::string& first_json, const std::string& second_json);

}  // namespace zkp::prover::audit
