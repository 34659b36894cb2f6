// The command `zkp usage`, which shows what a project has used of a network.
#include <fmt/format.h>

#include "apps/zkp/shared/commands.h"
#include "cluster/client/api_client.h"
#include "cluster/client/views/views.h"

namespace zkp::apps {
namespace {

struct UsageOptions {
  cluster::client::ApiOptions api;
  std::string from, to, by = "circuit";
  cli::PageOptions page;
  cli::AnswerFormat format;
};

void declare_usage(CLI::App& command, UsageOptions& options) {
  command
      .add_option("--from", options.from, "The first day, in UTC. By default, 30 days are shown")
      ->type_name("DATE");
  command.add_option("--to", options.to, "The last day. By default, today")->type_name("DATE");
  command
      .add_option("--by", options.by,
                  "A line for each circuit, for each day and circuit, or for each project")
      ->check(CLI::IsMember({"circuit", "day", "project"}))
      ->capture_default_str();
  cli::declare_page(command, options.page);
  cli::add_answer_format(command, options.format);
  cluster::client::declare_api(command, options.api);
}

base::Status show_usage(const UsageOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const cluster::client::ApiClient api, cluster::client::ApiClient::open(options.api));
  const std::string target = fmt::format("/api/v1/usage?from={}&to={}&by={}&{}",
                                         cluster::client::encode_path(options.from),
                                         cluster::client::encode_path(options.to), options.by,
                                         cluster::client::page_query(options.page));
  ZKP_TRY(const cli::Json answer, api.call({.target = target, .stop = environment.stop}));
  cli::print_page(options.format, answer,
                  options.by == "project" ? cluster::client::describe_usage_of_projects
                                          : cluster::client::describe_usage);
  return {};
}

}  // namespace

void add_usage_command(CLI::App& app, cli::Chosen& chosen) {
  cli::add_command<UsageOptions>(app, chosen, "usage", "Show what the project has used",
                                 declare_usage, show_usage);
}

}  // namespace zkp::apps
