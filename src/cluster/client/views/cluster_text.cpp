// Formats coordinators, workers, problems, API keys, projects and the audit log (views.h).
#include <fmt/format.h>

#include "cluster/client/views/views.h"

namespace zkp::cluster::client {
namespace {

std::string whole_number_at(const Json& object, const char* name) {
  const auto number = number_at(object, name);
  return number ? fmt::format("{:.0f}", *number) : "";
}

// Returns why a worker gets fewer tasks or none, or an empty string.
std::string reason_of(const Json& worker) {
  const std::string reason = text_at(worker, "reason"), condition = text_at(worker, "condition");
  const bool is_unwell = condition != "healthy" && text_at(worker, "state") != "dead";
  return reason.empty() && is_unwell ? condition : reason;
}

}  // namespace

std::string describe_cluster(const Json& cluster, std::size_t width) {
  Table nodes({"COORDINATOR", "ROLE", "TERM", "PROBLEM"});
  for (const Json& node : list_at(cluster, "coordinators")) {
    nodes.add({text_at(node, "id"), text_at(node, "role"), whole_number_at(node, "term"),
               text_at(node, "problem")});
  }
  Table members({"MEMBER", "RAFT", "WORKERS", "HTTP", "VOTES"});
  for (const Json& member : list_at(cluster, "members")) {
    members.add({text_at(member, "id"), text_at(member, "raft_address"),
                 text_at(member, "worker_address"), text_at(member, "http_address"),
                 flag_at(member, "voter") ? "yes" : "no, stand-by"});
  }
  return nodes.text(width) + (members.empty() ? "" : "\n" + members.text(width));
}

std::string describe_workers(const Json& cluster, std::size_t width) {
  Table table(
      {"WORKER", "STATE", "SLOTS", "MEMORY", "KERNELS", "VERSION", "PROOF SYSTEMS", "REASON"});
  for (const Json& worker : list_at(cluster, "workers")) {
    const auto memory = number_at(worker, "memory_bytes");
    table.add({text_at(worker, "id"), text_at(worker, "state"),
               fmt::format("{:.0f} of {:.0f}", number_at(worker, "used").value_or(0),
                           number_at(worker, "slots").value_or(0)),
               memory ? bytes_text(*memory) : "", text_at(worker, "kernels"),
               text_at(worker, "version"), joined(list_at(worker, "proof_systems")),
               reason_of(worker)});
  }
  return table.empty() ? "There are no workers.\n" : table.text(width);
}

std::string describe_problems(const Json& cluster, std::size_t width) {
  Table table;
  for (const Json& problem : list_at(cluster, "problems")) {
    table.add({text_at(problem, "severity"), text_at(problem, "message")});
    table.add_value("", text_at(problem, "advice"));
  }
  return table.text(width);
}

std::string describe_keys(const Json& list, std::size_t width) {
  Table table({"ID", "PROJECT", "ROLE", "REQUESTS/S", "MAX PENDING", "CREATED (UTC)",
               "REVOKED (UTC)", "LABEL"});
  for (const Json& key : list_at(list, "keys")) {
    const char* const right = key.contains("all_metrics") ? "+metrics" : "";
    table.add({text_at(key, "id"), text_at(key, "project"), text_at(key, "role") + right,
               whole_number_at(key, "requests_per_second"), whole_number_at(key, "most_pending"),
               time_text(text_at(key, "created_at")), time_text(text_at(key, "revoked_at")),
               text_at(key, "label")});
  }
  return table.empty() ? "There are no API keys.\n" : table.text(width);
}

std::string describe_projects(const Json& list, std::size_t width) {
  Table table({"PROJECT", "WEIGHT", "MAX SLOTS"});
  for (const Json& project : list_at(list, "projects")) {
    table.add({text_at(project, "project"), whole_number_at(project, "weight"),
               whole_number_at(project, "most_slots")});
  }
  return table.text(width);
}

std::string describe_audit_log(const Json& log, std::size_t width) {
  Table table({"TIME (UTC)", "WHO", "PROJECT", "CHANGE"});
  for (const Json& entry : list_at(log, "entries")) {
    table.add({time_text(text_at(entry, "at")), text_at(entry, "author"), text_at(entry, "project"),
               text_at(entry, "change")});
  }
  return table.empty() ? "Nothing was changed yet.\n" : table.text(width);
}

}  // namespace zkp::cluster::client
