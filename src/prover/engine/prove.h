#pragma once

#include <functional>
#include <memory>

#include "prover/engine/systems.h"
#include "prover/prover.h"

// The path from inputs to a verified proof, for any proof system. `zkp`, the workers and the
// bindings all take it. It has no state, and changes none of the process. Any thread.
namespace zkp::prover::engine {

struct Options {
  const backend::Kernels& kernels;
  base::Random& random;
  unsigned threads = 0;  // 0: one for each core
  std::stop_token stop = {};
  // See ProveOptions. The stages are `witness` and `proof`.
  std::function<void(Stage stage, double fraction)> progress = {};
  std::chrono::milliseconds witness_time = witness::Limits{}.time;
  // Gets the lines of circom's log(), which may contain private inputs. May be empty.
  std::function<void(std::string_view line)> log = {};
};

// Errors: see ProofSystem::load_key(). REQUIRES: `zkey` outlives the result.
base::Result<std::unique_ptr<const LoadedKey>> load_key(base::ByteView zkey, unsigned threads = 0);

// Reads a .wtns for this key. The errors are those of Curve::read_witness().
inline base::Result<circuit::Witness> read_witness(const LoadedKey& key, base::ByteView wtns) {
  return curve_of_file(key.file()).read_witness(wtns, nullptr);
}

// conflict if their circuits have different sizes.
base::Status check_one_circuit(const LoadedKey& key, const WitnessProgram& program);
base::Status check_size(const LoadedKey& key, const circuit::Witness& witness);

// Errors: see witness::calculate().
base::Result<circuit::Witness> calculate_witness(const WitnessProgram& program,
                                                 const witness::Inputs& inputs,
                                                 const Options& options);

// Errors: see LoadedKey::prove(); conflict if the witness has another size than the key's circuit.
base::Result<statement::Proof> prove(const LoadedKey& key, const circuit::Witness& witness,
                                     const Options& options);
// Adds the reason and the subject to an error of LoadedKey::prove() or begin_proof().
base::Error with_reason_of_proof(const base::Error& error);

// Both steps, with their errors. conflict: key and program are of different circuits.
base::Result<statement::Proof> full_prove(const LoadedKey& key, const WitnessProgram& program,
                                          const witness::Inputs& inputs, const Options& options);
// The same with a key that is still being loaded. It is awaited after the witness.
using AwaitKey = std::function<base::Result<const LoadedKey*>()>;
base::Result<statement::Proof> full_prove(const AwaitKey& await_key, const WitnessProgram& program,
                                          const witness::Inputs& inputs, const Options& options);

// See Prover::prove_share().
base::Result<base::SecretBytes> prove_share(const LoadedKey& key, base::ByteView share,
                                            const Options& options);

}  // namespace zkp::prover::engine
