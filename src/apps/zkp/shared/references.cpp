#include "apps/zkp/shared/references.h"

#include <fmt/format.h>

#include "apps/zkp/shared/curve_tools.h"
#include "apps/zkp/shared/witness_files.h"
#include "prover/engine/prepared.h"

namespace zkp::apps {

using prover::circom::Witness;

base::Status ReferenceReader::check_with(base::ByteView r1cs, const std::string& path,
                                         std::uint64_t memory_bytes) {
  if (r1cs.size() > memory_bytes / 2) return {};  // It takes about as much memory as its file.
  ZKP_TRY_FILE(constraints_, path, tools_of(curve_).witnesses().read_constraints(r1cs));
  r1cs_path_ = path;
  return {};
}

// A constraint system of another size is left to the preparation, which compares it with the key.
std::optional<base::Error> ReferenceReader::find_fault(const Witness& witness) const {
  if (!constraints_) return std::nullopt;
  const auto broken = constraints_->find_unsatisfied(witness);
  if (!broken.ok() || !*broken) return std::nullopt;
  return constraints_->unsatisfied(**broken);
}

base::Result<Witness> ReferenceReader::calculate(const UserFile& inputs,
                                                 const std::string& path) const {
  std::vector<base::ErrorDetail> warnings;
  ZKP_TRY_FILE(
      const auto values, path,
      curve_.read_inputs(inputs.text(), {.reduce = reduce_inputs_, .warnings = &warnings}));
  for (const auto& [pointer, detail] : warnings) cli::warn({path + ": " + pointer, detail});
  if (program_ == nullptr) {
    return base::Error{
        base::ErrorCode::invalid_argument,
        fmt::format("{}: add --wasm, which calculates the witness of these inputs", path)}
        .with(base::Reason::wrong_arguments, base::Subject::wasm);
  }
  prover::Job job = logging_job(environment_);
  job.timing = prover::Timing::fastest;  // References are public.
  ZKP_TRY_FILE(Witness witness, path, prover::engine::calculate_witness(*program_, values, job));
  const auto fault = find_fault(witness);
  if (!fault) return witness;
  return base::Error{base::ErrorCode::conflict,
                     fmt::format("{}: {}. The witness program has accepted the inputs, so it and "
                                 "{} may be of different circuits",
                                 path, fault->message, r1cs_path_)}
      .with(base::Reason::mismatch, base::Subject::wasm);
}

base::Result<Witness> ReferenceReader::read(const std::string& path,
                                            const prover::systems::LoadedKey& key) const {
  std::error_code unknown;
  const bool is_pipe = path == "-" || std::filesystem::is_other(path, unknown);
  // A pipe can be read only once, so its kind must be decided before it is read.
  bool is_witness = program_ == nullptr;
  if (!is_pipe) {
    const auto kind = files::kind_of_file(path);
    is_witness = kind.ok() && *kind == Kind::wtns;
  }
  auto opened = is_witness ? UserFile::open(path, Kind::wtns)
                           : UserFile::open_json(path, base::Subject::inputs);
  ZKP_TRY(UserFile file,
          advise_on_wrong_kind(
              std::move(opened),
              is_pipe ? "With --wasm, a pipe must contain inputs, and without it a witness"
                      : "A reference is a file of inputs or a witness"));
  if (!is_witness) return calculate(file, path);

  ZKP_TRY(Witness witness, read_witness_file(curve_, file, path, key.public_count()));
  ZKP_CHECK(about_file(path, prover::engine::check_reference(key, witness)));
  if (const auto fault = find_fault(witness)) {
    cli::warn({path, fault->message + ". Proofs stay right, but may gain less than predicted"});
  }
  return witness;
}

base::Result<UserFile> advise_on_wrong_kind(base::Result<UserFile> file, std::string_view advice) {
  if (file.ok() || file.error().reason != base::Reason::wrong_file) return file;
  base::Error error = std::move(file).error();
  error.message += fmt::format(". {}", advice);
  return error;
}

}  // namespace zkp::apps
