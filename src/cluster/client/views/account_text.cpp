// Formats a project's usage, the deletion of circuits, and the results of a batch (views.h).
#include <fmt/format.h>

#include "cluster/client/views/views.h"

namespace zkp::cluster::client {
namespace {

// Shows small sizes more precisely than bytes_text(), because inputs are often tiny.
std::string size_text(double bytes) {
  constexpr double kKib = 1024;
  return bytes < kKib * kKib ? fmt::format("{:.1f} KiB", bytes / kKib) : bytes_text(bytes);
}

std::vector<std::string> usage_line(std::string day, std::string circuit, const Json& usage,
                                    double stored_bytes) {
  const auto at = [&](const char* name) { return number_at(usage, name).value_or(0); };
  return {std::move(day),
          std::move(circuit),
          count_text(at("proofs")),
          count_text(at("failed")),
          count_text(at("cancelled")),
          fmt::format("{:.1f}", at("worker_seconds")),
          size_text(at("input_bytes")),
          stored_bytes > 0 ? size_text(stored_bytes) : ""};
}

Table usage_table(const char* subject) {
  return Table(
      {"DAY", subject, "PROOFS", "FAILED", "CANCELLED", "WORKER SECONDS", "INPUTS", "FILES"});
}

void add_period(const Json& page, Table& head) {
  head.add_value("Period",
                 fmt::format("{} to {} (UTC)", text_at(page, "from"), text_at(page, "to")));
  if (!flag_at(page, "complete")) head.add_value("Notice", "some tasks are not counted yet");
}

}  // namespace

std::string describe_usage_of_projects(const Json& page, std::size_t width) {
  Table head, table = usage_table("PROJECT");
  add_period(page, head);
  for (const Json& row : list_at(page, "projects"))
    table.add(
        usage_line("", text_at(row, "project"), row, number_at(row, "stored_bytes").value_or(0)));
  table.add(usage_line("", "total", member_at(page, "total"),
                       number_at(page, "stored_bytes").value_or(0)));
  return head.text(width) + "\n" + table.text(width);
}

std::string describe_usage(const Json& page, std::size_t width) {
  Table head, table = usage_table("CIRCUIT");
  head.add_value("Project", text_at(page, "project"));
  head.add_value("Stored now",
                 fmt::format("{} of {}", size_text(number_at(page, "stored_bytes").value_or(0)),
                             size_text(number_at(page, "most_stored_bytes").value_or(0))));
  add_period(page, head);
  for (const Json& row : list_at(page, "usage")) {
    const std::string circuit =
        text_at(row, "circuit") + (flag_at(row, "deleted") ? " (deleted)" : "");
    table.add(
        usage_line(text_at(row, "day"), circuit, row, number_at(row, "stored_bytes").value_or(0)));
  }
  table.add(usage_line("", "total", member_at(page, "total"), 0));
  return head.text(width) + "\n" + table.text(width);
}

std::string describe_deletion(const Json& deletion, std::size_t width) {
  Table table;
  table.add_value("Deleted", joined(list_at(deletion, "deleted")));
  table.add_value("Freed", size_text(number_at(deletion, "freed_bytes").value_or(0)));
  return table.text(width);
}

std::string describe_revocation(const Json& revocation, std::size_t width) {
  Table table;
  const bool is_revoked = flag_at(revocation, "revoked");
  table.add_value(is_revoked ? "Revoked" : "Usable again", joined(list_at(revocation, "circuits")));
  table.add_value("Key's SHA-256", text_at(revocation, "key_digest"));
  if (is_revoked) {
    table.add_value("Cancelled tasks", member_at(revocation, "cancelled_tasks").dump());
    table.add_value("Notice",
                    "Contracts and other verifiers with this key still accept its proofs.");
  }
  return table.text(width);
}

std::string describe_batch(const Json& batch, std::size_t width) {
  Table table({"INDEX", "TASK", "STATE", "CIRCUIT", "PROBLEM"});
  std::size_t index = 0;
  for (const Json& result : list_at(batch, "results")) {
    const Json& task = member_at(result, "task");
    std::string problem = text_at(member_at(result, "problem"), "detail");
    if (problem.empty()) problem = text_at(member_at(task, "error"), "message");
    for (const Json& warning : list_at(task, "warnings")) {
      problem += fmt::format("{}{}: {}", problem.empty() ? "warning: " : "; ",
                             text_at(warning, "pointer"), text_at(warning, "detail"));
    }
    table.add({std::to_string(index++), text_at(task, "task_id"),
               task.is_object() ? text_at(task, "status") : "refused", text_at(task, "circuit"),
               problem});
  }
  return table.text(width);
}

}  // namespace zkp::cluster::client
