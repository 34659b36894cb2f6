#pragma once

#include <string>

#include "base/result.h"

namespace zkp::prover::circom {

// A verification key, a proof or public signals that another prover has written.
struct ForeignFile {
  base::Subject subject;           // A proof in one file with its signals has none.
  const char* description;         // A text such as "a proof of gnark".
  base::Result<std::string> json;  // The same values in snarkjs' format, or what is wrong.
};

}  // namespace zkp::prover::circom
