#pragma once

#include "base/os/new_file.h"
#include "prover/circom/formats/ptau_layout.h"
#include "prover/tools/powers_of_tau.h"
#include "prover/tools/trusted_setup/pieces.h"

// Writes the files that need no arithmetic on the curve. All match snarkjs' files byte for byte.
// tools/powers_of_tau.h describes the errors.
namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE {

// Writes the first file of a ceremony, whose points are all generators.
// REQUIRES: 1 <= power <= kMaxPower.
base::Status write_new(std::uint32_t power, const base::Append& out, const Job& job);

// Writes the part of a file with Lagrange bases that circuits of up to 2^power constraints need. It
// does not check the points. REQUIRES: `layout` is parse_with_bases(ptau), 1 <= power <
// layout.power.
base::Status truncate(base::ByteView ptau, const circom::PtauLayout& layout, std::uint32_t power,
                      const base::Append& out, const Job& job, const Pieces& pieces = {});

// Writes the challenge for the next contributor (exchange.h). Fails with failed_precondition if the
// file was truncated, or if its points do not match its last contribution.
base::Result<ChallengeHashes> export_challenge(base::ByteView ptau, const base::Append& out,
                                               const Job& job, const Pieces& pieces = {});

// Writes a file with Lagrange bases as `snarkjs powersoftau export json` does. Each point and each
// hash becomes one number, made of its first 32 bytes, so the file cannot be restored from the
// JSON.
base::Status export_json(base::ByteView ptau, const base::Append& out, const Job& job,
                         const Pieces& pieces = {});

}  // namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE
