#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include "base/bytes.h"
#include "base/result.h"
#include "prover/circuit/constraint_system.h"
#include "prover/groth16/keys.h"
#include "prover/groth16/prove.h"
#include "prover/groth16/setup.h"

// Readers and writers for the files of circom and snarkjs. Readers take the bytes of the whole file
// (see base/os/file.h for large files), and check every size against the length of the file before
// they allocate memory.
// Errors: invalid_argument with the section's number, the expected and the actual value.
namespace zkp::prover::iden3 {

// .r1cs v1
base::Result<circuit::ConstraintSystem> read_r1cs(base::ByteView file);
base::Bytes write_r1cs(const circuit::ConstraintSystem& system);

// .wtns v2
base::Result<circuit::Witness> read_wtns(base::ByteView file);
base::SecretBytes write_wtns(const circuit::Witness& witness);

// .zkey v1, groth16
// How much to check of the points in sections 3 to 9. The points of the header are always checked
// completely. Use `none` only for a file whose digest has been verified.
enum class PointChecks { none, curve, subgroup };
base::Result<groth16::ProvingKey> read_zkey(base::ByteView file, PointChecks checks);
// The same for the prover, which uses the lists in the file. REQUIRES: `file` outlives the result.
base::Result<groth16::ProvingKeyView> view_zkey(base::ByteView file, PointChecks checks);
base::Result<groth16::VerifyingKey> read_zkey_verifying_key(base::ByteView file);
base::Result<groth16::KeySizes> read_zkey_sizes(base::ByteView file);
base::Bytes write_zkey(const groth16::ProvingKey& key);
// The size of the file of a key with these sizes and no contributions.
std::uint64_t zkey_bytes(const groth16::KeySizes& sizes);
// Section 10 of a key without contributions: a circuit hash (BLAKE2b-512) and a count of 0. Assign
// the result to key.contributions.
// For development keys, which belong to no ceremony. The hash covers the points of H as they are in
// the file. write_zkey() calls this if key.contributions is empty.
base::Bytes initial_contributions(const groth16::ProvingKey& key);
// For a key made by setup_from_ptau() from this `ptau`. The hash equals that of snarkjs, so
// `snarkjs zkey verify` accepts this key and its successors.
// failed_precondition if the key already has a contribution.
base::Result<base::Bytes> initial_contributions(const groth16::ProvingKey& key,
                                                base::ByteView ptau);

// .ptau v1, prepared for phase 2. Reads the points for a domain of 2^domain_log.
base::Result<groth16::PowersOfTau> read_ptau(base::ByteView file, std::uint32_t domain_log);

// JSON with the same bytes that snarkjs writes.
std::string write_proof_json(const groth16::Proof& proof);
std::string write_public_json(std::span<const field::Fr> public_signals);
std::string write_verification_key_json(const groth16::VerifyingKey& key);
base::Result<groth16::Proof> read_proof_json(std::string_view text);
base::Result<std::vector<field::Fr>> read_public_json(std::string_view text);
base::Result<groth16::VerifyingKey> read_verification_key_json(std::string_view text);

// A Solidity contract with verifyProof(uint[2], uint[2][2], uint[2], uint[n]),
// and the arguments of a call.
std::string write_solidity_verifier(const groth16::VerifyingKey& key);
std::string write_solidity_calldata(const groth16::Proof& proof,
                                    std::span<const field::Fr> public_signals);

}  // namespace zkp::prover::iden3
