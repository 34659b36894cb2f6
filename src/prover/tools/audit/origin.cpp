// Checks whether a key was made from the circuit and the powers of tau that it comes with.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "prover/circom/formats/ptau_layout.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/circom/formats/r1cs_layout.h"
#include "prover/engine/this_curve.h"
#include "prover/systems/groth16/formats/circuit_files.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/tools/audit/checks.h"
#include "prover/tools/trusted_setup/groth16/verify_key.h"

namespace zkp::prover::tools::audit::inline ZKP_CURVE {
namespace {

// Turns the result of a check into a line of the report. Returns whether it has passed.
template <class T>
base::Result<bool> record(const base::Result<T>& check, const char* kind, const AuditedFile& file,
                          std::string passed, Report& report) {
  if (check.ok()) {
    report.checked.push_back(std::move(passed));
    return true;
  }
  if (check.error().code == base::ErrorCode::cancelled) return check.error();
  report.error(kind, file, check.error().message);
  return false;
}

// Checks a .zkey, and returns its number of wires. For Groth16, points at infinity are left to
// engine::find_flaws().
base::Result<std::uint64_t> check_all_sections(const AuditedKey& key,
                                               std::optional<base::ByteView> r1cs, const Job& job) {
  if (!key.is_groth16()) {
    ZKP_TRY(const systems::KeyFacts facts,
            key.setup.proof_system().check_key({r1cs, key.file.bytes}, job));
    ZKP_CHECK(key.setup.check_spare_sections(key.file.bytes, job));
    return facts.wire_count;
  }
  ZKP_TRY(const auto facts, systems::groth16::check_circuit_files(
                                r1cs, key.file.bytes, {job.kernels, job.random, job.stop}));
  return facts.sizes.wire_count;
}

base::Status audit_program(const AuditedFile& wasm, std::uint64_t wire_count,
                           const AuditedFile& other, Report& report) {
  const auto program = engine::this_curve().read_program(wasm.bytes, {});
  if (!program.ok()) return wasm.add_name(program.error());
  const std::uint64_t size = (*program)->wire_count();
  if (size == wire_count) {
    report.checked.push_back(fmt::format("{} has as many wires as {}.", wasm.name, other.name));
  } else {
    report.error("mismatch", wasm,
                 fmt::format("it has {} wires, but {} has {}. {}", size, other.name, wire_count,
                             circom::kOtherCompilation));
  }
  return {};
}

// Returns the verification key that a setup makes. For Groth16, it gets the delta of `key`.
base::Result<std::string> key_made_again(const AuditedKey& key, const SetupFiles& files,
                                         const Job& job) {
  if (!key.is_groth16()) {
    const base::Append discard = [](base::ByteView) { return base::Status(); };
    ZKP_TRY(SetupResult result, key.setup.write_key(files, kUsualSetupMemoryBytes, discard, job));
    return std::move(result.verification_key_json);
  }
  ZKP_TRY(const auto system, circom::read_r1cs(files.r1cs));
  ZKP_TRY(const base::Bytes first, trusted_setup::initial_key(system, files.ptau, job));
  ZKP_TRY(systems::groth16::VerifyingKey expected,
          systems::groth16::read_zkey_verifying_key(first));
  expected.delta2 = systems::groth16::read_verification_key_json(key.json).value().delta2;
  return write_verification_key_json(expected);
}

base::Status check_made_from(const AuditedKey& key, const SetupFiles& files, const Job& job,
                             bool has_chain) {
  if (has_chain) {
    ZKP_CHECK(key.setup.verify_origin(files.r1cs, files.ptau, key.file.bytes, job));
    return {};
  }
  ZKP_TRY(const std::string expected, key_made_again(key, files, job));
  const std::string members = differences(key.json, expected);
  if (members.empty()) return {};
  return base::Error{base::ErrorCode::failed_precondition,
                     "it was not made from this circuit: a setup gives other values of " + members +
                         ". " + circom::kOtherCompilation};
}

// Makes the checks that need no setup. `has_chain` says that the key is a .zkey with contributions.
base::Status audit_without_setup(const AuditedKey& key, const AuditedFiles& files, bool has_chain,
                                 const Job& job, Report& report) {
  if (has_chain) {
    const auto chain = trusted_setup::verify_contributions(key.file.bytes, job.stop, job.progress);
    ZKP_CHECK(record(chain, "invalid_ceremony", key.file,
                     fmt::format("The contributions to {} lead to its delta.", key.file.name),
                     report));
  }
  if (!files.r1cs || key.form == AuditedKey::Form::zkey) return {};
  const auto layout = circom::R1csLayout::parse(files.r1cs->bytes);
  if (!layout.ok()) return files.r1cs->add_name(layout.error());
  if (layout->public_count() != key.public_count()) {
    report.error("mismatch", key.file,
                 fmt::format("it has {} public signals, but {} has {}", key.public_count(),
                             files.r1cs->name, layout->public_count()));
  }
  return {};
}

}  // namespace

base::Result<bool> audit_zkey(const AuditedKey& key, const AuditedFiles& files, const Job& job,
                              Report& report) {
  const auto with_circuit =
      files.r1cs ? std::optional(check_all_sections(key, files.r1cs->bytes, job)) : std::nullopt;
  const auto wires =
      with_circuit && with_circuit->ok() ? *with_circuit : check_all_sections(key, {}, job);
  ZKP_TRY(const bool is_intact,
          record(wires, "damaged", key.file,
                 fmt::format("Each number and point that provers read from {} is well-formed.",
                             key.file.name),
                 report));
  if (!is_intact) return false;
  if (with_circuit) {
    ZKP_CHECK(record(*with_circuit, "mismatch", key.file,
                     fmt::format("{} has the {} of {}.", key.file.name,
                                 key.is_groth16() ? "matrices A and B" : "gates", files.r1cs->name),
                     report));
  }
  if (files.wasm) ZKP_CHECK(audit_program(*files.wasm, *wires, key.file, report));
  return true;
}

base::Status audit_origin(const AuditedKey& key, const AuditedFiles& files, const AuditedFile* ptau,
                          const Job& job, Report& report) {
  const bool is_groth16 = key.is_groth16(), is_zkey = key.form == AuditedKey::Form::zkey;
  const bool has_chain =
      is_groth16 && is_zkey && !key.is_from_arkworks && !key.is_compact &&
      systems::groth16::ZkeyLayout::parse(key.file.bytes).value().contribution_count() > 0;
  if (!is_groth16 && is_zkey && files.r1cs) return {};  // audit_zkey() has compared the whole key.
  const bool has_powers =
      ptau != nullptr && (!is_groth16 || circom::PtauLayout::parse_with_bases(ptau->bytes).ok());
  if (!files.r1cs || !has_powers) {
    std::vector<const char*> missing;
    if (!files.r1cs) missing.push_back("the .r1cs");
    if (is_groth16 && !has_powers)
      missing.push_back(files.ptau ? "the prepared .ptau that it was made from"
                                   : "the prepared .ptau");
    if (!is_groth16 && !is_zkey && !has_powers) missing.push_back("the .ptau or the .zkey");
    report.needs_file(fmt::format("Whether {} proves your circuit and nothing weaker: give {}.",
                                  key.file.name, fmt::join(missing, ", and ")));
    if (is_groth16 && is_zkey) {
      report.not_checked.push_back(fmt::format(
          "Whether {} of {} have the right points and coefficients.",
          key.is_from_arkworks || key.is_compact ? "the lists" : "sections 2 to 9", key.file.name));
    }
    return audit_without_setup(key, files, has_chain, job, report);
  }
  std::string passed =
      fmt::format("{} was made from {} and {}{}.", key.file.name, files.r1cs->name, ptau->name,
                  has_chain ? ", and each contribution to it is valid" : "");
  // The constraints on private wires are only in the points of a .zkey.
  if (is_groth16 && !has_chain) {
    passed = fmt::format("The public signals of {} fit {} and {}.", key.file.name, files.r1cs->name,
                         ptau->name);
    report.needs_file(fmt::format(
        "Whether {} proves your circuit and nothing weaker: give the .zkey of the ceremony.",
        key.file.name));
  }
  ZKP_CHECK(record(check_made_from(key, {files.r1cs->bytes, ptau->bytes}, job, has_chain),
                   "mismatch", key.file, std::move(passed), report));
  return {};
}

}  // namespace zkp::prover::tools::audit::inline ZKP_CURVE
