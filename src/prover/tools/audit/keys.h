#pragma once

#include <string>
#include <vector>

#include "prover/tools/audit_report.h"
#include "prover/tools/key_setup.h"
#include "statement/proof_systems.h"

// Reads and compares the verification keys in the files of an audit.
namespace zkp::prover::tools::audit::inline ZKP_CURVE {

// The verification key in a .zkey, in a JSON file or in a contract.
struct AuditedKey {
  enum class Form : std::uint8_t { zkey, json, contract };

  const AuditedFile& file;
  Form form;
  const KeySetup& setup;
  std::string json;  // All forms are converted to the JSON that snarkjs exports.
  // A key of arkworks has the form `zkey` too. It has no record of a ceremony.
  bool is_from_arkworks = false;
  bool is_compact = false;  // Such a key has that form too.

  [[nodiscard]] bool is_groth16() const {
    return setup.proof_system().name() == statement::kGroth16;
  }
  [[nodiscard]] std::size_t public_count() const;
};

// The keys of .zkey files come first, and compact keys after the others. REQUIRES: `files` outlives the result.
base::Result<std::vector<AuditedKey>> read_keys(const AuditedFiles& files);

// Lists the members in which two verification keys differ, such as "vk_delta_2, IC", or returns "".
// It skips vk_alphabeta_12, which follows from alpha and beta.
std::string differences(const std::string& first_json, const std::string& second_json);

}  // namespace zkp::prover::tools::audit::inline ZKP_CURVE
