// The command `zkp usage`, which shows what a project has used of a network.
#include <fmt/format.h>

#include "apps/zkp/commands.h"
#include "cli/client/api_client.h"
#include "cli/views/views.h"

namespace zkp::apps {
namespace {

struct UsageOptions {
  ApiOptions api;
  std::string from, to, by = "circuit";
  PageOptions page;
  AnswerFormat format;
};

void declare_usage(CLI::App& command, UsageOptions& options) {
  command.footer("Example:\n  zkp usage --from 2027-01-01 --to 2027-01-31 --by day");
  command
      .add_option("--from", options.from, "The first day, in UTC. By default, 30 days are shown")
      ->type_name("DATE");
  command.add_option("--to", options.to, "The last day. By default, today")->type_name("DATE");
  command.add_option("--by", options.by, "A line for each circuit, or for each day and circuit")
      ->check(CLI::IsMember({"circuit", "day"}))
      ->capture_default_str();
  declare_page(command, options.page);
  add_answer_format(command, options.format);
  declare_api(command, options.api);
}

base::Status show_usage(const UsageOptions& options, const Environment& environment) {
  ZKP_TRY(const ApiClient api, ApiClient::open(options.api));
  const std::string target =
      fmt::format("/api/v1/usage?from={}&to={}&by={}&{}", encode_path(options.from),
                  encode_path(options.to), options.by, page_query(options.page));
  ZKP_TRY(const Json answer, api.call({.target = target, .stop = environment.stop}));
  print_page(options.format, answer, describe_usage);
  return {};
}

}  // namespace

void add_usage_command(CLI::App& app, Chosen& chosen) {
  add_command<UsageOptions>(app, chosen, "usage", "Show what the project has used", declare_usage,
                            show_usage);
}

}  // namespace zkp::apps
