#pragma once

#include "base/random.h"
#include "cluster/proofs/prover.h"
#include "prover/engine/prove.h"
#include "prover/math/kernels/kernels.h"

namespace zkp::cluster::proofs {

// The Prover for circom circuits, and for the built-in circuits of cluster/catalogue, whose keys
// are for Groth16. It passes their tasks to the engine.
class CircomProver final : public Prover {
 public:
  struct Options {
    const prover::math::Kernels& kernels;
    base::Random& random;
    prover::circom::Limits witness_limits = {};  // They apply to circom's witness programs.
    std::optional<std::uint64_t> max_unrolling_bytes = {};  // See WitnessProgram::Options.
    // The worker's memory. make_key() fails if it needs more.
    std::uint64_t memory_bytes = UINT64_MAX;
  };
  // REQUIRES: The objects that the options refer to outlive the prover.
  explicit CircomProver(const Options& options) : options_(options) {}

  [[nodiscard]] prover::Job new_job() const override {
    return {.kernels = options_.kernels,
            .random = options_.random,
            .witness_time = options_.witness_limits.time};
  }
  [[nodiscard]] statement::ProofSystems proof_systems() const override;
  base::Result<LoadedFileRef> load(FileKind kind, base::MappedFile file) const override;
  base::Result<statement::JsonProof> prove(const ProofTask& task, const GetFile& get_file,
                                           const prover::Job& job) const override;
  base::Result<base::SecretBytes> prove_share(
      const std::function<base::Result<base::SecretBytes>()>& open_share, const GetFile& get_file,
      const prover::Job& job) const override;
  base::Result<NewKey> make_key(const statement::Shape& circuit,
                                const prover::Job& job) const override;
  [[nodiscard]] std::uint64_t setup_memory_bytes(const statement::Shape& circuit) const override;
  base::Result<base::SharedBytes> make_cache(const CacheTask& task,
                                             const prover::Job& job) const override;
  base::Status use_cache(const LoadedFile& key, const base::SharedBytes& cache) const override;
  base::Status unroll(const LoadedFile& program, std::uint64_t memory_bytes,
                      const std::stop_token& stop) const override;
  base::Status make_uniform(const LoadedFile& program, const std::stop_token& stop) const override;
  [[nodiscard]] base::Bytes export_unrolled(const LoadedFile& program) const override;
  base::Status use_unrolled(const LoadedFile& program, base::ByteView file) const override;

 private:
  struct Key;
  struct Program;

  base::Result<statement::JsonProof> prove_registered(const prover::systems::LoadedKey& key,
                                                      const ProofTask& task,
                                                      const GetFile& get_file,
                                                      const prover::Job& job) const;
  // Returns the witnesses of the usable references, or fails if there is none.
  // REQUIRES: the task has references.
  base::Result<std::vector<prover::circom::Witness>> calculate_references(
      const prover::systems::LoadedKey& key, const CacheTask& task, const prover::Job& job) const;

  const Options options_;
};

}  // namespace zkp::cluster::proofs
