#pragma once

#include "base/bytes.h"
#include "base/result.h"
#include "base/secret.h"
#include "prover/systems/groth16/keys.h"

// Shares and answers as bytes, for the client and the operators of private proving
// (docs/PRIVATE_PROVING.md). All numbers are little-endian and in standard form. The length depends
// on nothing but the circuit, because operators and the network see it.
namespace zkp::prover::private_proving {

using field::Fr;

// v_x, the share of operator x: one value for each wire. Takes the place of a witness in
// groth16::prove_share().
using Share = circuit::Witness;

// A_x, B_x and C_x, from groth16::prove_share(). Each point is in its group, and may be infinity.
using Answer = base::Secret<groth16::Proof>;

// 32 bytes for each wire.
base::SecretBytes write_share(const Share& share);
// invalid_argument if the size is wrong or a value is not below r.
base::Result<Share> read_share(base::ByteView bytes);

// A.x, A.y, B.x.c0, B.x.c1, B.y.c0, B.y.c1, C.x, C.y. Infinity is all zeros.
inline constexpr std::size_t kAnswerBytes = 256;
base::SecretBytes write_answer(const Answer& answer);
// invalid_argument if the size is wrong, a number is not below q, or a point is not in its group.
base::Result<Answer> read_answer(base::ByteView bytes);

}  // namespace zkp::prover::private_proving
