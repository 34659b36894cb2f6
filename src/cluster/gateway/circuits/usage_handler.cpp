#include "cluster/gateway/circuits/usage_handler.h"

#include <algorithm>
#include <map>
#include <optional>

#include <fmt/format.h>

#include "base/text/rfc3339.h"
#include "cluster/gateway/requests/caller.h"
#include "cluster/gateway/requests/replies.h"
#include "cluster/gateway/requests/request_parameters.h"

namespace zkp::cluster::gateway {
namespace {

using nlohmann::ordered_json;
using std::chrono::days;
using store::Day;
using store::day_of;
using store::Holding;
using store::Usage;
using store::UsageFilter;
using store::UsageKey;

constexpr days kDefaultPeriod{30}, kMaxPeriod{366};
constexpr std::size_t kMaxSeries = 500;  // Each metric has at most this many series per status.
constexpr std::size_t kDateLength = 10;

std::string date_text(Day day) { return base::to_rfc3339(day).substr(0, kDateLength); }

std::optional<Day> parse_date(std::string_view text) {
  const auto time = base::parse_rfc3339(std::string(text) + "T00:00:00.000Z");
  if (!time.ok() || *time < base::Time()) return std::nullopt;
  return day_of(*time);
}

base::Result<Day> date_of(const http::Request& request, const char* name, Day default_day) {
  const std::string_view text = request.query_value(name).value_or("");
  if (const auto day = text.empty() ? default_day : parse_date(text)) return *day;
  return Error{ErrorCode::invalid_argument,
               fmt::format("{}: want a date from 1970 on, such as 2027-01-31", name)};
}

std::string cursor_after(const UsageKey& key) { return date_text(key.day) + "_" + key.circuit; }

base::Result<UsageKey> parse_usage_cursor(std::string_view text) {
  if (text.empty()) return UsageKey();
  const auto day = parse_date(text.substr(0, kDateLength));
  const auto circuit =
      statement::CircuitId::parse(text.substr(std::min(text.size(), kDateLength + 1)));
  if (day && circuit.ok()) return UsageKey{*day, circuit->to_string()};
  return Error{ErrorCode::invalid_argument, "cursor: want the next_cursor of a response"};
}

Error only_for_operators() {
  return {ErrorCode::permission_denied,
          "the usage of other projects needs an API key from `zkp keys create --all-metrics`"};
}

// Returns a filter with only the period and the limit.
base::Result<UsageFilter> period_of(const http::Request& request, Day today) {
  UsageFilter filter{.project = project_of(request)};
  ZKP_TRY(filter.last, date_of(request, "to", today));
  ZKP_TRY(filter.first,
          date_of(request, "from", std::max(Day(), filter.last - kDefaultPeriod + days(1))));
  if (filter.first > filter.last || filter.last - filter.first >= kMaxPeriod) {
    return Error{ErrorCode::invalid_argument,
                 fmt::format("from, to: want a period of 1 to {} days, got {} to {}",
                             kMaxPeriod.count(), date_text(filter.first), date_text(filter.last))};
  }
  ZKP_TRY(filter.limit, limit_of(request));
  return filter;
}

base::Result<UsageFilter> usage_filter_of(const http::Request& request, Day today) {
  ZKP_TRY(UsageFilter filter, period_of(request, today));
  const std::string_view project = request.query_value("project").value_or("");
  if (!project.empty() && project != filter.project.value) {
    if (!caller_of(request).sees_all_metrics) return only_for_operators();
    ZKP_TRY(filter.project, statement::ProjectId::parse(project));
  }
  const std::string_view by = request.query_value("by").value_or("");
  filter.by_day = by != "circuit";
  if (filter.by_day && !by.empty() && by != "day") {
    return Error{ErrorCode::invalid_argument, "by: want day, circuit or project"};
  }
  ZKP_TRY(filter.after, parse_usage_cursor(cursor_of(request)));
  if (!filter.by_day) filter.after.day = filter.first;  // The default first day moves at midnight.
  return filter;
}

// The usage of one circuit, and its files (a "holding") if they were stored at that time.
struct UsageRow {
  Usage usage;
  const Holding* holding = nullptr;
};
using UsageRows = std::map<UsageKey, UsageRow>;

// Adds a row for each day on which the circuit was stored. Keeps the first filter.limit rows.
void add_holding(const Holding& holding, const UsageFilter& filter, Day today, UsageRows& rows) {
  const Day created = day_of(holding.created_at);
  const Day gone = holding.deleted_at ? day_of(*holding.deleted_at) : today;
  Day first = std::max(filter.first, created),
      last = std::min(filter.last, std::max(created, gone));
  if (!filter.by_day && first <= last) first = last = filter.first;
  UsageKey key{std::max(first, filter.after.day),
               statement::CircuitId(holding.circuit).to_string()};
  for (; key.day <= last; key.day += days(1)) {
    if (key <= filter.after) continue;
    if (rows.size() >= filter.limit && key > rows.rbegin()->first) return;
    rows[key].holding = &holding;
    if (rows.size() > filter.limit) rows.erase(std::prev(rows.end()));
  }
}

double worker_seconds(const Usage& usage) { return static_cast<double>(usage.worker_ms) / 1000; }

// The growth of the exact sum would show how long a task took (Caller::sees_times_of()).
ordered_json usage_json(Usage usage, const Caller& caller) {
  constexpr std::uint64_t kMinuteMs = 60'000;
  if (!caller.is_admin() && !caller.sees_all_metrics)
    usage.worker_ms -= usage.worker_ms % kMinuteMs;
  return {{"proofs", usage.proofs},
          {"failed", usage.failed},
          {"cancelled", usage.cancelled},
          {"worker_seconds", worker_seconds(usage)},
          {"input_bytes", usage.input_bytes}};
}

base::Result<ordered_json> row_json(const UsageKey& key, const UsageRow& row, const Caller& caller,
                                    FileSizes& sizes) {
  ZKP_TRY(const auto circuit, statement::CircuitId::parse(key.circuit));
  ordered_json json{{"day", date_text(key.day)},
                    {"circuit", circuit.id_in_project()},
                    {"circuit_type", circuit.name().name},
                    {"deleted", row.holding != nullptr && row.holding->deleted_at.has_value()}};
  json.update(usage_json(row.usage, caller));
  json["stored_bytes"] = 0;
  if (row.holding == nullptr) return json;
  ZKP_TRY(const std::uint64_t bytes, sizes.sum_of(row.holding->files));
  json["stored_bytes"] = bytes + row.holding->deleted_bytes;
  return json;
}

base::Status add_key_standing(const statement::RegisteredCircuit& id,
                              const CircuitDirectory& directory, ordered_json& json) {
  const auto circuit = directory.find_for_proofs(id.name.project, id.id_in_project());
  if (!circuit.ok())
    return circuit.error().code == ErrorCode::not_found ? base::Status() : circuit.error();
  if (circuit->is_revoked) json["key_revoked"] = true;
  if (label_of(*circuit) == statement::SetupKind::insecure) json["key_insecure"] = true;
  return {};
}

void add_totals(const std::vector<store::UsageTotal>& totals, status::Metrics& metrics) {
  using Type = status::Metrics::Type;
  metrics.add("zkp_usage_tasks_total", "Tasks that have ended", Type::Counter);
  for (const auto& [project, circuit, usage] : totals) {
    for (const auto& [end, count] :
         {std::pair("completed", usage.proofs), std::pair("failed", usage.failed),
          std::pair("cancelled", usage.cancelled)}) {
      metrics.value(count, {{"project", project.value}, {"circuit", circuit}, {"status", end}});
    }
  }
  metrics.add("zkp_usage_worker_seconds_total", "Time of all attempts of ended tasks",
              Type::Counter);
  for (const auto& [project, circuit, usage] : totals) {
    metrics.value(worker_seconds(usage), {{"project", project.value}, {"circuit", circuit}});
  }
  metrics.add("zkp_usage_input_bytes_total", "Encrypted inputs of ended tasks", Type::Counter);
  for (const auto& [project, circuit, usage] : totals) {
    metrics.value(usage.input_bytes, {{"project", project.value}, {"circuit", circuit}});
  }
}

}  // namespace

base::Result<http::Response> UsageHandler::get(const http::Request& request) const {
  if (request.query_value("by") == "project") return get_projects(request);
  const Caller& caller = caller_of(request);
  const Day today = day_of(deps_.clock.now());
  ZKP_TRY(UsageFilter filter, usage_filter_of(request, today));
  const std::size_t limit = filter.limit++;  // An extra row shows that another page follows.
  ZKP_TRY(const auto page, deps_.store.usage(filter));
  ZKP_TRY(const auto circuits,
          deps_.store.usage({filter.project, filter.first, filter.last, false}));
  ZKP_TRY(const auto holdings, deps_.store.holdings(filter.project, filter.first));

  Usage total;
  for (const auto& [key, usage] : circuits.rows) total.add(usage);
  UsageRows rows;
  for (const auto& [key, usage] : page.rows) rows[key].usage = usage;
  std::set<std::string> files;
  for (const Holding& holding : holdings) {
    add_holding(holding, filter, today, rows);
    files.insert(holding.files.begin(), holding.files.end());
  }
  ZKP_TRY(const std::uint64_t stored_bytes, deps_.sizes.sum_of(files));

  ordered_json body{{"project", filter.project.value},    {"from", date_text(filter.first)},
                    {"to", date_text(filter.last)},       {"complete", page.is_complete},
                    {"stored_bytes", stored_bytes},       {"most_stored_bytes", max_project_bytes_},
                    {"total", usage_json(total, caller)}, {"usage", ordered_json::array()}};
  if (rows.size() > limit) {
    rows.erase(std::prev(rows.end()));
    body["next_cursor"] = cursor_after(rows.rbegin()->first);
  }
  for (const auto& [key, row] : rows) {
    ZKP_TRY(ordered_json json, row_json(key, row, caller, deps_.sizes));
    if (!filter.by_day) json.erase("day");
    if (!filter.by_day && row.holding != nullptr) {
      ZKP_CHECK(add_key_standing(row.holding->circuit, deps_.directory, json));
    }
    body["usage"].push_back(std::move(json));
  }
  return json_reply(200, body);
}

base::Result<http::Response> UsageHandler::get_projects(const http::Request& request) const {
  const Caller& caller = caller_of(request);
  if (!caller.sees_all_metrics) return only_for_operators();
  if (!request.query_value("project").value_or("").empty()) {
    return Error{ErrorCode::invalid_argument, "project: want none with by=project"};
  }
  ZKP_TRY(const UsageFilter period, period_of(request, day_of(deps_.clock.now())));
  ZKP_TRY(auto usage, deps_.store.usage_of_projects(period.first, period.last));
  ZKP_TRY(auto stored, stored_bytes(std::nullopt));
  std::uint64_t all_bytes = 0;
  for (const auto& [project, bytes] : stored) {
    usage.projects.try_emplace(project);
    all_bytes += bytes;
  }
  Usage total;
  for (const auto& [project, used] : usage.projects) total.add(used);

  ordered_json body{{"from", date_text(period.first)},    {"to", date_text(period.last)},
                    {"complete", usage.is_complete},      {"stored_bytes", all_bytes},
                    {"total", usage_json(total, caller)}, {"projects", ordered_json::array()}};
  auto row = usage.projects.upper_bound({cursor_of(request)});
  for (; row != usage.projects.end() && body["projects"].size() < period.limit; ++row) {
    ordered_json& json = body["projects"].emplace_back(ordered_json{{"project", row->first.value}});
    json.update(usage_json(row->second, caller));
    json["stored_bytes"] = stored[row->first];
  }
  if (row != usage.projects.end()) body["next_cursor"] = std::prev(row)->first.value;
  return json_reply(200, body);
}

base::Result<std::map<statement::ProjectId, std::uint64_t>> UsageHandler::stored_bytes(
    const std::optional<statement::ProjectId>& only) const {
  ZKP_TRY(const auto holdings, deps_.store.holdings(only, base::Time::max()));
  std::map<statement::ProjectId, std::set<std::string>> files;
  for (const Holding& holding : holdings) {
    files[holding.circuit.name.project].insert(holding.files.begin(), holding.files.end());
  }
  std::map<statement::ProjectId, std::uint64_t> bytes;
  for (const auto& [project, digests] : files) {
    ZKP_TRY(bytes[project], deps_.sizes.sum_of(digests));
  }
  return bytes;
}

base::Status UsageHandler::add_metrics(const std::optional<statement::ProjectId>& only,
                                       status::Metrics& metrics) const {
  ZKP_TRY(const auto totals, deps_.store.usage_totals(kMaxSeries, only));
  add_totals(totals, metrics);

  ZKP_TRY(const auto stored, stored_bytes(only));
  std::vector<std::pair<std::uint64_t, std::string>> largest;
  for (const auto& [project, bytes] : stored) largest.emplace_back(bytes, project.value);
  std::ranges::sort(largest, std::greater());
  largest.resize(std::min(largest.size(), kMaxSeries));
  metrics.add("zkp_usage_stored_bytes", "Files of the project's circuits, each counted once",
              status::Metrics::Type::Gauge);
  for (const auto& [bytes, project] : largest) metrics.value(bytes, {{"project", project}});
  return {};
}

}  // namespace zkp::cluster::gateway
