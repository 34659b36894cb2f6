#pragma once

#include <optional>

#include "cluster/proofs/checker.h"

namespace zkp::cluster::proofs {

// Returns the record of a Groth16 key's ceremony, which is section 10 of a .zkey, and reads none of
// the other sections. Returns nothing for a file without one, such as a key of arkworks. Fails as
// `read` does, or with invalid_argument if the section is incomplete.
base::Result<std::optional<base::Bytes>> read_ceremony_record(const ReadAt& read);

}  // namespace zkp::cluster::proofs
