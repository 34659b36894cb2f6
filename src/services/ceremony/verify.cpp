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

using Contributions = std::vector<const Contribution*>;

// Returns the contributions that the receipts claim as their own.
Contributions check_receipts(const Record& record, const Evidence& evidence, Report& report) {
  Contributions own;
  for (const auto& [name, receipt] : evidence.receipts) {
    const Comparison comparison = compare(receipt, record);
    for (const Fault& fault : comparison.faults) report.error(fault.kind, {name, {}}, fault.text);
    if (!comparison.faults.empty()) continue;
    const auto& found = comparison.found;
    if (!receipt.is_record) own.insert(own.end(), found.begin(), found.end());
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
  return own;
}

// Returns whether the user has brought the key that this contribution was made from.
bool has_input_of(const Contribution& own, const Record& record, const Evidence& evidence) {
  const auto& turns = hosting_of(record.beginning()).value()->turns(Phase::key);
  const Circuit& circuit = record.circuits()[record.find_circuit(own.circuit).value()];
  return std::ranges::any_of(evidence.keys, [&](const prover::tools::audit::File& key) {
    const auto start = turns.start_of(key.bytes);
    const auto layout = turns.layout_of(key.bytes);
    return start.ok() && start->hash == circuit.start.hash && layout.ok() &&
           layout->contribution_count + 1 == own.position;
  });
}

// Warns about each key that the user's own contributions do not protect.
// REQUIRES: the files have passed.
void check_protection(const Contributions& own, const Record& record, const Evidence& evidence,
                      Report& report) {
  if (own.empty() || record.beginning().phase == Phase::powers) return;
  for (const Circuit& circuit : record.circuits()) {
    if (std::ranges::count(own, circuit.name, &Contribution::circuit) > 0) continue;
    report.warning("not_contributed", {circuit.name, {}},
                   "your receipts have no contribution to it, so it depends on the others");
  }
  for (const Contribution* one : own) {
    if (!one->delta_g2.empty() || has_input_of(*one, record, evidence)) continue;
    report.warning("no_input_proof", {one->circuit, {}},
                   describe(*one) +
                       " does not show which points it was given. Give --zkey with the key that "
                       "was downloaded for it. If it was made by the page or by `zkp ceremony`, "
                       "do not trust this ceremony");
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

// Says what the contributions vouch for, once the files have passed.
void describe_contributions(const Record& record, const Evidence& evidence, Report& report) {
  std::size_t without_proof = 0;
  for (std::size_t i = 0; i < record.circuits().size() && record.beginning().phase == Phase::key;
       ++i) {
    const Record::Entries entries = record.contributions_to(i);
    const auto count = static_cast<std::size_t>(std::ranges::count_if(
        entries, [](const Entry* entry) { return entry->as<Contribution>()->delta_g2.empty(); }));
    for (const Entry* entry : entries) {
      const Contribution& one = *entry->as<Contribution>();
      without_proof += one.delta_g2.empty() && !has_input_of(one, record, evidence) ? 1 : 0;
    }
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
    const std::string stem = std::filesystem::path(file.name).stem().string();
    const bool names_another = std::ranges::count(beginning.circuits, stem, &Circuit::name) > 0 &&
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
  const Contributions own = check_receipts(record, evidence, report);
  ZKP_TRY(const auto known, find_circuits(record.beginning(), evidence.circuits, job, report));
  ZKP_CHECK(verify_files(record, open, evidence, job, report));
  if (record.ending() != nullptr) {
    check_beacon(record, {evidence.beacon, has_contributed_after_announcement(record, evidence)},
                 report);
  } else {
    report.warning("unfinished", {kRecordFile, {}},
                   "the ceremony is not finished. Do not use its files yet");
  }
  if (report.count(Severity::error) == 0) {
    check_protection(own, record, evidence, report);
    describe_contributions(record, evidence, report);
  }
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
