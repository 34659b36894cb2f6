#pragma once

#include <optional>
#include <string>

#include "prover/circom/formats/generic/foreign_file.h"
#include "prover/systems/groth16/keys.h"

// The files with which arkworks and gnark verify proofs, compressed or not. None has a signature,
// so they are told apart by their sizes and counts. arkworks' counts are little-endian u64, and
// gnark's big-endian u32.
//   arkworks  key      alpha1, beta2, gamma2, delta2, the list IC
//             proof    A, B, C
//             signals  a list of little-endian numbers
//   gnark     key      alpha1, beta1, beta2, gamma2, delta1, delta2, the list IC, commitments
//             proof    A, B, C, a list of commitments, their proof. For Solidity, only A, B and C
//             signals  the counts of public and of secret values, a list of big-endian numbers
namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

using circom::ForeignFile;

// Returns nothing unless the file has one of these layouts for this curve, or is a key or a proof
// in gnark's JSON. Signals are converted for any curve. It also reads the bytes in hexadecimal.
std::optional<ForeignFile> read_foreign_file(base::ByteView file);

// Reads little-endian signals without a count, as Sui takes them and as arkworks writes an array. Many
// files look like that by chance, so this is only for a file that should be signals and is nothing else.
std::optional<std::string> read_bare_signals(base::ByteView file);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
