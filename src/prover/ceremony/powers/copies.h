#pragma once

#include "base/os/new_file.h"
#include "prover/ceremony/pieces.h"
#include "prover/formats/ptau_layout.h"
#include "prover/tools/powers_of_tau.h"

// Files that need no arithmetic on the curve. All equal those of snarkjs byte for byte.
// Errors: invalid_argument for a damaged input, cancelled, and those of `out`.
namespace zkp::prover::ceremony::powers {

// Writes the first file of a ceremony, whose points are all generators.
// REQUIRES: 1 <= power <= kMaxPower.
base::Status write_new(std::uint32_t power, const base::Append& out, const Job& job);

// Writes the part of a prepared file that circuits of up to 2^power constraints need. Does not look
// at the points. REQUIRES: `layout` is parse_with_bases(ptau), 1 <= power < layout.power.
base::Status truncate(base::ByteView ptau, const formats::PtauLayout& layout, std::uint32_t power,
                      const base::Append& out, const Job& job, const Pieces& pieces = {});

// Writes the challenge for the next contributor (exchange.h). failed_precondition if the file was
// truncated, or if its points are not those of its last contribution.
base::Result<ChallengeHashes> export_challenge(base::ByteView ptau, const base::Append& out,
                                               const Job& job, const Pieces& pieces = {});

// Writes a prepared file as `snarkjs powersoftau export json` does. That prints each point and each
// hash as one number, which is made of its first 32 bytes. So the file cannot be restored from it.
base::Status export_json(base::ByteView ptau, const base::Append& out, const Job& job,
                         const Pieces& pieces = {});

}  // namespace zkp::prover::ceremony::powers
