// Formats the screen of `zkp top` (views.h).
#include <set>

#include <fmt/format.h>

#include "cluster/client/views/views.h"

namespace zkp::cluster::client {
namespace {

// Returns the latest number in a series, which has null for intervals in which nothing happened.
std::optional<double> latest(const Json& series) {
  for (std::size_t i = series.size(); i-- > 0;) {
    if (series[i].is_number()) return series[i].get<double>();
  }
  return {};
}

double sum(const Json& series) {
  double total = 0;
  for (const Json& value : series) total += value.is_number() ? value.get<double>() : 0;
  return total;
}

std::string latency_text(const Json& percentiles, const char* name) {
  const auto ms = number_at(percentiles, name);
  return ms ? duration_text(*ms) : "";
}

void add_capacity(const Json& cluster, Table& table) {
  const Json& capacity = member_at(cluster, "capacity");
  const std::string leader = text_at(cluster, "leader_id");
  table.add_value("Leader", leader.empty() ? "none" : leader);
  table.add_value("Workers", fmt::format("{}; {:.0f} of {:.0f} slots in use",
                                         list_at(cluster, "workers").size(),
                                         number_at(capacity, "used").value_or(0),
                                         number_at(capacity, "total").value_or(0)));
  table.add_value("Queue",
                  count_text(number_at(cluster, "queue_depth").value_or(0)) + " tasks wait");
}

// The last interval is not over yet, so the rate comes from the one before it.
void add_rates(const Json& statistics, Table& table) {
  const Json& completed = list_at(statistics, "completed");
  const double step_s = number_at(statistics, "step_s").value_or(0);
  if (completed.size() < 2 || step_s <= 0) return;
  const Json& last = completed[completed.size() - 2];
  table.add_value(
      "Proofs",
      fmt::format("{:.1f} per second; {} completed and {} failed in {}",
                  (last.is_number() ? last.get<double>() : 0) / step_s, count_text(sum(completed)),
                  count_text(sum(list_at(statistics, "failed"))),
                  duration_text(static_cast<double>(completed.size()) * step_s * 1000)));
  const Json& latency = member_at(statistics, "latency_ms");
  const auto p50 = latest(list_at(latency, "p50")), p95 = latest(list_at(latency, "p95"));
  if (p50 && p95) {
    table.add_value("Latency",
                    fmt::format("{} (median), {} (95%)", duration_text(*p50), duration_text(*p95)));
  }
}

std::string circuits_text(const Json& statistics, std::size_t width) {
  Table table({"CIRCUIT", "COMPLETED", "FAILED", "MEDIAN", "95%"});
  for (const Json& circuit : list_at(statistics, "circuits")) {
    const Json& prove = member_at(circuit, "prove_ms");
    table.add({text_at(circuit, "circuit_type"),
               count_text(number_at(circuit, "completed").value_or(0)),
               count_text(number_at(circuit, "failed").value_or(0)), latency_text(prove, "p50"),
               latency_text(prove, "p95")});
  }
  return table.text(width);
}

}  // namespace

std::string describe_activity(const Json& answers, std::size_t width) {
  const Json& cluster = member_at(answers, "cluster");
  const Json& statistics = member_at(answers, "statistics");
  const Json& running = member_at(answers, "running");
  Table summary;
  if (cluster.is_object()) add_capacity(cluster, summary);
  if (statistics.is_object()) add_rates(statistics, summary);
  std::set<std::string> reasons;
  for (const Json* const answer : {&cluster, &statistics, &running}) {
    if (answer->is_string()) reasons.insert(answer->get<std::string>());
  }
  for (const std::string& reason : reasons) summary.add_value("Not shown", reason);
  std::string text = summary.text(width);
  const auto add = [&](const std::string& part) {
    if (!part.empty()) text += "\n" + part;
  };
  add(describe_problems(cluster, width));
  if (cluster.is_object()) add(describe_workers(cluster, width));
  add(circuits_text(statistics, width));
  if (!list_at(running, "tasks").empty()) add(describe_tasks(running, width));
  return text;
}

}  // namespace zkp::cluster::client
