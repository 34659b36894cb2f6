#include "ceremony/verify.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "ceremony/beacon.h"
#include "ceremony/record/verdict.h"
#include "ceremony/safety.h"
#include "ceremony/verify_files.h"
#include "prover/circom/formats/generic/r1cs_header.h"

namespace zkp::ceremony {
namespace {

using prover::tools::audit::Report;

void check_receipts(const Record& record, const Evidence& evidence, Report& report) {
  for (const auto& [name, receipt] : evidence.receipts) {
    const auto [faults, found, not_checked] = judge(receipt, record);
    for (const std::string& part : not_checked)
      report.not_checked.push_back(fmt::format("In {}, {}.", name, part));
    for (const Fault& fault : faults) report.error(fault.kind, {name, {}}, fault.text);
    if (!faults.empty() || found.empty()) continue;
    report.checked.push_back(fmt::format("The record agrees with {}, and has {}.", name,
                                         found.size() == 1
                                             ? describe(*found[0])
                                             : fmt::format("its {} contributions", found.size())));
  }
}

// Only a signed entry shows what came before a contribution. A mere hash does not.
bool has_contributed_after_announcement(const Record& record, const Evidence& evidence) {
  const auto is_later = [&](const Entry& entry) {
    return entry.as<Contribution>() != nullptr && entry.number > record.announcement()->number;
  };
  return record.announcement() != nullptr &&
         std::ranges::any_of(evidence.receipts, [&](const auto& named) {
           const auto& [name, receipt] = named;
           return !receipt.is_record && std::ranges::any_of(receipt.entries, is_later);
         });
}

// REQUIRES: The files have been found to be those of the record.
void list_hashes(const Record& record, Report& report) {
  if (record.ending() != nullptr) {
    for (const auto& [name, digest] : record.ending()->as<Ending>()->files)
      report.hashes[name] = digest.sha256;
  }
  if (record.beginning().phase == Phase::powers) return;
  report.hashes[kPowersFile] = record.beginning().powers.sha256;
  for (std::size_t i = 0; i < record.circuits().size(); ++i) {
    const FileNames names(record.beginning(), i);
    report.hashes[names.r1cs()] = record.circuits()[i].r1cs.sha256;
    if (const auto& wasm = record.circuits()[i].wasm) report.hashes[names.wasm()] = wasm->sha256;
  }
}

}  // namespace

base::Result<std::set<std::size_t>> find_circuits(
    const Beginning& beginning, std::span<const prover::tools::audit::AuditedFile> own,
    const prover::Job& job, Report& report) {
  std::set<std::size_t> found;
  for (const prover::tools::audit::AuditedFile& file : own) {
    ZKP_TRY(const FileDigest digest, digest_of(file.bytes, job));
    std::vector<std::string_view> names;
    for (std::size_t i = 0; i < beginning.circuits.size(); ++i) {
      if (beginning.circuits[i].r1cs != digest) continue;
      found.insert(i);
      names.push_back(beginning.circuits[i].name);
    }
    const std::string stem = std::filesystem::path(file.name).stem().string();
    const bool names_another = std::ranges::count(beginning.circuits, stem, &Track::name) > 0 &&
                               std::ranges::count(names, stem) == 0;
    if (!names.empty() && names_another) {
      report.error("wrong_circuit", file,
                   fmt::format("the ceremony calls it {}, and has another {}", names[0], stem));
    } else if (names.empty()) {
      report.error(
          "wrong_circuit", file,
          fmt::format("the ceremony is for other circuits. {}", prover::circom::kOtherCompilation));
    } else {
      report.checked.push_back(
          fmt::format("{} is the circuit {}.", file.name, fmt::join(names, " and ")));
    }
  }
  return found;
}

base::Result<Report> verify(Question question, const OpenPublicFile& open, const Evidence& evidence,
                            const prover::Job& job) {
  ZKP_TRY(std::vector<Entry> entries, read_entries(open));
  Record record;
  const std::optional<Fault> fault = record.extend(std::move(entries));
  if (!fault) return verify(question, record, open, evidence, job);
  Report report;
  report.error(fault->kind, {kRecordFile, {}}, fault->text);
  report.not_checked.emplace_back("Anything else, because the record is broken.");
  return report;
}

base::Result<Report> verify(Question question, const Record& record, const OpenPublicFile& open,
                            const Evidence& evidence, const prover::Job& job) {
  Report report;
  report.checked.push_back(
      fmt::format("The {} entries of the record form one signed chain, which ends with {}.",
                  record.entries().size(), record.entries().back().hash));
  check_receipts(record, evidence, report);
  ZKP_TRY(const auto own_circuits,
          find_circuits(record.beginning(), evidence.circuits, job, report));
  ZKP_CHECK(verify_files(record, open, evidence, job, report));
  if (record.ending() != nullptr) {
    check_beacon(record, {evidence.beacon, has_contributed_after_announcement(record, evidence)},
                 report);
  }
  if (question == Question::is_safe && report.count(prover::tools::audit::Severity::error) == 0) {
    list_hashes(record, report);
    check_safety(record, evidence, own_circuits, report);
  }
  report.not_checked.emplace_back(
      "Who the contributors are, and whether one of them has destroyed their secret.");
  if (record.beginning().phase == Phase::key) {
    report.not_checked.emplace_back(
        "Whether the constraints say what you mean. That needs a review of the circuits.");
  }
  return report;
}

}  // namespace zkp::ceremony
