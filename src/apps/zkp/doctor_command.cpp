// zkp doctor
#include <algorithm>
#include <iterator>

#include "apps/zkp/commands.h"
#include "cli/doctor/machine_checks.h"
#include "cli/doctor/network_checks.h"
#include "cli/program/machine.h"

namespace zkp::apps {
namespace {

struct DoctorOptions {
  ApiOptions api;
  AnswerFormat format;
};

base::Status examine(const DoctorOptions& options, const Environment& environment) {
  Findings findings = check_network(options.api, environment.stop);
  std::ranges::move(check_machine(default_data_dir()), std::back_inserter(findings));
  const Json answer = findings_json(findings);
  print_answer(options.format, answer, describe_findings);
  if (flag_at(answer, "healthy")) return {};
  return base::Error{base::ErrorCode::failed_precondition, "something is wrong, see above"};
}

}  // namespace

void add_doctor_command(CLI::App& app, Chosen& chosen) {
  add_command<DoctorOptions>(
      app, chosen, "doctor", "Find out what is wrong, and how to repair it",
      [](CLI::App& command, DoctorOptions& options) {
        command.footer(
            "Checks the settings, the connection, the network and this machine. Exit status 1 if "
            "there\n"
            "is an error. An API key with the role admin shows problems of the whole network.");
        add_answer_format(command, options.format);
        declare_api(command, options.api);
      },
      examine);
}

}  // namespace zkp::apps
