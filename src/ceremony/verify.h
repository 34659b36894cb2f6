#pragma once

#include <set>

#include "ceremony/evidence.h"
#include "ceremony/public_files.h"

// Verifies a hosted ceremony, finished or not, without trusting its coordinator. What is wrong with
// the ceremony goes into the report. The functions fail only if they are cancelled, cannot read the
// record, or cannot get a file for another reason than its absence.
namespace zkp::ceremony {

// What a report without errors says.
enum class Question : std::uint8_t {
  is_consistent,  // The record and the files fit together so far. The results may still be unsafe.
  is_safe,        // Nobody can forge proofs if a maker of the receipts has destroyed the secrets.
};

base::Result<prover::tools::audit::Report> verify(Question question, const OpenPublicFile& open,
                                                  const Evidence& evidence, const prover::Job& job);
// Does the same for a record that has been read.
base::Result<prover::tools::audit::Report> verify(Question question, const Record& record,
                                                  const OpenPublicFile& open,
                                                  const Evidence& evidence, const prover::Job& job);

// Reports each of these circuits that the ceremony is not for. Returns the indices of the others.
base::Result<std::set<std::size_t>> find_circuits(
    const Beginning& beginning, std::span<const prover::tools::audit::AuditedFile> own,
    const prover::Job& job, prover::tools::audit::Report& report);

}  // namespace zkp::ceremony
