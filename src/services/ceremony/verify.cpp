#include "services/ceremony/verify.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "prover/circom/formats/generic/r1cs_header.h"
#include "services/ceremony/beacon.h"
#include "services/ceremony/verify_files.h"

namespace zkp::services::ceremony {
namespace {

using prover::tools::audit::Report;
using prover::tools::audit::Severity;

void check_receipts(const Record& record, const Evidence& evidence, Report& report) {
  for (const auto& [name, receipt] : evidence.receipts) {
    const Comparison comparison = compare(receipt, record);
    for (const Fault& fault : comparison.faults) report.error(fault.kind, {name, {}}, fault.text);
    if (!comparison.faults.empty()) continue;
    const auto& found = comparison.found;
    if (found.empty()) {
      report.not_checked.push_back(
          fmt::format("Any contribution of {}, because it has none that was accepted.", name));
      continue;
    }
    report.checked.push_back(fmt::format("The record agrees with {}, and has {}.", name,
                                         found.size() == 1
                                             ? describe(*found[0])
                                             : fmt::format("its {} contributions", found.size())));
  }
  if (evidence.receipts.empty()) {
    report.not_checked.emplace_back(
        "Whether a contribution was dropped, or others were shown another history: give "
        "--receipt.");
  }
}

// Says what the contributions vouch for, once the files have passed.
void describe_contributions(const Record& record, Report& report) {
  std::size_t without_proof = 0;
  for (std::size_t i = 0; i < record.circuits().size() && record.beginning().phase == Phase::key;
       ++i) {
    const Record::Entries entries = record.contributions_to(i);
    const auto count = static_cast<std::size_t>(std::ranges::count_if(
        entries, [](const Entry* entry) { return entry->as<Contribution>()->delta_g2.empty(); }));
    without_proof += count;
    if (count == 0 || count < entries.size()) continue;
    report.warning("no_input_proof", {record.circuits()[i].name, {}},
                   "no contribution shows which points it was given. The key is only safe from the "
                   "coordinator if an honest contributor checks the downloaded key with --zkey");
  }
  if (without_proof > 0) {
    report.not_checked.push_back(
        fmt::format("Whether the right key was given to the makers of contributions without an "
                    "input proof ({}). "
                    "Each can check that with --zkey.",
                    without_proof));
  }
  report.not_checked.emplace_back(
      "Who the contributors are, and whether one of them has destroyed their secret.");
}

}  // namespace

base::Result<std::set<std::size_t>> find_circuits(const Beginning& beginning,
                                                  std::span<const prover::tools::audit::File> own,
                                                  const prover::Job& job, Report& report) {
  std::set<std::size_t> found;
  for (const prover::tools::audit::File& file : own) {
    ZKP_TRY(const FileDigest digest, digest_of(file.bytes, job));
    std::vector<std::string_view> names;
    for (std::size_t i = 0; i < beginning.circuits.size(); ++i) {
      if (beginning.circuits[i].r1cs != digest) continue;
      found.insert(i);
      names.push_back(beginning.circuits[i].name);
    }
    if (names.empty()) {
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

base::Result<Report> verify(const OpenPublicFile& open, const Evidence& evidence,
                            const prover::Job& job) {
  ZKP_TRY(std::vector<Entry> entries, read_entries(open));
  Record record;
  const std::optional<Fault> fault = record.extend(std::move(entries));
  if (!fault) return verify(record, open, evidence, job);
  Report report;
  report.error(fault->kind, {kRecordFile, {}}, fault->text);
  report.not_checked.emplace_back("Anything else, because the record is broken.");
  return report;
}

base::Result<Report> verify(const Record& record, const OpenPublicFile& open,
                            const Evidence& evidence, const prover::Job& job) {
  Report report;
  report.checked.push_back(
      fmt::format("The {} entries of the record form one signed chain, which ends with {}.",
                  record.entries().size(), record.entries().back().hash));
  check_receipts(record, evidence, report);
  ZKP_TRY(const auto known, find_circuits(record.beginning(), evidence.circuits, job, report));
  ZKP_CHECK(verify_files(record, open, evidence, job, report));
  if (record.ending() != nullptr) {
    check_beacon(record, evidence.beacon, report);
  } else {
    report.warning("unfinished", {kRecordFile, {}},
                   "the ceremony is not finished. Do not use its files yet");
  }
  if (report.count(Severity::error) == 0) describe_contributions(record, report);
  if (record.beginning().phase == Phase::powers) return report;
  if (known.size() < record.circuits().size()) {
    report.not_checked.push_back(fmt::format(
        "Whether {} circuits are the ones that you mean: compile them yourself, and give --r1cs.",
        known.empty() ? "the" : "the other"));
  }
  report.not_checked.emplace_back(
      "Whether the constraints say what you mean. That needs a review of the circuits.");
  return report;
}

}  // namespace zkp::services::ceremony
