// zkp powersoftau verify: phase 1 of a ceremony.
#include <fmt/format.h>

#include "apps/zkp/ceremony_report.h"
#include "apps/zkp/commands.h"
#include "apps/zkp/files.h"
#include "cli/output/table.h"
#include "prover/ceremony/verify_powers.h"

namespace zkp::apps {
namespace {

namespace ceremony = prover::ceremony;

struct VerifyPowersArguments {
  std::string ptau;
};

void print(const ceremony::PowersReport& report) {
  for (std::size_t i = report.contributions.size(); i-- > 0;) {
    const ceremony::PowersContribution& contribution = report.contributions[i];
    const auto& challenge =
        i == 0 ? report.first_challenge : report.contributions[i - 1].next_challenge;
    fmt::print("-------------------------\nContribution #{}: {}\n{}\n{}\n{}\n{}", i + 1,
               printable(contribution.parameters.name), hash_text("Challenge: ", challenge),
               hash_text("Response Hash: ", contribution.response),
               hash_text("Next Challenge: ", contribution.next_challenge),
               beacon_text(contribution.parameters));
  }
  fmt::print("-------------------------\n");
  if (report.power < report.ceremony_power) {
    fmt::print(
        "Truncated from 2^{1} to 2^{0} powers: the hashes of the contributions do not cover this "
        "file\n",
        report.power, report.ceremony_power);
  }
  if (!report.is_prepared) fmt::print("Not prepared for phase 2\n");
  fmt::print("OK: the powers of tau are valid\n");
}

base::Status verify_powers(const VerifyPowersArguments& arguments, const Environment& environment) {
  ZKP_TRY(const auto ptau, UserFile::open(arguments.ptau, Kind::ptau));
  ceremony::PowersReport report;
  {
    ProgressLine progress("verify");
    ZKP_TRY_FILE(report, arguments.ptau,
                 ceremony::verify_powers(ptau.bytes(), {.kernels = environment.kernels,
                                                        .random = environment.random,
                                                        .stop = environment.stop,
                                                        .progress = progress.listener()}));
  }
  print(report);
  return {};
}

}  // namespace

void add_powersoftau_commands(CLI::App& app, Chosen& chosen) {
  CLI::App* group = add_command_group(app, "powersoftau", "Powers of tau (.ptau)");
  add_command<VerifyPowersArguments>(
      *group, chosen, "verify",
      "Verify that a file is the result of a ceremony; exit status 0 if it is valid",
      [](CLI::App& command, VerifyPowersArguments& arguments) {
        command.add_option("ptau", arguments.ptau, "Powers of tau (.ptau)")->required();
      },
      verify_powers);
}

}  // namespace zkp::apps
