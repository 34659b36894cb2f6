// zkp r1cs info
#include <fmt/format.h>

#include "apps/zkp/commands.h"
#include "apps/zkp/files.h"
#include "prover/formats/r1cs.h"

namespace zkp::apps {
namespace {

struct InfoArguments {
  std::string r1cs = "circuit.r1cs";
};

base::Status info(const InfoArguments& arguments, const Environment& /*environment*/) {
  ZKP_TRY(const auto file, UserFile::open(arguments.r1cs, Kind::r1cs));
  ZKP_TRY_FILE(const auto system, arguments.r1cs, prover::formats::read_r1cs(file.bytes()));
  fmt::print(
      "Curve: bn-128\n"
      "# of Wires: {}\n"
      "# of Constraints: {}\n"
      "# of Private Inputs: {}\n"
      "# of Public Inputs: {}\n"
      "# of Labels: {}\n"
      "# of Outputs: {}\n",
      system.wire_count, system.constraint_count(), system.private_input_count,
      system.public_input_count, system.label_count, system.public_output_count);
  return {};
}

}  // namespace

void add_r1cs_commands(CLI::App& app, Chosen& chosen) {
  CLI::App* group = add_command_group(app, "r1cs", "Constraint systems (.r1cs)");
  add_command<InfoArguments>(
      *group, chosen, "info", "Print the number of wires, constraints and signals",
      [](CLI::App& command, InfoArguments& arguments) {
        add_file_argument(command, "r1cs", arguments.r1cs, "Constraint system (.r1cs)");
      },
      info);
}

}  // namespace zkp::apps
