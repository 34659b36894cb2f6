// The command `zkp proof list`.
#include <fmt/format.h>

#include "apps/zkp/client/network_names.h"
#include "apps/zkp/client/task_result.h"
#include "apps/zkp/shared/commands.h"
#include "cluster/client/task_request.h"
#include "cluster/client/views/views.h"

namespace zkp::apps {
namespace {

struct ListOptions {
  cluster::client::ApiOptions api;
  std::string circuit, status, worker, created_after, created_before;
  std::vector<std::string> labels;
  cli::PageOptions page;
  cli::AnswerFormat format;
};

// Turns a day, or a time as the tables show it, into RFC 3339. The gateway checks the result.
std::string completed_time(std::string time) {
  constexpr std::size_t kDay = sizeof "2027-01-31" - 1, kSecond = sizeof "2027-01-31 09:00:00" - 1;
  if (time.size() == kDay) time += " 00:00:00";
  if (time.size() > kDay && time[kDay] == ' ') time[kDay] = 'T';
  return time.size() == kSecond ? time + "Z" : time;
}

std::string filter(const char* name, const std::string& value) {
  return value.empty() ? "" : fmt::format("&{}={}", name, cluster::client::encode_path(value));
}

base::Status list_tasks(const ListOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const cluster::client::Labels labels, cluster::client::parse_labels(options.labels));
  ZKP_TRY(const cluster::client::ApiClient api, cluster::client::ApiClient::open(options.api));
  const std::string filters =
      cluster::client::label_query(labels) + filter("worker_id", options.worker) +
      filter("created_after", completed_time(options.created_after)) +
      filter("created_before", completed_time(options.created_before)) +
      filter("status", options.status) + filter("circuit_type", options.circuit);
  for (cli::PageOptions wanted = options.page;;) {
    ZKP_TRY(const cli::Json page,
            api.call({.target = "/api/v1/proof?" + cluster::client::page_query(wanted) + filters,
                      .stop = environment.stop}));
    // One request examines a limited number of tasks, so an empty page need not be the last.
    wanted.cursor = cli::text_at(page, "next_cursor");
    if (cli::list_at(page, "tasks").empty() && !wanted.cursor.empty()) continue;
    warn_about_query(page);
    warn_of_keys(cli::list_at(page, "tasks"));
    cli::print_page(options.format, page, cluster::client::describe_tasks);
    return {};
  }
}

void declare_list(CLI::App& command, ListOptions& options) {
  command.footer(
      "A TIME is a day (2027-01-31) or a time (\"2027-01-31 09:00:00\") in UTC, or has its zone\n"
      "(2027-01-31T09:00:00+01:00).");
  command.add_option("--status", options.status, "Only tasks in this state")
      ->check(
          CLI::IsMember({"pending", "assigned", "running", "completed", "failed", "cancelled"}));
  command.add_option("--circuit", options.circuit, "Only tasks of this circuit")
      ->type_name(kCircuitType);
  cluster::client::declare_labels(command, options.labels, "Only tasks with this label");
  command.add_option("--worker", options.worker, "Only tasks whose latest attempt had this worker")
      ->check(cli::refuse_empty);
  command.add_option("--created-after", options.created_after, "Only tasks from this time on")
      ->type_name("TIME")
      ->check(cli::refuse_empty);
  command.add_option("--created-before", options.created_before, "Only tasks before this time")
      ->type_name("TIME")
      ->check(cli::refuse_empty);
  cli::declare_page(command, options.page);
  cli::add_answer_format(command, options.format);
  cluster::client::declare_api(command, options.api);
}

}  // namespace

void add_list_command(CLI::App& proof, cli::Chosen& chosen) {
  cli::add_command<ListOptions>(proof, chosen, "list", "List tasks, newest first", declare_list,
                                list_tasks);
}

}  // namespace zkp::apps
