// The command `zkp doctor`, which checks this machine and the connection to a network.
#include <algorithm>
#include <iterator>

#include "apps/zkp/shared/commands.h"
#include "cli/program/machine.h"
#include "cluster/client/doctor/checks.h"

namespace zkp::apps {
namespace {

struct DoctorOptions {
  cluster::client::ApiOptions api;
  cli::AnswerFormat format;
};

base::Status examine(const DoctorOptions& options, const cli::Environment& environment) {
  cluster::client::Findings findings =
      cluster::client::check_network(options.api, environment.stop);
  std::ranges::move(cluster::client::check_machine(cli::default_data_dir()),
                    std::back_inserter(findings));
  const cli::Json answer = cluster::client::findings_json(findings);
  cli::print_answer(options.format, answer, cluster::client::describe_findings);
  if (cli::flag_at(answer, "healthy")) return {};
  return base::Error{base::ErrorCode::failed_precondition, "something is wrong, see above"};
}

}  // namespace

void add_doctor_command(CLI::App& app, cli::Chosen& chosen) {
  cli::add_command<DoctorOptions>(
      app, chosen, "doctor", "Find out what is wrong, and how to repair it",
      [](CLI::App& command, DoctorOptions& options) {
        command.footer(
            "Checks the settings, the connection, the network and this machine. Exit status 1 if "
            "there\n"
            "is an error. An API key with the role admin shows problems of the whole network.");
        cli::add_answer_format(command, options.format);
        cluster::client::declare_api(command, options.api);
      },
      examine);
}

}  // namespace zkp::apps
