#include "prover/tools/audit/audit.h"

#include <fmt/format.h>

#include "prover/circom/formats/ptau_layout.h"
#include "prover/circom/formats/r1cs_layout.h"
#include "prover/engine/systems.h"
#include "prover/systems/groth16/formats/compact_key.h"
#include "prover/systems/groth16/formats/zkey_layout.h"
#include "prover/tools/audit/checks.h"
#include "prover/tools/audit/public_powers.h"
#include "prover/tools/evidence.h"
#include "prover/tools/trusted_setup/verify_powers.h"

namespace zkp::prover::tools::audit::inline ZKP_CURVE {
namespace {

using systems::Flaw;

// Without this check, a damaged circuit would look like the circuit of another key.
base::Status check_readable(const AuditedFile& r1cs) {
  const auto layout = circom::R1csLayout::parse(r1cs.bytes);
  const auto rows = layout.ok() ? circom::check_rows(*layout) : layout.error();
  return rows.ok() ? base::Status() : r1cs.add_name(rows.error());
}

// A missing record is no flaw here, because the user can give the .zkey that has it.
base::Result<systems::Flaws> audit_flaws(const AuditedFile& file, systems::KeyEvidence evidence,
                                         Report& report) {
  evidence.is_thorough = true;
  auto flaws = engine::find_flaws(with_beacons(evidence));
  if (!flaws.ok()) return file.add_name(std::move(flaws).error());
  std::erase_if(*flaws, [](const Flaw& flaw) { return flaw.kind == Flaw::Kind::unrecorded; });
  for (const Flaw& flaw : *flaws) report.error(name_of(flaw.kind), file, flaw.text);
  if (flaws->empty()) {
    report.checked.push_back(
        fmt::format("{} shows none of the flaws that zkp looks for.", file.name));
  }
  return flaws;
}

base::Status audit_powers(const AuditedFile& ptau, bool has_alpha_and_beta, AuditOptions options,
                          const Job& job, Report& report) {
  const auto layout = circom::PtauLayout::parse_powers(ptau.bytes);
  if (!layout.ok()) return ptau.add_name(layout.error());
  const auto record = systems::read_phase_1_record(layout->contributions);
  if (!record.ok()) return ptau.add_name(record.error());
  ZKP_CHECK(audit_public_origin(ptau, {layout->power, layout->ceremony_power}, job, report));
  audit_contributions(ptau, *record,
                      {has_alpha_and_beta, options.is_strict && report.public_powers.empty()},
                      report);
  // A public file is known by its hash. Its last beacon alone would take minutes to compute again.
  if (!report.public_powers.empty()) return {};
  if (options.trusts_powers || record->secret_count == 0) {  // The report has that flaw already.
    report.not_checked.push_back(
        fmt::format("Whether {} is the result of its contributions, in any section.", ptau.name));
    return {};
  }
  const auto verified = trusted_setup::verify_powers(ptau.bytes, job);
  if (verified.ok()) {
    report.checked.push_back(fmt::format("{} is the result of its contributions.", ptau.name));
  } else if (verified.error().code == base::ErrorCode::cancelled) {
    return verified.error();
  } else {
    report.error("invalid_ceremony", ptau, verified.error().message);
  }
  return {};
}

// Returns the .ptau if the key was made from it, and null otherwise.
base::Result<const AuditedFile*> powers_of(const AuditedKey& key, const AuditedFiles& files,
                                           Report& report) {
  if (!files.ptau) return nullptr;
  const auto fits = key.setup.is_derived_from(key.json, files.ptau->bytes);
  if (!fits.ok()) return files.ptau->add_name(fits.error());
  if (!*fits) {
    report.error("mismatch", key.file,
                 "it was made from other powers of tau than " + files.ptau->name);
    return nullptr;
  }
  report.checked.push_back(
      fmt::format("{} fits the powers of tau of {}.", key.file.name, files.ptau->name));
  return &*files.ptau;
}

// Returns whether the key is an intact .zkey.
base::Result<bool> audit_key(const AuditedKey& key, const AuditedFiles& files, AuditOptions options,
                             const Job& job, Report& report) {
  const bool is_zkey = key.form == AuditedKey::Form::zkey, is_groth16 = key.is_groth16();
  ZKP_TRY(const AuditedFile* ptau, powers_of(key, files, report));
  ZKP_TRY(const systems::Flaws flaws,
          audit_flaws(key.file,
                      {.zkey = is_zkey ? key.file.bytes : base::ByteView(),
                       .verification_key_json = key.json,
                       .ptau = ptau != nullptr ? ptau->bytes : base::ByteView()},
                      report));
  if (key.is_from_arkworks) {
    report.needs_file(
        fmt::format("Whether {} had a ceremony, which a key of arkworks does not record. Without "
                    "one, its maker can forge proofs. If it was made from a .zkey, give that too.",
                    key.file.name));
  } else if (key.is_compact) {
    report.needs_file(fmt::format(
        "Whether {} is the result of a ceremony: give the .zkey that it was exported from.",
        key.file.name));
  } else if (is_groth16 && is_zkey) {
    const auto layout = systems::groth16::ZkeyLayout::parse(key.file.bytes).value();
    audit_contributions(key.file, systems::read_phase_2_record(layout.contributions).value(),
                        {.is_strict = options.is_strict}, report);
    report.not_checked.push_back(
        fmt::format("Whether the contributors to {} were given the right keys. Each must have "
                    "verified the key before contributing, or the hosted ceremony afterwards.",
                    key.file.name));
  } else if (is_groth16) {
    report.needs_file(fmt::format(
        "Whether {} has a contribution with a secret, and not only a beacon: give the .zkey.",
        key.file.name));
  }
  // Skip the other checks if the key leaks private values, because the provers refuse to read it.
  if (std::ranges::count(flaws, Flaw::Kind::leak, &Flaw::kind) > 0) {
    report.not_checked.push_back(
        fmt::format("Anything else about {}, because it leaks.", key.file.name));
    return false;
  }
  if (is_zkey) {
    ZKP_TRY(const bool is_intact, audit_zkey(key, files, job, report));
    if (!is_intact) {
      report.not_checked.push_back(
          fmt::format("Anything in {} beyond its first error.", key.file.name));
      return false;
    }
  }
  ZKP_CHECK(audit_origin(key, files, ptau, job, report));
  return is_zkey;
}

void audit_compact_key(const AuditedFile& compact, const AuditedFile& zkey, Report& report) {
  const auto wanted = systems::groth16::write_compact_key(zkey.bytes);
  if (wanted.ok() && std::ranges::equal(*wanted, compact.bytes)) {
    report.checked.push_back(fmt::format("{} is the compact key of {}.", compact.name, zkey.name));
  } else {
    report.error("mismatch", compact, "it is not the compact key of " + zkey.name);
  }
}

// Returns the first intact .zkey, or null.
base::Result<const AuditedKey*> audit_keys(const std::vector<AuditedKey>& keys,
                                           const AuditedFiles& files, AuditOptions options,
                                           const Job& job, Report& report) {
  const AuditedKey* intact = nullptr;
  for (const AuditedKey& key : keys) {
    const AuditedKey& first = keys.front();
    const std::string members = differences(first.json, key.json);
    if (!members.empty()) {
      report.error(
          "mismatch", key.file,
          fmt::format("it has another key than {}: they differ in {}", first.file.name, members));
    } else if (&key != &first) {
      report.checked.push_back(
          fmt::format("{} has the verification key of {}.", key.file.name, first.file.name));
    }
    if (key.form == AuditedKey::Form::contract)
      audit_contract_code(key, files, options.is_strict, report);
    if (key.form == AuditedKey::Form::json) audit_spare_members(key, report);
    if (key.is_compact && !first.is_compact && first.form == AuditedKey::Form::zkey) {
      audit_compact_key(key.file, first.file, report);
      continue;
    }
    if (&key != &first && members.empty() && key.form != AuditedKey::Form::zkey) continue;
    ZKP_TRY(const bool is_intact, audit_key(key, files, options, job, report));
    if (is_intact && intact == nullptr) intact = &key;
  }
  return intact;
}

}  // namespace

base::Result<Report> audit(const AuditedFiles& files, AuditOptions options, const Job& job) {
  ZKP_TRY(const std::vector<AuditedKey> keys, read_keys(files));
  if (keys.empty() && !files.ptau && !files.r1cs) {
    return base::Error{base::ErrorCode::invalid_argument,
                       "want a .zkey, a verification key or a Solidity verifier"};
  }
  if (files.r1cs) ZKP_CHECK(check_readable(*files.r1cs));
  Report report;
  ZKP_TRY(const AuditedKey* zkey, audit_keys(keys, files, options, job, report));
  for (const AuditedFile& code : files.bytecodes)
    audit_deployed_code(code, keys.empty() ? nullptr : &keys.front(), report);
  if (keys.empty()) {
    if (files.ptau) ZKP_CHECK(audit_flaws(*files.ptau, {.ptau = files.ptau->bytes}, report));
    report.needs_file("Any key: give the .zkey, the verification key or the contract.");
  }
  if (!files.ptau) {
    report.needs_file("Whether the powers of tau come from a ceremony: give the .ptau.");
  } else if (!options.has_audited_powers) {
    const bool has_alpha_and_beta = keys.empty() || keys.front().is_groth16();
    ZKP_CHECK(audit_powers(*files.ptau, has_alpha_and_beta, options, job, report));
  }
  if (files.wasm) {
    report.not_checked.push_back(fmt::format(
        "Whether {} calculates this circuit. A proof with `fullprove` shows that for its inputs.",
        files.wasm->name));
  }
  if (files.sym) {
    report.not_checked.push_back(
        fmt::format("Whether {} has the names of this circuit.", files.sym->name));
  }
  ZKP_CHECK(audit_public_signals(files, zkey, report));
  list_unread_parts(files, keys, report);
  report.not_checked.emplace_back(
      "Whether the constraints say what you mean. That needs a review of the circuit.");
  if (options.is_strict && report.lacks_a_file) {
    const AuditedFile& first = !keys.empty() ? keys.front().file
                               : files.r1cs  ? *files.r1cs
                                             : *files.ptau;
    report.warning("incomplete", first,
                   "some checks need more files. The list of what was not checked names them");
  }
  return report;
}

}  // namespace zkp::prover::tools::audit::inline ZKP_CURVE
