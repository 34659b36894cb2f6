#include "ceremony/summary.h"

#include <fmt/format.h>

#include "ceremony/beacon.h"
#include "ceremony/public_files.h"

namespace zkp::ceremony {
namespace {

// Markdown shows a character reference as its character, and never reads it as markup.
std::string as_markdown_text(std::string_view text) {
  constexpr std::string_view kSpecial = "\\`*[]<>&|~#!$@{}";
  const auto is_letter = [&](std::size_t at) {
    return at < text.size() && std::isalnum(static_cast<unsigned char>(text[at])) != 0;
  };
  std::string escaped;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const bool could_stress = text[i] == '_' && !(is_letter(i - 1) && is_letter(i + 1));
    const bool is_special = could_stress || kSpecial.contains(text[i]);
    escaped += is_special ? fmt::format("&#{};", int{text[i]}) : std::string(1, text[i]);
  }
  return escaped;
}

// In a code span, a name cannot become a link either, as addresses do on GitHub. Jekyll reads
// braces even there.
std::string as_code_in_table(std::string_view name) {
  if (name.empty()) return "no name";
  if (name.find_first_of("`|\\{") == std::string_view::npos) return fmt::format("`{}`", name);
  return "<code>" + as_markdown_text(name) + "</code>";
}

std::string files_section(const Record& record) {
  const Beginning& beginning = record.beginning();
  std::string text = "## Files\n\n| file | SHA-256 |\n|---|---|\n";
  const auto add = [&](const std::string& name, const FileDigest& digest) {
    text += fmt::format("| [`{0}`]({0}) | `{1}` |\n", name, digest.sha256);
  };
  for (const auto& [name, digest] : record.ending()->as<Ending>()->files) add(name, digest);
  if (beginning.phase == Phase::powers) return text;
  for (std::size_t i = 0; i < beginning.circuits.size(); ++i) {
    add(FileNames(beginning, i).r1cs(), beginning.circuits[i].r1cs);
    if (const auto& wasm = beginning.circuits[i].wasm) add(FileNames(beginning, i).wasm(), *wasm);
  }
  add(kPowersFile, beginning.powers);
  return text;
}

std::string beacon_section(const Record& record) {
  std::string text = "## Beacon\n\n";
  for (const Entry& entry : record.entries()) {
    const std::string when =
        fmt::format("- Entry {}, at {}", entry.number, base::to_rfc3339(entry.time));
    if (const auto* announced = entry.as<Announcement>()) {
      text += fmt::format("{}, announces {}.\n", when, as_markdown_text(announced->beacon));
    } else if (const auto* ending = entry.as<Ending>()) {
      text += fmt::format("{}, applies `{}`, hashed 2^{} times.\n", when, ending->beacon,
                          kBeaconIterationsLog2);
    }
  }
  return text;
}

std::string audit_section(const prover::tools::audit::Report& report) {
  std::string text = "## Audit\n\nThe coordinator's own check of the files had this result.\n";
  if (!report.findings.empty()) text += "\n";
  for (const prover::tools::audit::Finding& finding : report.findings) {
    using prover::tools::audit::Severity;
    text += fmt::format("- **{}** {}\n",
                        finding.severity == Severity::error ? "Error, so do not use these files."
                        : finding.severity == Severity::warning ? "Warning."
                                                                : "Note.",
                        as_markdown_text(finding.file + ": " + finding.text));
  }
  for (const auto& [title, lines] :
       {std::pair("Checked", &report.checked), {"Not checked", &report.not_checked}}) {
    text += fmt::format("\n{}:\n\n", title);
    for (const std::string& line : *lines) text += "- " + as_markdown_text(line) + "\n";
  }
  return text;
}

std::string contributions_section(const Record& record, std::size_t circuit) {
  const bool has_proofs = record.beginning().phase == Phase::key;
  std::string text = fmt::format(
      "## Contributions to `{}`\n\n| position | name | time | hash |{}\n|---|---|---|---|{}\n",
      record.circuits()[circuit].name, has_proofs ? " input proof |" : "",
      has_proofs ? "---|" : "");
  for (const Entry* entry : record.contributions_to(circuit)) {
    const Contribution& one = *entry->as<Contribution>();
    text += fmt::format("| {} | {} | {} | `{}` |{}\n", one.position, as_code_in_table(one.name),
                        one.is_taken_over ? "before this record" : base::to_rfc3339(entry->time),
                        one.hash,
                        !has_proofs            ? ""
                        : one.delta_g2.empty() ? " no |"
                                               : " yes |");
  }
  return text;
}

}  // namespace

std::string summary_of(const Record& record, const prover::tools::audit::Report& report) {
  const Beginning& beginning = record.beginning();
  std::string text = fmt::format("# {}\n\n", as_markdown_text(beginning.title));
  if (!beginning.description.empty()) {
    text += fmt::format("The organiser says: {}\n\n", as_markdown_text(beginning.description));
  }
  text += fmt::format(
      "This is phase {} of a ceremony on the curve {}. Contributors: {}. Its identifier is `{}`, "
      "and "
      "[`{}`]({}) has its signed entries. To check all of this yourself, run `zkp ceremony verify` "
      "with this folder or its address, and with the `--receipt` of a contributor whom you "
      "trust.\n\n",
      static_cast<unsigned>(beginning.phase), beginning.curve, record.contributor_count(),
      record.entries().front().hash, kRecordFile, kRecordFile);
  text += files_section(record) + "\n" + beacon_section(record) + "\n" + audit_section(report);
  for (std::size_t i = 0; i < beginning.circuits.size(); ++i)
    text += "\n" + contributions_section(record, i);
  return text;
}

}  // namespace zkp::ceremony
