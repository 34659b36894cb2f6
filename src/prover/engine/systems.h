#pragma once

#include <span>

#include "prover/engine/curve.h"

// The list of curves, and functions that find the curve and the proof system of a file. They never
// fail. A file that names no known curve goes to BN254, and one that names no known proof system
// goes to Groth16. Their readers then accept the file or say what is wrong with it.
namespace zkp::prover::engine {

std::span<const Curve* const> curves();
inline const Curve& default_curve() { return *curves().front(); }
// Returns null if no curve has this name.
const Curve* curve_named(std::string_view name);
// Finds the curve of a .zkey, .ptau, .r1cs or .wtns by the prime in its header, and that of a key
// of arkworks by the size of its points.
const Curve& curve_of_file(base::ByteView file);
// Does the same, but returns null if the file names no known curve.
const Curve* find_curve_of_file(base::ByteView file);
// Finds the curve of a proof or a verification key by its member "curve", or else by its points.
const Curve& curve_of_json(std::string_view text);

const systems::ProofSystem& system_named(const Curve& curve, std::string_view name);
const systems::ProofSystem& system_of_key(base::ByteView zkey);
// Finds the system of a proof or a verification key by the names of its points, and its curve.
const systems::ProofSystem& system_of_json(std::string_view text);

// Returns the name that a proof system has in the network (statement/proof_systems.h).
std::string network_name(const Curve& curve, const systems::ProofSystem& system);

// Reads a .wasm of any curve. Fails like Curve::read_program().
base::Result<std::unique_ptr<const WitnessProgram>> read_program(
    base::ByteView wasm, const WitnessProgram::Options& options = {});

// Fails with invalid_argument and the reason `unsupported_curve` if the program has another curve.
base::Status check_curve(const WitnessProgram& program, const Curve& wanted);

// Finds the flaws of a key or of powers of tau. Every command, library and service calls this
// function, so that they all agree. Fails like ProofSystem::find_flaws().
base::Result<systems::Flaws> find_flaws(const systems::KeyEvidence& evidence);

inline constexpr const char* kForgeableMark = "anyone_can_forge_proofs";
// Returns a verification key for a user's hands. If its .zkey has a public flaw that the JSON would
// hide, such as having only a beacon, the result has the member kForgeableMark, which find_flaws() reports.
// REQUIRES: A proof system has written `json`.
std::string marked_verification_key(std::string json, std::span<const systems::Flaw> flaws_of_zkey);

}  // namespace zkp::prover::engine
