#pragma once

#include "base/bytes.h"
#include "base/result.h"
#include "prover/circuit/constraint_system.h"

namespace zkp::prover::formats {

// .wtns v2
base::Result<circuit::Witness> read_wtns(base::ByteView file);
base::SecretBytes write_wtns(const circuit::Witness& witness);

}  // namespace zkp::prover::formats
