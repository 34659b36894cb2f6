#pragma once

#include <optional>

#include "prover/systems/groth16/blinding.h"
#include "prover/systems/groth16/prepared_key.h"
#include "prover/systems/groth16/setup.h"

namespace zkp::prover::groth16 {

struct ProveOptions {
  const backend::Kernels& kernels;
  base::Random& random;
  std::stop_token stop = {};
  Progress progress = {};
  const PreparedKey* prepared = nullptr;     // of this key
  const Blinding* fixed_blinding = nullptr;  // for known answers in tests only
};

// The seconds of each phase, for `zkp bench` and for metrics. Phases overlap.
struct ProveTimings {
  double rows = 0;  // A w and B w for the witness w
  double ntt = 0;
  double msm_a = 0, msm_b2 = 0, msm_c = 0;
  double msm_h = 0;   // 0 with a prepared key, where it is a part of msm_c
  double msm_b1 = 0;  // 0 unless the proof needs blind()
  double total = 0;
};

// Proves that the witness satisfies the circuit of `key` (Groth 2016, section 3.2). Does not check
// the witness: if it does not satisfy the constraints, the proof does not verify. Runs on the
// threads of the calling tbb arena.
// Errors: invalid_argument if the witness has the wrong size or witness[0] is not 1; cancelled;
// data_loss if the file of the key was changed since it was read.
base::Result<Proof> prove(const ProvingKeyView& key, const circuit::Witness& witness,
                          const ProveOptions& options, ProveTimings* timings = nullptr);

// The first and the last step of prove(), with its errors.
base::Status check_witness(const ProvingKeyHeader& key, const circuit::Witness& witness);
base::Result<Proof> blinded(const Unblinded& proof, const ProvingKeyView& key,
                            const circuit::Witness& witness, const ProveOptions& options,
                            ProveTimings& timings);

// What prove() computes with both blinding factors zero, for any vector of values below r: a share
// of a witness in private proving (docs/PRIVATE_PROVING.md). The result is no proof, and secret: it
// depends on nothing but the key and the share. Ignores options.random and options.fixed_blinding.
// Errors: as prove(), but share[0] can have any value.
base::Result<base::Secret<Proof>> prove_share(const ProvingKeyView& key,
                                              const circuit::Witness& share,
                                              const ProveOptions& options);

// The public signals of a witness, in order.
base::Result<std::vector<Fr>> public_signals_of(const ProvingKeyHeader& key,
                                                const circuit::Witness& witness);

// The peak memory of a process that proves on this many threads, including the key. The sizes are
// in the header of a .zkey.
// REQUIRES: the process called return_freed_memory() of cli/program/program.h.
struct KeySizes {
  std::uint64_t wire_count, public_count, domain_size, coefficient_count;
};
// invalid_argument if the system is too large for the field.
base::Result<KeySizes> key_sizes_of(const circuit::ConstraintSystem& system);
std::uint64_t predicted_memory_bytes(const KeySizes& sizes, std::size_t threads);
// For a prediction for workers with an unknown number of threads. Further ones take 6 MiB each with 2^16
// wires, 40 MiB with 2^22, and at most 150 MiB.
inline constexpr std::size_t kUsualMaxThreads = 16;

}  // namespace zkp::prover::groth16
