#pragma once

#include <filesystem>

#include "base/os/background_thread.h"
#include "base/random.h"
#include "prover/backend/kernels.h"
#include "prover/prover.h"
#include "prover/witness/program.h"

namespace zkp::prover {

// Groth16 proofs of circom circuits and of those in prover/circuit.
class CircomProver final : public Prover {
 public:
  struct Options {
    const backend::Kernels& kernels;
    base::Random& random;
    witness::Limits witness_limits = {};  // of the circuits' own programs
    // Where unrolled programs are kept for the next start. The folder belongs to this process: whoever
    // can write to it decides about witnesses. Empty: they are not kept.
    std::filesystem::path programs_folder = {};
  };
  // REQUIRES: what the options refer to outlives the prover.
  explicit CircomProver(const Options& options);

  [[nodiscard]] std::string_view kernels() const override { return options_.kernels.name; }
  base::Result<LoadedFileRef> load(FileKind kind, base::MappedFile file) const override;
  base::Result<statement::Proof> prove(const ProofTask& task, const GetFile& get_file,
                                       const ProveOptions& options) const override;
  base::Result<base::SecretBytes> prove_share(
      const std::function<base::Result<base::SecretBytes>()>& open_share, const GetFile& get_file,
      const ProveOptions& options) const override;
  base::Result<NewKey> make_key(const statement::Shape& circuit,
                                const ProveOptions& options) const override;

 private:
  struct Key;
  struct Program;

  // Lets the background thread unroll a program after its first use, and save it after its second.
  void improve(const std::shared_ptr<const Program>& program, const witness::Inputs& inputs) const;

  const Options options_;
  mutable base::BackgroundThread background_;
};

}  // namespace zkp::prover
