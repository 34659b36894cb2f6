#include "cluster/client/doctor/findings.h"

#include <algorithm>

#include "cli/output/table.h"

namespace zkp::cluster::client {
namespace {

const char* text_of(Diagnosis::Level level) {
  switch (level) {
    case Diagnosis::Level::ok:
      return "ok";
    case Diagnosis::Level::skipped:
      return "skipped";
    case Diagnosis::Level::warning:
      return "warning";
    case Diagnosis::Level::error:
      return "error";
  }
  return "";
}

}  // namespace

cli::Json findings_json(const Findings& findings) {
  const bool healthy = std::ranges::none_of(
      findings, [](const Diagnosis& one) { return one.level == Diagnosis::Level::error; });
  cli::Json checks = cli::Json::array();
  for (const Diagnosis& finding : findings) {
    cli::Json check{
        {"check", finding.check}, {"level", text_of(finding.level)}, {"message", finding.message}};
    if (!finding.advice.empty()) check["advice"] = finding.advice;
    checks.push_back(std::move(check));
  }
  return {{"healthy", healthy}, {"checks", std::move(checks)}};
}

std::string describe_findings(const cli::Json& answer, std::size_t width) {
  cli::Table table;
  for (const cli::Json& check : cli::list_at(answer, "checks")) {
    table.add({cli::text_at(check, "level"), cli::text_at(check, "check"),
               cli::text_at(check, "message")});
    const std::string advice = cli::text_at(check, "advice");
    if (!advice.empty()) table.add({"", "", "-> " + advice});
  }
  return table.text(width);
}

}  // namespace zkp::cluster::client
