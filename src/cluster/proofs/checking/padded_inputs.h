#pragma once

#include <nlohmann/json_fwd.hpp>

#include "prover/circom/witness.h"
#include "statement/shape.h"

// Writes the inputs of a task as JSON whose size does not depend on their values. The size of the
// encrypted inputs is stored, counted and sent, so it would otherwise tell 5 from 5000.
namespace zkp::cluster::proofs {

// Writes each input as a flat list. Fails with too_large beyond what a worker accepts in a message.
base::Result<base::SecretBytes> write_padded(const prover::circom::Inputs& inputs);

// Writes a request for this built-in circuit. Fails like catalogue::field_element_of_text().
base::Result<base::SecretBytes> write_padded(const statement::Shape& shape,
                                             const nlohmann::json& request);

}  // namespace zkp::cluster::proofs
