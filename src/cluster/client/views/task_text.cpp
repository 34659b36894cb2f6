// Formats tasks and lists of tasks (views.h).
#include <fmt/format.h>

#include "cluster/client/views/views.h"

namespace zkp::cluster::client {
namespace {

std::string duration_at(const Json& object, const char* name) {
  const auto ms = number_at(object, name);
  return ms ? duration_text(*ms) : "";
}

std::string moment_at(const Json& object, const char* name) {
  const std::string time = time_text(text_at(object, name));
  return time.empty() ? "" : time + " UTC";
}

std::string state_of(const Json& task) {
  const std::string status = text_at(task, "status");
  const double progress = number_at(task, "progress").value_or(0);
  if (flag_at(task, "key_revoked")) return status + ", key revoked";
  if (flag_at(task, "key_insecure")) return status + ", key insecure";
  return status == "running" ? fmt::format("running, {:.0f}%", progress * 100) : status;
}

void add_attempts(const Json& task, Table& table) {
  const Json& history = list_at(task, "history");
  if (history.size() < 2) return;  // The other rows already describe a single attempt.
  for (const Json& attempt : history) {
    const std::string outcome = text_at(attempt, "outcome");
    table.add({fmt::format("Attempt {:.0f}", number_at(attempt, "attempt").value_or(0)),
               fmt::format("{}: {} {}", text_at(attempt, "worker_id"),
                           outcome.empty() ? "under way since" : outcome,
                           moment_at(attempt, outcome.empty() ? "assigned_at" : "ended_at"))});
  }
}

// Returns whether the text has a character from U+2000 to U+207F. Some of these are invisible,
// break the line, or make a terminal show the rest of it backwards.
bool has_format_characters(const std::string& text) {
  return text.contains("\xe2\x80") || text.contains("\xe2\x81");
}

void add_stages(const Json& task, Table& table) {
  std::string text;
  for (const char* stage :
       {"waiting", "key", "program", "witness", "proof", "verification", "storing"}) {
    const auto ms = number_at(member_at(task, "stages"), fmt::format("{}_ms", stage).c_str());
    if (!ms) continue;
    text += fmt::format("{}{} {}", text.empty() ? "" : ", ", stage,
                        *ms < 10 ? fmt::format("{:.1f} ms", *ms) : duration_text(*ms));
  }
  table.add_value("Stages", text);
  for (const auto& [title, name] :
       {std::pair("Prepared key", "key_prepared"), {"References", "references_used"}}) {
    if (task.contains(name)) table.add_value(title, flag_at(task, name) ? "used" : "not used");
  }
  std::string warning = text_at(task, "witness_time_warning");
  if (warning.empty() && flag_at(task, "witness_time_varies"))
    warning = "the time of the witness can depend on the inputs";
  table.add_value("Timing", text_at(task, "timing") + (warning.empty() ? "" : ", but " + warning));
}

}  // namespace

std::string labels_text(const Json& owner) {
  std::string text;
  for (const auto& [key, value] : member_at(owner, "labels").items()) {
    if (!value.is_string()) continue;
    const auto& word = value.get_ref<const std::string&>();
    const bool escapes = has_format_characters(word);
    const bool is_plain = !escapes && word.find_first_of(" \"") == std::string::npos;
    text +=
        fmt::format("{}{}={}", text.empty() ? "" : " ", key,
                    is_plain ? word : value.dump(-1, ' ', escapes, Json::error_handler_t::replace));
  }
  return text;
}

std::string describe_task(const Json& task, std::size_t width) {
  const Json& error = member_at(task, "error");
  const Json& result = member_at(task, "result");
  Table table;
  table.add_value("Task", text_at(task, "task_id"));
  table.add_value("State", state_of(task));
  table.add_value("Why", text_at(member_at(task, "waiting"), "message"));
  table.add_value("Error", text_at(error, "message"));
  table.add_value("What to do", text_at(error, "advice"));
  table.add_value("Circuit", text_at(task, "circuit"));
  table.add_value("Labels", labels_text(task));
  table.add_value("Submitted", moment_at(task, "created_at"));
  table.add_value("Kept until", moment_at(task, "expires_at"));
  table.add_value("Waited", duration_at(task, "queue_ms"));
  table.add_value("Proved in", duration_at(task, "prove_ms"));
  add_stages(task, table);
  table.add_value("Worker", text_at(task, "worker_id"));
  add_attempts(task, table);
  table.add_value("Trace", text_at(task, "trace_id"));
  table.add_value("Proof system", text_at(member_at(result, "proof"), "protocol"));
  const Json& named = member_at(result, "named_signals");
  std::string title = "Public signals";  // Only the first row has the title.
  if (!named.is_object()) table.add_value(title, joined(list_at(result, "public_signals")));
  for (const auto& [name, value] : named.items()) {
    if (value.is_string())
      table.add({std::exchange(title, ""), name + " = " + value.get<std::string>()});
  }
  return table.text(width);
}

std::string describe_tasks(const Json& page, std::size_t width) {
  Table table(
      {"TASK", "STATE", "CIRCUIT", "SUBMITTED (UTC)", "WAITED", "PROVED IN", "LABELS", "ERROR"});
  for (const Json& task : list_at(page, "tasks")) {
    table.add({text_at(task, "task_id"), state_of(task), text_at(task, "circuit"),
               time_text(text_at(task, "created_at")), duration_at(task, "queue_ms"),
               duration_at(task, "prove_ms"), labels_text(task),
               text_at(member_at(task, "error"), "message")});
  }
  return table.empty() ? "There are no tasks.\n" : table.text(width);
}

std::string finished_task_line(const Json& task) {
  std::string line =
      fmt::format("{}  {}  {:9}  {}", time_text(text_at(task, "completed_at")),
                  text_at(task, "task_id"), state_of(task), text_at(task, "circuit"));
  for (const std::string& more :
       {labels_text(task), text_at(member_at(task, "error"), "message")}) {
    if (!more.empty()) line += "  " + more;
  }
  return cli::printable(line) + "\n";
}

}  // namespace zkp::cluster::client
