// Implements `zkp projects`, which shows and sets each project's weight and quota of slots.
#include <optional>

#include <fmt/format.h>

#include "apps/zkp-network/commands.h"
#include "apps/zkp-network/operator_store.h"
#include "cli/command/network_commands.h"
#include "cli/output/page.h"
#include "cluster/client/views/views.h"
#include "cluster/store/network_clock.h"

namespace zkp::apps {
namespace {

using Allowances = std::map<statement::ProjectId, cluster::task::Allowance>;

struct ProjectsOptions : StoreOptions {
  std::string project;
  std::optional<std::uint64_t> weight, max_slots;
  cli::AnswerFormat format;
};

// A project exists if it has an API key or an allowance (a weight and a limit on slots).
base::Result<Allowances> read_projects(cluster::store::Store& store) {
  ZKP_TRY(Allowances projects, store.accounts().allowances());
  ZKP_TRY(const auto keys, store.accounts().api_keys(std::nullopt));
  for (const auto& key : keys) projects.try_emplace(key.project);
  projects.try_emplace(statement::kDefaultProject);
  return projects;
}

void print_projects(const Allowances& projects, const cli::AnswerFormat& format) {
  cli::Json answer{{"projects", cli::Json::array()}};
  for (const auto& [project, allowance] : projects) {
    cli::Json& json = answer["projects"].emplace_back(
        cli::Json{{"project", project.value}, {"weight", allowance.weight}});
    if (allowance.max_slots > 0) json["most_slots"] = allowance.max_slots;
  }
  cli::print_answer(format, answer, cluster::client::describe_projects);
}

base::Status list_projects(const ProjectsOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const auto store, open_store(options, environment));
  ZKP_TRY(const Allowances projects, read_projects(*store));
  print_projects(projects, options.format);
  return {};
}

base::Status set_project(const ProjectsOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const auto project, statement::ProjectId::parse(options.project));
  if (!options.weight && !options.max_slots) {
    return base::Error{base::ErrorCode::invalid_argument, "want --weight or --max-slots"};
  }
  ZKP_TRY(const auto store, open_store(options, environment));
  ZKP_TRY(Allowances projects, read_projects(*store));
  if (!projects.contains(project)) {
    fmt::print(stderr, "The project {} has no API key yet.\n", project.value);
  }
  const cluster::task::Allowance allowance{options.weight.value_or(projects[project].weight),
                                           options.max_slots.value_or(projects[project].max_slots)};
  ZKP_TRY(const base::Time now, cluster::store::read_network_time(store->clock()));
  ZKP_CHECK(store->accounts().set_allowance(project, allowance, author(), now));
  print_projects({{project, allowance}}, options.format);
  return {};
}

void declare_projects(CLI::App& command, ProjectsOptions& options) {
  cli::add_answer_format(command, options.format);
  declare_store(command, options);
}

void declare_allowance(CLI::App& command, ProjectsOptions& options) {
  command.add_option("project", options.project, "Its name")->required();
  command
      .add_option("--weight", options.weight,
                  "Busy projects get worker time in proportion to their weights. At first 1")
      ->check(CLI::Range(1, 1'000'000));
  command
      .add_option("--max-slots", options.max_slots,
                  "How many of its tasks may run at the same time. At first 0: no limit")
      ->check(CLI::Range(0, 1'000'000));
  declare_projects(command, options);
}

}  // namespace

void add_projects_commands(CLI::App& app, cli::Chosen& chosen) {
  CLI::App* group =
      cli::add_command_group(app, cli::kProjectsCommand.name, cli::kProjectsCommand.description);
  cli::add_command<ProjectsOptions>(*group, chosen, "list",
                                    "List the projects with their weights and limits",
                                    declare_projects, list_projects);
  cli::add_command<ProjectsOptions>(*group, chosen, "set", "Change a project's weight or limit",
                                    declare_allowance, set_project);
}

}  // namespace zkp::apps
