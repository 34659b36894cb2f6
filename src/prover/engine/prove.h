#pragma once

#include <functional>
#include <memory>

#include "prover/engine/systems.h"

// The path from inputs to a verified proof, for any proof system and curve. `zkp`, the workers and
// the bindings all take it. The functions are thread-safe, and change no state of the process.
namespace zkp::prover::engine {

// Says how far the lists of points in a key are checked. See ProofSystem::load_key_for_one_proof().
enum class PointCheck : std::uint8_t { needed, for_one_proof, skipped };

// Loads a key, and fails like ProofSystem::load_key(). If `system` names a proof system, the keys
// of other systems are refused. REQUIRES: `zkey` outlives the result.
base::Result<std::unique_ptr<const systems::LoadedKey>> load_key(
    base::ByteView zkey, unsigned threads = 0, std::string_view system = {},
    PointCheck check = PointCheck::needed);

// Reads a .wtns for this key. Fails like Curve::read_witness().
inline base::Result<circom::Witness> read_witness(const systems::LoadedKey& key,
                                                  base::ByteView wtns) {
  return curve_of_file(key.file()).read_witness(wtns, key.public_count());
}

// Checks that a program or a witness has the key's number of wires, or fails with conflict.
// A program must have the key's curve too; see check_curve().
base::Status check_one_circuit(const systems::LoadedKey& key, const WitnessProgram& program);
base::Status check_size(const systems::LoadedKey& key, const circom::Witness& witness);

// Fails like WitnessProgram::calculate().
base::Result<circom::Witness> calculate_witness(const WitnessProgram& program,
                                                const circom::Inputs& inputs, const Job& job);

// Makes a verified proof. Fails like LoadedKey::prove() and check_size().
base::Result<statement::JsonProof> prove(const systems::LoadedKey& key,
                                         const circom::Witness& witness, const Job& job);

// Calculates the witness and proves it. Fails like both steps, or like check_one_circuit(). So the
// subject is `inputs` if the program refuses them, and `wtns` if the key refuses the witness.
base::Result<statement::JsonProof> full_prove(const systems::LoadedKey& key,
                                              const WitnessProgram& program,
                                              const circom::Inputs& inputs, const Job& job);
// Does the same for a process that makes only this proof. It calls `await_key` once it has the
// witness, and then drops the program. If the key refuses the witness, it asks for the program again.
using AwaitKey = std::function<base::Result<const systems::LoadedKey*>()>;
using GetProgram = std::function<base::Result<std::shared_ptr<const WitnessProgram>>()>;
base::Result<statement::JsonProof> full_prove(const AwaitKey& await_key,
                                              const GetProgram& get_program,
                                              const circom::Inputs& inputs, const Job& job);

// Commands and libraries name only the files that their caller gave. This makes an error of
// full_prove() about the witness one about the inputs.
base::Result<statement::JsonProof> for_caller_with_inputs(base::Result<statement::JsonProof> proof);

// Returns an operator's answer to a secret share in private proving. It cannot be verified here.
base::Result<base::SecretBytes> prove_share(const systems::LoadedKey& key, base::ByteView share,
                                            const Job& job);

}  // namespace zkp::prover::engine
