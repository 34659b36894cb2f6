#include "apps/zkp/shared/check_output.h"

#include <filesystem>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cli/output/report.h"
#include "cli/output/table.h"
#include "prover/tools/explain/names.h"

namespace zkp::apps {
namespace {

using nlohmann::ordered_json;
using prover::tools::check::CircuitFinding;
using prover::tools::check::Verdict;

constexpr std::array kSeverities{"error", "warning", "undecided"};
constexpr std::array kVerdicts{"proved_unique", "not_unique", "undecided"};

void print_verdicts(const prover::tools::check::CircuitReport& report) {
  constexpr std::size_t kMaxNames = 8;
  constexpr std::array kTitles{"Proved unique", "Not unique", "Undecided"};
  if (report.outputs.empty())
    fmt::print("The circuit has no outputs, so only warnings can show a fault.\n");
  for (const Verdict verdict : {Verdict::not_unique, Verdict::undecided, Verdict::proved_unique}) {
    std::vector<std::string_view> names;
    for (const auto& output : report.outputs) {
      if (output.verdict == verdict) names.push_back(output.name);
    }
    if (names.empty()) continue;
    std::vector<std::string> ranges = prover::tools::explain::as_ranges(names).items;
    if (ranges.size() > kMaxNames) {
      ranges.resize(kMaxNames);
      ranges.push_back(fmt::format("and others, {} in all", names.size()));
    }
    fmt::print("{}: {}\n", kTitles[std::to_underlying(verdict)],
               cli::printable(fmt::to_string(fmt::join(ranges, ", "))));
  }
}

// Code review wants paths from the top of the repository, where such commands run.
std::string uri_of(const std::filesystem::path& path) {
  std::error_code ignored;
  std::string uri;
  for (const char letter : std::filesystem::proximate(path, ignored).generic_string()) {
    const auto byte = static_cast<unsigned char>(letter);
    uri += std::isalnum(byte) != 0 || std::string_view("/.-_").contains(letter)
               ? std::string(1, letter)
               : fmt::format("%{:02X}", byte);
  }
  return uri;
}

}  // namespace

std::optional<prover::tools::explain::SignalPlace> place_of(
    const CircuitFinding& finding, std::span<const prover::tools::explain::SourceFile> sources) {
  if (finding.failed_line)
    return find_line(sources, finding.failed_line->definition, finding.failed_line->line);
  auto own = find_signal(sources, finding.signal);
  if (own && own->is_hint) return own;
  for (const std::string& signal : finding.copied_signals) {
    if (auto place = find_signal(sources, signal); place && place->is_hint) return place;
  }
  return own;
}

std::string describe_finding(const ShownFinding& shown) {
  constexpr std::size_t kMaxFiles = 2;
  const CircuitFinding& finding = shown.finding;
  std::string text = fmt::format(
      "{}: {}",
      finding.is_accepted() ? "accepted" : kSeverities[std::to_underlying(finding.severity)],
      cli::printable(finding.is_accepted() ? finding.id : finding.message));
  const auto add_line = [&](std::string_view label, const std::string& line) {
    return text += fmt::format("\n  {:<10}{}", label, cli::printable(line));
  };
  if (finding.is_accepted()) return add_line("Reason:", finding.accepted_because);
  if (!finding.instance.empty()) {
    add_line("In:",
             finding.instance +
                 (shown.place ? fmt::format(", {}:{}", shown.place->path, shown.place->line) : ""));
  }
  add_line("Advice:", finding.advice);
  if (!shown.witness_files.empty()) {
    const auto files =
        std::span(shown.witness_files).first(std::min(shown.witness_files.size(), kMaxFiles));
    const std::size_t more = shown.witness_files.size() - files.size();
    add_line("Evidence:", fmt::format("{}{}", fmt::join(files, ", "),
                                      more == 0 ? "" : fmt::format(" and {} more", more)));
  } else if (!finding.witnesses.empty()) {
    add_line("Evidence:", finding.witnesses.size() == 1
                              ? "a witness, which `r1cs check --output FOLDER` writes"
                              : "two witnesses, which `r1cs check --output FOLDER` writes");
  }
  return add_line("Id:", finding.id);
}

void print_check(const ShownCheck& check) {
  for (const ShownFinding& finding : check.findings)
    fmt::print("{}\n\n", describe_finding(finding));
  if (!check.findings.empty() &&
      std::ranges::none_of(check.findings,
                           [](const ShownFinding& shown) { return shown.place.has_value(); })) {
    fmt::print("{}\n\n",
               check.findings[0].finding.instance.empty()
                   ? "To see names in place of numbers, compile the circuit with --sym."
                   : "To see lines of the source, name the circuit's main file with --circom.");
  }
  print_verdicts(check.report);
  fmt::print("\nNot checked:\n");
  for (const std::string& line : check.report.not_checked)
    fmt::print("  {}\n", cli::printable(line));
}

void report_check(const ShownCheck& check) {
  auto outputs = ordered_json::array(), findings = ordered_json::array();
  for (const auto& [name, verdict] : check.report.outputs)
    outputs.push_back({{"name", name}, {"verdict", kVerdicts[std::to_underlying(verdict)]}});
  for (const auto& [finding, place, witness_files, fails] : check.findings) {
    findings.push_back({{"id", finding.id},
                        {"severity", kSeverities[std::to_underlying(finding.severity)]},
                        {"kind", finding.kind},
                        {"instance", finding.instance},
                        {"signal", finding.signal},
                        {"count", finding.count},
                        {"message", finding.message},
                        {"advice", finding.advice},
                        {"witness_count", finding.witnesses.size()},
                        {"witnesses", witness_files}});
    if (place) findings.back()["source"] = {{"file", place->path}, {"line", place->line}};
    if (finding.is_accepted()) findings.back()["accepted"] = finding.accepted_because;
  }
  cli::report("outputs", std::move(outputs));
  cli::report("findings", std::move(findings));
  cli::report("not_checked", check.report.not_checked);
  cli::report("timed_out", check.report.has_timed_out);
}

ordered_json sarif_of(const ShownCheck& check) {
  constexpr std::array kLevels{"error", "warning", "note"};
  const auto text = [](const std::string& words) {
    return ordered_json::object({{"text", words}});
  };
  // SARIF reads square brackets in a message as a link.
  const auto escaped = [](const std::string& words) {
    std::string result;
    for (const char letter : words)
      result += (letter == '[' || letter == ']' ? "\\" : "") + std::string(1, letter);
    return result;
  };
  auto rules = ordered_json::array(), results = ordered_json::array();
  std::set<std::string> kinds;
  for (const auto& [finding, place, witness_files, fails] : check.findings) {
    if (kinds.insert(finding.kind).second) {
      rules.push_back({{"id", finding.kind},
                       {"shortDescription", text(finding.kind)},
                       {"fullDescription", text(finding.advice)},
                       {"help", text(finding.advice)}});
    }
    const ordered_json location = {
        {"physicalLocation",
         {{"artifactLocation", {{"uri", uri_of(place ? place->path : check.r1cs)}}},
          {"region", {{"startLine", place ? place->line : 1}}}}},
        {"logicalLocations", ordered_json::array({{{"fullyQualifiedName", finding.signal}}})}};
    results.push_back({{"ruleId", finding.kind},
                       {"level", kLevels[std::to_underlying(finding.severity)]},
                       {"message", text(escaped(finding.message + " " + finding.advice))},
                       {"locations", ordered_json::array({location})},
                       {"partialFingerprints", {{"findingId/v1", finding.id}}}});
    if (finding.is_accepted()) {
      results.back()["suppressions"] = ordered_json::array(
          {{{"kind", "external"}, {"justification", finding.accepted_because}}});
    }
  }
  const ordered_json run = {{"tool", {{"driver", {{"name", "zkp r1cs check"}, {"rules", rules}}}}},
                            {"results", results}};
  return {{"version", "2.1.0"}, {"runs", ordered_json::array({run})}};
}

}  // namespace zkp::apps
