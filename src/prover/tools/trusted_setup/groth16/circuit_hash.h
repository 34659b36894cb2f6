#pragma once

#include "prover/circom/formats/ptau_layout.h"
#include "prover/systems/groth16/formats/zkey_layout.h"
#include "prover/tools/trusted_setup/transcript.h"

// The circuit hash of snarkjs: the transcript of a key before its first contribution. It covers the
// header's points, and then the lists IC, H, C, A, B1 and B2.
namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

void add_header_points(Transcript& hash, const systems::groth16::ProvingKeyHeader& key);

// Returns how many points of H the hash includes. For a domain of n points, they are hashed in
// monomial form, as (tau^(n + i) - tau^i) G1. The hashed length of the list is n - 1. But snarkjs
// reads 2^14 at a time and does not shorten the last read, so for n > 2^14 it hashes n. The extra
// one needs tau^(2n - 1). A ceremony of exactly this size does not have it, and snarkjs uses the
// bytes that follow section 2 instead.
std::size_t hashed_h_count(std::size_t domain_size);

// Adds `count` of these points, from i = `first` on. `powers` are the bytes of 2n points from the
// start of section 2 of a .ptau. They are not checked.
void add_monomial_h(Transcript& hash, base::ByteView powers, std::size_t first, std::size_t count);

// Returns the bytes for add_monomial_h(). Fails with invalid_argument if the file is too short.
base::Result<base::ByteView> hashed_powers(base::ByteView ptau, const circom::PtauLayout& layout,
                                           std::size_t domain_size);

// Before version 0.7, snarkjs hashed infinity like bellman: as the byte 0x40 and zeros.
enum class HashedInfinity : std::uint8_t { zeros, flag };

// Calculates the circuit hash from the first key of a ceremony and the powers that it was made
// from. Returns invalid_argument for a damaged file.
base::Result<TranscriptHash> circuit_hash_of(const systems::groth16::ZkeyLayout& first,
                                             base::ByteView ptau, HashedInfinity infinity);

// Returns section 10 of a key with this hash and no contributions.
base::Bytes without_contributions(const TranscriptHash& circuit_hash);

// Returns the .zkey of a development key, which belongs to no ceremony. Its circuit hash covers the
// points of H as they are in the file, but its first bytes are those of `mark`.
base::Bytes write_development_key(systems::groth16::ProvingKey key, base::ByteView mark = {});

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
