#include "apps/zkp/shared/audit_output.h"

#include <fmt/format.h>

#include "cli/output/report.h"
#include "cli/output/table.h"

namespace zkp::apps {
namespace {

namespace audit = prover::tools::audit;
using audit::Severity;

constexpr int kExitFoundFaults = 1, kExitCannotAudit = 2;

const char* name_of(Severity severity) {
  return severity == Severity::error ? "error" : severity == Severity::warning ? "warning" : "note";
}

void report_findings(const audit::Report& found, bool has_passed) {
  auto findings = nlohmann::ordered_json::array();
  for (const audit::Finding& finding : found.findings) {
    findings.push_back({{"severity", name_of(finding.severity)},
                        {"kind", finding.kind},
                        {"file", finding.file},
                        {"message", finding.text}});
  }
  cli::report("passed", has_passed);
  cli::report("findings", std::move(findings));
  cli::report("checked", found.checked);
  cli::report("not_checked", found.not_checked);
  if (!found.hashes.empty()) cli::report("sha256", found.hashes);
}

}  // namespace

void print_audit(const audit::Report& report) {
  for (const audit::Finding& finding : report.findings) {
    fmt::print("{}: {}: {}\n", name_of(finding.severity), cli::printable(finding.file),
               cli::printable(finding.text));
  }
  bool is_first = report.findings.empty();
  for (const auto& [title, lines] :
       {std::pair("Checked", &report.checked), std::pair("Not checked", &report.not_checked)}) {
    if (!lines->empty()) fmt::print("{}{}:\n", std::exchange(is_first, false) ? "" : "\n", title);
    for (const std::string& line : *lines) fmt::print("  {}\n", cli::printable(line));
  }
  if (!report.hashes.empty()) fmt::print("\nThe verdict is about the files with these SHA-256:\n");
  for (const auto& [name, hash] : report.hashes) fmt::print("{}  {}\n", hash, cli::printable(name));
}

base::Status give_verdict(const base::Result<audit::Report>& report, bool is_strict,
                          cli::Chosen& chosen) {
  chosen.status_of = [status = report.ok() ? kExitFoundFaults : kExitCannotAudit](
                         const base::Error&) { return status; };
  if (!report.ok()) {
    base::Error error = report.error();
    error.code = base::ErrorCode::invalid_argument;
    return error;
  }
  const std::size_t errors = report->count(Severity::error),
                    warnings = report->count(Severity::warning);
  const bool has_passed = errors == 0 && (warnings == 0 || !is_strict);
  if (cli::has_report()) {
    report_findings(*report, has_passed);
  } else {
    print_audit(*report);
    if (has_passed)
      fmt::print("\nNo error was found in what was checked. Warnings: {}.\n", warnings);
  }
  std::fflush(stdout);
  if (has_passed) {
    chosen.status_of = [](const base::Error&) { return kExitCannotAudit; };
    return {};
  }
  return base::Error{base::ErrorCode::failed_precondition,
                     fmt::format("do not ship these files. Errors: {}. Warnings: {}{}", errors,
                                 warnings, errors == 0 ? ", which --strict does not allow" : "")};
}

}  // namespace zkp::apps
