// The command `zkp top`, which shows what the network is doing.
#include <future>
#include <unistd.h>

#include <fmt/format.h>

#include "apps/zkp/shared/commands.h"
#include "cli/output/live_screen.h"
#include "cli/output/table.h"
#include "cluster/client/api_client.h"
#include "cluster/client/views/views.h"

namespace zkp::apps {
namespace {

struct TopOptions {
  cluster::client::ApiOptions api;
  std::string period = "15m";
  bool once = false;
  cli::AnswerFormat format;
};

// Returns the answer, or a text that says why there is none. An API key may allow only some calls.
cli::Json ask(const cluster::client::ApiClient& api, const std::string& target,
              const std::stop_token& stop) {
  auto answer = api.call_once({.target = target, .timeout_s = 10, .stop = stop});
  return answer.ok() ? *std::move(answer) : cli::Json(answer.error().message);
}

cli::Json look(const cluster::client::ApiClient& api, const TopOptions& options,
               const std::stop_token& stop) {
  const auto begin = [&](const std::string& target) {
    return std::async(std::launch::async, [&api, &stop, target] { return ask(api, target, stop); });
  };
  auto cluster = begin("/api/v1/cluster"), running = begin("/api/v1/proof?status=running&limit=10");
  auto statistics = begin("/api/v1/statistics?period=" + options.period);
  return {{"cluster", cluster.get()}, {"statistics", statistics.get()}, {"running", running.get()}};
}

base::Status show_activity(const TopOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const cluster::client::ApiClient api, cluster::client::ApiClient::open(options.api));
  const bool live = !options.once && !options.format.json && isatty(STDOUT_FILENO) == 1 &&
                    isatty(STDIN_FILENO) == 1;
  if (!live) {
    // Without a network, there is nothing to show but this error.
    ZKP_CHECK(api.call_once({.target = "/health", .stop = environment.stop}));
    cli::print_answer(options.format, look(api, options, environment.stop),
                      cluster::client::describe_activity);
    return {};
  }
  constexpr std::chrono::seconds kPause{1};
  const cli::LiveScreen screen;
  do {
    const cli::Json answers = look(api, options, environment.stop);
    screen.show(fmt::format("zkp top  {}  {} UTC  (q: quit)\n\n{}", options.api.url,
                            cli::time_text(base::to_rfc3339(base::SystemClock().now())),
                            cluster::client::describe_activity(answers, cli::output_width())));
  } while (screen.wait(kPause, environment.stop));
  return {};
}

}  // namespace

void add_top_command(CLI::App& app, cli::Chosen& chosen) {
  cli::add_command<TopOptions>(
      app, chosen, "top", "Show what the network is doing, until you press q",
      [](CLI::App& command, TopOptions& options) {
        command.add_option("--period", options.period, "How far back the statistics go")
            ->check(CLI::IsMember({"15m", "1h", "6h", "24h"}))
            ->capture_default_str();
        command.add_flag("--once", options.once, "Print it once, and end");
        cli::add_answer_format(command, options.format);
        cluster::client::declare_api(command, options.api);
      },
      show_activity);
}

}  // namespace zkp::apps
