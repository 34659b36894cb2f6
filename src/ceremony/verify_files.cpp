#include "ceremony/verify_files.h"

#include <boost/algorithm/string/replace.hpp>
#include <fmt/format.h>

#include "base/hex.h"
#include "base/os/file_calls.h"
#include "base/os/new_file.h"
#include "ceremony/beacon.h"
#include "ceremony/record/limits.h"

namespace zkp::ceremony {
namespace {

namespace audit = prover::tools::audit;

// A public file that is open.
struct Fetched : audit::AuditedFile {
  Fetched(std::string its_name, base::MappedFile file)
      : audit::AuditedFile{std::move(its_name), file.bytes()}, mapped(std::move(file)) {}
  base::MappedFile mapped;
};

// Git for Windows changes the line ends of the texts in a clone.
base::Result<base::MappedFile> with_plain_line_ends(base::ByteView text) {
  ZKP_TRY(auto file, base::NewFile::create_unnamed(base::temporary_place().folder));
  ZKP_CHECK(file.append(
      base::as_bytes(boost::algorithm::replace_all_copy(base::to_string(text), "\r\n", "\n"))));
  return file.map();
}

// Returns how the first contributions of a file differ from those of the record.
std::optional<Fault> compare_lists(std::span<const turns::ListedContribution> listed,
                                   Record::Entries entries) {
  const auto hash_of = [](const turns::ListedContribution& one) { return base::to_hex(one.hash); };
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const Contribution& want = *entries[i]->as<Contribution>();
    if (i < listed.size() && hash_of(listed[i]) == want.hash) {
      if (listed[i].parameters.name == want.name && !listed[i].parameters.beacon) continue;
      return Fault{"broken_record",
                   describe(want) + " has another name in the file, or is a beacon"};
    }
    const auto found = std::ranges::find(listed, want.hash, hash_of);
    if (found == listed.end()) return Fault{"dropped_contribution", "it lacks " + describe(want)};
    return Fault{"reordered_contribution", fmt::format("it has {} at the position {}",
                                                       describe(want), found - listed.begin() + 1)};
  }
  return {};
}

// The checks of a circuit end at their first error, because later ones would only repeat it.
class FileVerifier {
 public:
  FileVerifier(const Record& record, const turns::Hosting& hosting, const OpenPublicFile& open,
               const Evidence& evidence, const prover::Job& job, audit::Report& report)
      : record_(record),
        hosting_(hosting),
        turns_(hosting.turns(record.beginning().phase)),
        open_(open),
        evidence_(evidence),
        job_(job),
        report_(report) {}

  base::Status run() {
    report_further_results();
    if (record_.beginning().phase == Phase::powers) return unless_reported(check_powers());
    ZKP_CHECK(unless_reported(check_starting_powers()));
    if (!ptau_) return {};
    for (std::size_t i = 0; i < record_.circuits().size(); ++i)
      ZKP_CHECK(unless_reported(check_key(i)));
    for (const audit::AuditedFile& key : evidence_.keys) {
      if (compared_keys_.contains(&key) || report_.count(audit::Severity::error) > 0) continue;
      report_.error("wrong_input", key, "it is no key of a circuit of this ceremony");
    }
    return {};
  }

 private:
  // The public page offers all results, so none may escape the checks.
  void report_further_results() {
    if (record_.ending() == nullptr) return;
    auto files = record_.ending()->as<Ending>()->files;
    for (std::size_t i = 0; i < record_.circuits().size(); ++i) {
      const FileNames names(record_.beginning(), i);
      files.erase(names.result());
      if (record_.beginning().phase == Phase::powers) continue;
      files.erase(names.verification_key());
      files.erase(names.contract());
    }
    for (const auto& [name, digest] : files) {
      report_.error("broken_record", {name, {}},
                    "the record lists it as a result, but a ceremony makes no such file");
    }
  }

  // Reports a finding, and returns an error that only ends the checks of this circuit.
  base::Error fault(const char* kind, const std::string& file, std::string text) {
    report_.error(kind, {file, {}}, std::move(text));
    has_reported_ = true;
    return {};
  }
  // `finish` publishes the results only after it has written the record's last entry.
  base::Error unpublished(const char* kind, const std::string& file, std::string text) {
    if (record_.ending() != nullptr && record_.ending()->as<Ending>()->files.contains(file))
      text += ". If `zkp ceremony finish` was interrupted, the organiser must repeat it";
    return fault(kind, file, std::move(text));
  }
  base::Status unless_reported(base::Status status) {
    return std::exchange(has_reported_, false) ? base::Status() : std::move(status);
  }
  // Turns an error about the content of a file into a finding.
  template <class T>
  base::Result<T> or_fault(base::Result<T> result, const char* kind, const std::string& file) {
    using enum base::ErrorCode;
    if (result.ok()) return result;
    const base::ErrorCode code = result.error().code;
    if (code == not_found)
      return unpublished("missing_file", file, "the ceremony does not publish it");
    const bool is_content =
        code == invalid_argument || code == failed_precondition || code == too_large;
    return is_content ? fault(kind, file, result.error().message) : result.error();
  }

  base::Result<Fetched> fetch(const std::string& name, const FileDigest& want, const char* kind) {
    const bool is_text = name.ends_with(".json") || name.ends_with(".sol");
    ZKP_TRY(base::MappedFile file,
            or_fault(open_(name, (is_text ? 2 : 1) * want.size_bytes), kind, name));
    if (is_text && file.bytes().size() > want.size_bytes) {
      ZKP_TRY(file, with_plain_line_ends(file.bytes()));
    }
    ZKP_TRY(const FileDigest digest, digest_of(file.bytes(), job_));
    if (digest != want) return unpublished(kind, name, "it is not the file that the record names");
    return Fetched(name, std::move(file));
  }

  // The list of contributions says more about another file than its digest, which is checked later.
  base::Result<Fetched> fetch_result(const std::string& name, std::uint64_t slack_bytes = 0) {
    const auto& files = record_.ending()->as<Ending>()->files;
    const auto want = files.find(name);
    if (want == files.end()) return fault("missing_file", name, "the record does not name it");
    if (slack_bytes == 0) return fetch(name, want->second, "mismatch");
    ZKP_TRY(base::MappedFile file,
            or_fault(open_(name, want->second.size_bytes + slack_bytes), "mismatch", name));
    return Fetched(name, std::move(file));
  }

  // A running coordinator keeps only the latest files, which may be ahead of our record.
  base::Result<Fetched> fetch_last(std::size_t circuit) {
    constexpr std::uint64_t kMaxListBytes = kMaxContributionsPerFile * 4096;
    const FileNames names(record_.beginning(), circuit);
    if (record_.ending() != nullptr) return fetch_result(names.result(), kMaxListBytes);
    const std::uint64_t max_bytes = record_.circuits()[circuit].first.size_bytes + kMaxListBytes;
    for (std::size_t count = record_.contributions_to(circuit).size();;) {
      auto file = open_(names.after(count), max_bytes);
      if (!file.ok() && file.error().code == base::ErrorCode::not_found) {
        ZKP_TRY(const std::vector<Entry> entries, read_entries(open_));
        const auto now =
            static_cast<std::size_t>(std::ranges::count_if(entries, [&](const Entry& entry) {
              return entry.as<Contribution>() != nullptr &&
                     entry.as<Contribution>()->circuit == names.stem;
            }));
        if (now > count) {
          count = now;
          continue;
        }
      }
      ZKP_TRY(base::MappedFile last, or_fault(std::move(file), "mismatch", names.after(count)));
      is_ahead_ = count > record_.contributions_to(circuit).size();
      return Fetched(names.after(count), std::move(last));
    }
  }

  [[nodiscard]] bool has_start(base::ByteView file, std::size_t circuit) const {
    const auto start = turns_.start_of(file);
    const turns::Start& want = record_.circuits()[circuit].start;
    return start.ok() && start->hash == want.hash && start->point_bytes == want.point_bytes;
  }

  base::Status check_list(const Fetched& last, std::size_t circuit) {
    ZKP_TRY(const auto listed, or_fault(turns_.list(last.bytes), "invalid_ceremony", last.name));
    if (!has_start(last.bytes, circuit)) {
      return fault("wrong_circuit", last.name,
                   "it was made from another circuit or first key than the record names");
    }
    const Record::Entries entries = record_.contributions_to(circuit);
    if (const auto found = compare_lists(listed, entries))
      return fault(found->kind, last.name, found->text);
    const Entry* const ending = record_.ending();
    if (!is_ahead_ && listed.size() > entries.size() + (ending != nullptr ? 1 : 0)) {
      return fault("two_histories", last.name,
                   "it has contributions that the record does not list");
    }
    if (ending == nullptr) return {};
    const auto beacon =
        listed.size() > entries.size() ? listed.back().parameters.beacon : std::nullopt;
    if (!beacon || base::to_hex(beacon->value) != ending->as<Ending>()->beacon ||
        beacon->iterations_log2 != kBeaconIterationsLog2) {
      return unpublished("wrong_beacon", last.name,
                         "it does not end with the beacon that the record names");
    }
    ZKP_TRY(const FileDigest digest, digest_of(last.bytes, job_));
    if (digest == ending->as<Ending>()->files.at(last.name)) return {};
    return fault("mismatch", last.name, "it is not the file that the record names");
  }

  // Fails if the audit finds an error.
  base::Result<audit::Report> run_audit(const audit::AuditedFiles& files, const std::string& name,
                                        audit::AuditOptions options) {
    ZKP_TRY(audit::Report found,
            or_fault(tools_of(hosting_).audit(files, options, job_), "damaged", name));
    // The coordinator has no reason to publish other verifiers than those that zkp exports.
    for (audit::Finding& finding : found.findings) {
      const auto is_about = [&](const audit::AuditedFile& file) {
        return file.name == finding.file;
      };
      if (std::ranges::any_of(files.verification_keys, is_about) ||
          std::ranges::any_of(files.contracts, is_about)) {
        finding.severity = audit::Severity::error;
      }
    }
    std::ranges::copy(found.findings, std::back_inserter(report_.findings));
    report_.weak_contributions.merge(found.weak_contributions);
    has_reported_ = found.count(audit::Severity::error) > 0;
    if (has_reported_) return base::Error();
    return found;
  }

  base::Status check_powers() {
    ZKP_TRY(const Fetched last, fetch_last(0));
    ZKP_CHECK(check_list(last, 0));
    const std::size_t count = record_.contributions_to(0).size();
    if (count == 0 && record_.ending() == nullptr) return {};
    if (record_.ending() != nullptr) {
      ZKP_CHECK(
          or_fault(tools_of(hosting_).powers_of_tau().read_header(last.bytes, /*needs_bases=*/true),
                   "damaged", last.name));
    }
    ZKP_CHECK(run_audit({.ptau = last}, last.name, {}));
    report_.checked.push_back(
        fmt::format("{} is the result of the record's contributions ({}), and shows none of the "
                    "flaws that zkp looks for.",
                    last.name, count));
    return {};
  }

  base::Status check_starting_powers() {
    const FileDigest& want = record_.beginning().powers;
    if (evidence_.ptau) {
      ZKP_TRY(const FileDigest digest, digest_of(evidence_.ptau->bytes, job_));
      if (digest != want)
        return fault("wrong_powers", evidence_.ptau->name,
                     "the ceremony starts from other powers of tau");
      ptau_ = evidence_.ptau;
    } else {
      ZKP_TRY(fetched_ptau_, fetch(kPowersFile, want, "wrong_powers"));
      ptau_ = *fetched_ptau_;
    }
    ZKP_TRY(const audit::Report found,
            run_audit({.ptau = ptau_}, ptau_->name, {.trusts_powers = evidence_.trusts_powers}));
    report_.public_powers = found.public_powers;
    if (found.public_powers.empty()) {
      (evidence_.trusts_powers ? report_.not_checked : report_.checked)
          .push_back(fmt::format("{}{} is the result of its contributions.",
                                 evidence_.trusts_powers ? "Whether " : "", ptau_->name));
      report_.not_checked.push_back(
          fmt::format("Who has made {}. It is none of the public files that zkp knows, and its "
                      "makers together could "
                      "forge proofs.",
                      ptau_->name));
    } else {
      report_.checked.push_back(fmt::format("{} is {}.", ptau_->name, found.public_powers));
    }
    return {};
  }

  base::Status check_first_key(const Fetched& r1cs, const Fetched& first, std::size_t circuit) {
    base::ByteView rest = first.bytes;
    bool is_same = true;
    const base::Append compare = [&](base::ByteView made) {
      is_same = is_same && base::as_text(rest).starts_with(base::as_text(made));
      if (is_same) rest = rest.subspan(made.size());
      return base::Status();
    };
    ZKP_CHECK(
        or_fault(write_first_key(tools_of(hosting_), {r1cs.bytes, ptau_->bytes}, compare, job_),
                 "wrong_circuit", r1cs.name));
    if (is_same && rest.empty() && has_start(first.bytes, circuit)) return {};
    return fault("wrong_first_key", first.name,
                 fmt::format("a setup makes another key from {} and {}", r1cs.name, ptau_->name));
  }

  base::Status audit_key(const Fetched& r1cs, const Fetched& last, const FileNames& names) {
    audit::AuditedFiles files{.zkeys = {last}, .r1cs = r1cs, .ptau = ptau_};
    std::optional<Fetched> verification_key, contract;
    if (record_.ending() != nullptr) {
      ZKP_TRY(verification_key, fetch_result(names.verification_key()));
      ZKP_TRY(contract, fetch_result(names.contract()));
      files.verification_keys = {*verification_key};
      files.contracts = {*contract};
    }
    ZKP_CHECK(run_audit(files, last.name,
                        {.is_strict = record_.ending() != nullptr, .has_audited_powers = true}));
    return {};
  }

  base::Status check_inputs(const Fetched& first, const Fetched& last, std::size_t circuit) {
    const Record::Entries entries = record_.contributions_to(circuit);
    std::vector<turns::InputClaim> claims;
    for (const Entry* entry : entries) {
      const Contribution& one = *entry->as<Contribution>();
      if (!one.delta_g2.empty())
        claims.push_back({one.position, base::from_hex(one.delta_g2).value()});
    }
    ZKP_TRY(const auto wrong,
            or_fault(hosting_.find_wrong_input({first.bytes, last.bytes}, claims, job_, kPieces),
                     "wrong_input", last.name));
    if (wrong) {
      return fault(
          "wrong_input", last.name,
          describe(*entries[*wrong - 1]->as<Contribution>()) +
              " was made from other points than those of the key, so the coordinator may be "
              "able to forge proofs");
    }
    report_.checked.push_back(
        fmt::format("{} is the result of its circuit and of the record's contributions ({}, with "
                    "an input proof: {}), "
                    "and shows none of the flaws that zkp looks for.",
                    last.name, entries.size(), claims.size()));
    return {};
  }

  base::Status check_received_keys(const Fetched& first, std::size_t circuit) {
    for (const audit::AuditedFile& key : evidence_.keys) {
      if (!has_start(key.bytes, circuit)) continue;
      compared_keys_.insert(&key);
      ZKP_CHECK(or_fault(hosting_.find_wrong_input({first.bytes, key.bytes}, {}, job_, kPieces),
                         "wrong_input", key.name));
      report_.checked.push_back(fmt::format("{} was a right input for a contribution to {}.",
                                            key.name, record_.circuits()[circuit].name));
    }
    return {};
  }

  base::Status check_key(std::size_t index) {
    const Track& circuit = record_.circuits()[index];
    const FileNames names(record_.beginning(), index);
    ZKP_TRY(const Fetched last, fetch_last(index));
    ZKP_CHECK(check_list(last, index));
    ZKP_TRY(const Fetched r1cs, fetch(names.r1cs(), circuit.r1cs, "wrong_circuit"));
    if (circuit.wasm) {
      ZKP_CHECK(fetch(names.wasm(), *circuit.wasm, "wrong_circuit"));
      report_.not_checked.push_back(fmt::format(
          "Whether {} calculates this circuit. Compare it with the one that you compile.",
          names.wasm()));
    }
    ZKP_TRY(const Fetched first, fetch(names.after(0), circuit.first, "wrong_first_key"));
    ZKP_CHECK(check_first_key(r1cs, first, index));
    ZKP_CHECK(check_received_keys(first, index));
    if (last.name == first.name) {
      report_.checked.push_back(fmt::format("{} is the first key of its circuit.", first.name));
      return {};
    }
    ZKP_CHECK(audit_key(r1cs, last, names));
    ZKP_CHECK(check_inputs(first, last, index));
    if (record_.ending() != nullptr) {
      report_.checked.push_back(fmt::format("{} and {} have its verification key.",
                                            names.verification_key(), names.contract()));
    }
    return {};
  }

  const Record& record_;
  const turns::Hosting& hosting_;
  const turns::Turns& turns_;
  const OpenPublicFile& open_;
  const Evidence& evidence_;
  const prover::Job& job_;
  audit::Report& report_;
  std::optional<Fetched> fetched_ptau_;
  std::optional<audit::AuditedFile> ptau_;
  std::set<const audit::AuditedFile*> compared_keys_;
  bool has_reported_ = false;  // The error on its way up is in the report.
  bool is_ahead_ = false;      // The file that fetch_last() has returned is newer than the record.
};

}  // namespace

base::Status verify_files(const Record& record, const OpenPublicFile& open,
                          const Evidence& evidence, const prover::Job& job, audit::Report& report) {
  ZKP_TRY(const turns::Hosting* hosting, hosting_of(record.beginning()));
  return FileVerifier(record, *hosting, open, evidence, job, report).run();
}

}  // namespace zkp::ceremony
