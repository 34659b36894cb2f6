#include "ceremony/safety.h"

#include <fmt/format.h>

#include "base/hex.h"
#include "ceremony/record/verdict.h"

namespace zkp::ceremony {
namespace {

using prover::tools::audit::AuditedFile;
using prover::tools::audit::Report;

using Contributions = std::vector<const Contribution*>;

bool has_one_to(const Track& circuit, const Contributions& contributions) {
  return std::ranges::count(contributions, circuit.name, &Contribution::circuit) > 0;
}

// Returns the contributions that the user trusts.
Contributions trusted_contributions(const Record& record, const Evidence& evidence,
                                    Report& report) {
  Contributions trusted;
  bool has_receipt = false;
  for (const auto& [name, receipt] : evidence.receipts) {
    if (!receipt.is_of_contributor) continue;
    has_receipt = true;
    const Contributions found = judge(receipt, record).found;
    std::ranges::copy_if(found, std::back_inserter(trusted), [&](const Contribution* one) {
      return std::ranges::count(receipt.recalled, one->hash) == 0;
    });
    // A contributor whose upload was lost can have repeated it with another secret.
    const bool is_complete = std::ranges::all_of(
        record.circuits(), [&](const Track& circuit) { return has_one_to(circuit, found); });
    const bool has_lost_one = std::ranges::any_of(receipt.sent, [&](const std::string& hash) {
      return std::ranges::count(found, hash, &Contribution::hash) == 0;
    });
    if (has_lost_one && !is_complete) {
      report.error("not_contributed", {name, {}},
                   "it has a contribution that was sent, but that the ceremony does not have");
    } else if (found.empty()) {
      report.error("not_contributed", {name, {}}, "it has no contribution to this ceremony");
    }
  }
  if (!has_receipt) {
    report.error("no_receipt", {kRecordFile, {}},
                 "the coordinator could have made all contributions. Give --receipt with your own "
                 "receipt, or with the receipt or the hashes of a contributor whom you trust. The "
                 "coordinator's record, summary and answers do not count");
  }
  return trusted;
}

// Returns the number of contributions in `key`, if it is a key of this circuit.
std::optional<std::size_t> position_of(const AuditedFile& key, const Track& circuit,
                                       const Record& record) {
  const auto& turns = hosting_of(record.beginning()).value()->turns(Phase::key);
  const auto start = turns.start_of(key.bytes);
  const auto layout = turns.layout_of(key.bytes);
  if (!start.ok() || start->hash != circuit.start.hash || !layout.ok()) return {};
  return layout->contribution_count;
}

// Returns whether `key` lists exactly the contributions that the record has before this one.
bool is_input_of(const Contribution& next, const AuditedFile& key, const Record& record) {
  const std::size_t index = record.find_circuit(next.circuit).value();
  if (position_of(key, record.circuits()[index], record) != next.position - 1) return false;
  if (next.position == 1) return true;
  const auto listed = hosting_of(record.beginning()).value()->turns(Phase::key).list(key.bytes);
  const Entry* const previous = record.contributions_to(index)[next.position - 2];
  return listed.ok() && base::to_hex(listed->back().hash) == previous->as<Contribution>()->hash;
}

// A secret protects a key only if it was applied to the key's own points.
void check_input(const Contribution& trusted, const Record& record, const Evidence& evidence,
                 Report& report) {
  const auto is_its_input = [&](const AuditedFile& key) {
    return is_input_of(trusted, key, record);
  };
  if (!trusted.delta_g2.empty() || std::ranges::any_of(evidence.keys, is_its_input)) return;
  report.error("no_input_proof", {trusted.circuit, {}},
               describe(trusted) +
                   " does not show which points it was given. Give --zkey with the key that was "
                   "downloaded for it. If it was made by the page or by `zkp ceremony`, do not "
                   "trust this ceremony");
}

void check_protection(std::size_t index, const Contributions& trusted, const Record& record,
                      const Evidence& evidence, Report& report) {
  const Track& circuit = record.circuits()[index];
  const auto& weak = report.weak_contributions[FileNames(record.beginning(), index).result()];
  bool is_protected = false;
  for (const Contribution* one : trusted) {
    if (one->circuit != circuit.name) continue;
    if (record.beginning().phase == Phase::key) check_input(*one, record, evidence, report);
    is_protected = is_protected || !weak.contains(one->position);
  }
  if (is_protected) return;
  report.error(
      "not_contributed", {circuit.name, {}},
      "your receipts have no contribution with a good secret to it. If you have made one in "
      "another browser or program, add its receipt or its hash. Or add the --receipt of "
      "a contributor whom you trust");
}

// Somebody who gives --zkey without a use for it takes that key for the result.
void check_purpose_of_keys(const Contributions& trusted, const Record& record,
                           const Evidence& evidence, Report& report) {
  for (const AuditedFile& key : evidence.keys) {
    const auto may_be_for = [&](const Contribution* one) {
      const Track& circuit = record.circuits()[record.find_circuit(one->circuit).value()];
      const auto position = position_of(key, circuit, record);
      return position && *position < one->position &&
             (one->delta_g2.empty() || *position + 1 == one->position);
    };
    if (std::ranges::any_of(trusted, may_be_for)) continue;
    report.error("unused_key", key,
                 "no contribution of your receipts was made from it, so the verdict would say "
                 "nothing about it. Leave it out. To check a result, compare its SHA-256");
  }
}

void check_beginning(const Record& record, const Evidence& evidence,
                     const std::set<std::size_t>& own_circuits, Report& report) {
  if (!evidence.ptau && report.public_powers.empty()) {
    report.error("unknown_powers", {kPowersFile, {}},
                 "it is none of the public files that zkp knows, and its makers together could "
                 "forge proofs. If you trust one of them, give your own copy with --ptau");
  }
  for (std::size_t i = 0; i < record.circuits().size(); ++i) {
    if (own_circuits.contains(i)) continue;
    report.error("unknown_circuit", {FileNames(record.beginning(), i).r1cs(), {}},
                 "it could state anything. Compile the circuit from its sources, and give --r1cs");
  }
}

}  // namespace

void check_safety(const Record& record, const Evidence& evidence,
                  const std::set<std::size_t>& own_circuits, prover::tools::audit::Report& report) {
  if (record.ending() == nullptr) {
    report.error("unfinished", {kRecordFile, {}},
                 "the ceremony has no fault so far, but it is not finished. Verify it again after "
                 "its end");
  }
  const Contributions trusted = trusted_contributions(record, evidence, report);
  const bool is_explained =
      trusted.empty() && report.count(prover::tools::audit::Severity::error) > 0;
  for (std::size_t i = 0; i < record.circuits().size() && !is_explained; ++i)
    check_protection(i, trusted, record, evidence, report);
  if (record.beginning().phase == Phase::key) {
    check_purpose_of_keys(trusted, record, evidence, report);
    check_beginning(record, evidence, own_circuits, report);
  }
  if (report.count(prover::tools::audit::Severity::error) > 0) return;
  for (const Contribution* one : trusted) {
    report.checked.push_back(
        fmt::format("The result has {}, with the hash {:.16}...", describe(*one), one->hash));
  }
  report.checked.push_back(fmt::format(
      "A result is safe if one of these contributions to it was honest{}.",
      record.beginning().phase == Phase::key ? ", and so was one to its powers of tau" : ""));
}

}  // namespace zkp::ceremony
