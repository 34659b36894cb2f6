#pragma once

#include <memory>

#include "base/bytes.h"
#include "base/result.h"
#include "prover/circom/witness/unrolled/steps.h"

// The file in which a worker keeps an unrolled program. Read only files that this machine wrote
// itself: their checksum detects damage, but not tampering.
namespace zkp::cluster::proofs::inline ZKP_CURVE {

base::Bytes write_steps_file(const prover::circom::witness::Steps& steps);

// Fails with data_loss if the file is damaged or has another version of the format.
base::Result<std::shared_ptr<const prover::circom::witness::Steps>> read_steps_file(
    base::ByteView file);

}  // namespace zkp::cluster::proofs::inline ZKP_CURVE
