#pragma once

#include "prover/systems/flaws/ceremony_record.h"
#include "prover/tools/audit/keys.h"

// The checks that an audit consists of. Each adds what it finds to the report, and fails only if it
// is cancelled or cannot read a file.
namespace zkp::prover::tools::audit::inline ZKP_CURVE {

// Checks each number and point of a .zkey, and compares it with the .r1cs and the .wasm. Returns
// whether the key itself is well-formed, even if it does not match those files.
base::Result<bool> audit_zkey(const AuditedKey& key, const AuditedFiles& files, const Job& job,
                              Report& report);

// Checks that the key was made from the .r1cs and `ptau`, by a new setup or from its ceremony.
// REQUIRES: `ptau` is null, or the key is derived from it.
base::Status audit_origin(const AuditedKey& key, const AuditedFiles& files, const AuditedFile* ptau,
                          const Job& job, Report& report);

// Compares a contract with the one that zkp exports, or else looks for the known faults of snarkjs'
// contracts.
void audit_contract_code(const AuditedKey& contract, const AuditedFiles& files, bool is_strict,
                         Report& report);

// Says whether a contract's bytecode has the points of `key`, which may be null.
void audit_deployed_code(const AuditedFile& file, const AuditedKey* key, Report& report);

struct ContributionChecks {
  bool has_alpha_and_beta = false;  // Otherwise only tau or delta is judged.
  bool is_strict = false;           // If true, a beacon that is too slow to follow gets a warning.
};
// Names the weak contributions, and warns if only one is good.
void audit_contributions(const AuditedFile& file, const systems::CeremonyRecord& record,
                         const ContributionChecks& checks, Report& report);

// Compares the members of a verification key that verifiers ignore with what its points imply.
void audit_spare_members(const AuditedKey& key, Report& report);

// Lists the parts of the files that no check looks at. REQUIRES: The files have been read.
void list_unread_parts(const AuditedFiles& files, std::span<const AuditedKey> keys, Report& report);

// Reports the public signals that no constraint uses. Takes the constraints from the .r1cs, or else
// from `zkey`, which may be null. REQUIRES: That key has passed its proof system's checks.
base::Status audit_public_signals(const AuditedFiles& files, const AuditedKey* zkey,
                                  Report& report);

}  // namespace zkp::prover::tools::audit::inline ZKP_CURVE
