#include "cluster/client/doctor/checks.h"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include "base/version/version.h"
#include "cli/output/table.h"
#include "cli/program/machine.h"
#include "io/certificates/x509.h"
#include "prover/math/kernels/kernels.h"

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

using Level = Diagnosis::Level;

Diagnosis check_cpu() {
  const auto kernels = prover::math::choose_kernels();
  if (!kernels.ok()) {
    return {"CPU", Level::error, kernels.error().message, "Unset ZKP_KERNELS, or correct it"};
  }
  return {"CPU", Level::ok,
          fmt::format("{} cores, kernels {}", cli::core_count(), (*kernels)->name)};
}

// Checks the free space on the disk that holds the folder, or will hold it once it is created.
Diagnosis check_data_folder(std::filesystem::path folder) {
  std::error_code error;
  const std::filesystem::path wanted = folder;
  while (!std::filesystem::exists(folder, error) && folder.has_relative_path()) {
    folder = folder.parent_path();
  }
  const auto space = std::filesystem::space(folder, error);
  if (error) return {"disk", Level::error, folder.native() + ": " + error.message()};
  return check_disk(wanted, space.available);
}

using Level = Diagnosis::Level;

Diagnosis check_clock(const io::ServerFacts& facts) {
  constexpr std::chrono::seconds kMaxDifference{30};
  if (!facts.clock) return {"clock", Level::skipped, "The gateway does not tell its time"};
  const base::Time now = base::SystemClock().now();
  const auto difference = std::chrono::abs(now - *facts.clock);
  const std::string text = cli::duration_text(static_cast<double>(difference.count()));
  if (difference < kMaxDifference) return {"clock", Level::ok, "Agrees with the gateway's"};
  return {
      "clock", Level::error,
      fmt::format("Differs from the gateway's by {}: here it is {}, there {}", text,
                  base::to_rfc3339(now), base::to_rfc3339(*facts.clock)),
      "Synchronise the wrong one, for example with `timedatectl set-ntp true`. Certificates and "
      "tokens depend on the time"};
}

Diagnosis check_certificate(base::Time end) {
  const auto left = end - base::SystemClock().now();
  const std::string message = "Expires on " + cli::time_text(base::to_rfc3339(end)) + " UTC";
  if (left > io::certificates::kWarnBeforeExpiry) return {"certificate", Level::ok, message};
  return {
      "certificate", Level::warning, message,
      "Renew the certificate of --tls-certificate at the gateway. It reads the new file without a "
      "restart"};
}

Diagnosis check_version(const std::string& gateway_version) {
  if (gateway_version == base::version()) return {"version", Level::ok, gateway_version};
  return {"version", Level::warning,
          fmt::format("The gateway has version {}, and this program {}", gateway_version,
                      base::version()),
          "Install the same version. Only neighbouring versions work together"};
}

Diagnosis check_ready(const ApiClient& api, const std::stop_token& stop) {
  const auto ready = api.call_once({.target = "/ready", .stop = stop});
  if (ready.ok()) {
    return {"readiness", Level::ok,
            fmt::format("The database is reachable, and {} leads", text_at(*ready, "leader_id"))};
  }
  return {"readiness", Level::error, ready.error().message};
}

Diagnosis check_key(const ApiClient& api, const std::stop_token& stop) {
  const auto session = api.call_once({.target = "/api/v1/session", .stop = stop});
  if (session.ok() && text_at(*session, "key_id").empty()) {
    return {"API key", Level::ok, "This gateway asks for none"};
  }
  if (session.ok()) {
    return {"API key", Level::ok,
            fmt::format("Allows the role {} in the project {}", text_at(*session, "role"),
                        text_at(*session, "project"))};
  }
  if (session.error().code != base::ErrorCode::permission_denied) {
    return {"API key", Level::skipped, session.error().message};
  }
  return {
      "API key", Level::error, session.error().message,
      "Make a key with `zkp keys create` on a machine that reaches the database, and put it into "
      "ZKP_API_KEY"};
}

// Reports the problems that the network has diagnosed itself.
Findings check_cluster(const ApiClient& api, const std::string& url, const std::stop_token& stop) {
  const auto cluster = api.call_once({.target = "/api/v1/cluster", .stop = stop});
  if (!cluster.ok()) return {{"network", Level::skipped, cluster.error().message}};
  Findings findings;
  for (const Json& problem : list_at(*cluster, "problems")) {
    const bool is_error = text_at(problem, "severity") == "error";
    findings.push_back({"network", is_error ? Level::error : Level::warning,
                        text_at(problem, "message"),
                        fmt::format("{} See {}/docs/troubleshooting.html#{}",
                                    text_at(problem, "advice"), url, text_at(problem, "code"))});
  }
  if (findings.empty()) {
    findings.push_back(
        {"network", Level::ok,
         fmt::format("No problems. Workers: {}", list_at(*cluster, "workers").size())});
  }
  return findings;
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

Diagnosis check_disk(const std::filesystem::path& folder, std::uint64_t free_bytes) {
  constexpr std::uint64_t kMinBytes = std::uint64_t{1} << 30;
  const std::string message = fmt::format(
      "{} free for {}", cli::bytes_text(static_cast<double>(free_bytes)), folder.native());
  if (free_bytes >= kMinBytes) return {"disk", Level::ok, message};
  return {"disk", free_bytes < kMinBytes / 10 ? Level::error : Level::warning, message,
          "Delete files, or run `zkp dev --data-dir` with a folder on another disk. Tasks and keys "
          "need space"};
}

Diagnosis check_memory(std::uint64_t bytes) {
  constexpr std::uint64_t kMinBytes = std::uint64_t{2} << 30;
  const std::string message = cli::bytes_text(static_cast<double>(bytes));
  if (bytes >= kMinBytes) return {"memory", Level::ok, message};
  return {"memory", Level::warning, message,
          "Circuits with more than about a million constraints need a worker with more memory"};
}

Findings check_machine(const std::filesystem::path& data_folder) {
  return {check_cpu(), check_memory(cli::usable_memory_bytes()), check_data_folder(data_folder)};
}

Findings check_network(const ApiOptions& options, const std::stop_token& stop) {
  const auto api = ApiClient::open(options);
  if (!api.ok()) return {{"settings", Level::error, api.error().message}};
  Findings findings = {{"settings", Level::ok, "The network is " + options.url}};

  io::ServerFacts facts;
  const auto health =
      api->call_once({.target = "/health", .timeout_s = 10, .stop = stop, .facts = &facts});
  const bool no_connection = !health.ok() &&
                             (health.error().code == base::ErrorCode::unavailable ||
                              health.error().code == base::ErrorCode::permission_denied) &&
                             !facts.clock;
  if (no_connection) {
    findings.push_back({"gateway", Level::error, health.error().message});
    return findings;
  }
  if (!health.ok() || text_at(*health, "service") != "zkp-api-gateway") {
    findings.push_back(
        {"gateway", Level::error, "Another program answers at " + options.url,
         "Correct --url or ZKP_URL. If `zkp dev` cannot start because this port is in use, "
         "start it with `--listen 127.0.0.1:8081`, and set ZKP_URL=http://127.0.0.1:8081"});
    return findings;
  }
  findings.push_back({"gateway", Level::ok, "Answers"});
  if (facts.certificate_end) findings.push_back(check_certificate(*facts.certificate_end));
  findings.push_back(check_clock(facts));
  findings.push_back(check_version(text_at(*health, "version")));
  findings.push_back(check_ready(*api, stop));
  findings.push_back(check_key(*api, stop));
  std::ranges::move(check_cluster(*api, options.url, stop), std::back_inserter(findings));
  return findings;
}

}  // namespace zkp::cluster::client
