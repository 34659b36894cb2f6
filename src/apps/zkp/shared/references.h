#pragma once

#include <memory>
#include <string>

#include "apps/zkp/shared/files.h"
#include "prover/tools/witness_tools.h"

namespace zkp::apps {

// Turns the files that `--reference` names into witnesses, and checks them. Errors name the files.
class ReferenceReader {
 public:
  // `program` may be null, and must outlive this object, like `environment`.
  ReferenceReader(const prover::engine::Curve& curve, const prover::engine::WitnessProgram* program,
                  const cli::Environment& environment, bool reduce_inputs = false)
      : curve_(curve),
        program_(program),
        environment_(environment),
        reduce_inputs_(reduce_inputs) {}

  // Makes the reader also check all later references with this constraint system, unless that
  // would take more than half of this memory.
  base::Status check_with(base::ByteView r1cs, const std::string& path, std::uint64_t memory_bytes);

  // Calculates the witness of a file of inputs. If the program accepts them and the constraints do
  // not, the two are of different circuits, which is an error.
  base::Result<prover::circom::Witness> calculate(const UserFile& inputs,
                                                  const std::string& path) const;

  // Reads a file of inputs or a witness. A witness that breaks a constraint only gets a warning,
  // because any values can be a reference.
  base::Result<prover::circom::Witness> read(const std::string& path,
                                             const prover::systems::LoadedKey& key) const;

 private:
  // Returns the error for the first constraint that the witness breaks, if there is one.
  [[nodiscard]] std::optional<base::Error> find_fault(const prover::circom::Witness& witness) const;

  const prover::engine::Curve& curve_;
  const prover::engine::WitnessProgram* const program_;
  const cli::Environment& environment_;
  const bool reduce_inputs_;
  std::unique_ptr<const prover::tools::Constraints> constraints_;
  std::string r1cs_path_;
};

// Adds advice to the error if its cause is a file of the wrong kind.
base::Result<UserFile> advise_on_wrong_kind(base::Result<UserFile> file, std::string_view advice);

}  // namespace zkp::apps
