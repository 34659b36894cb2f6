#pragma once

#include "cli/command/command.h"

namespace zkp::apps {

// Each function adds its commands to its first argument. Parsing the command line stores the
// selected one in `chosen`. REQUIRES: `chosen` outlives the parsing.
void add_project_commands(CLI::App& app, cli::Chosen& chosen);
void add_prove_command(CLI::App& app, cli::Chosen& chosen);
void add_proof_system_commands(CLI::App& app, cli::Chosen& chosen);
void add_setup_command(CLI::App& proof_system, cli::Chosen& chosen);
void add_zkey_commands(CLI::App& app, cli::Chosen& chosen);
void add_wtns_commands(CLI::App& app, cli::Chosen& chosen);
void add_signal_commands(CLI::App& wtns, cli::Chosen& chosen);
void add_key_ceremony_commands(CLI::App& zkey, cli::Chosen& chosen);
// REQUIRES: `zkey` already has the group `export`.
void add_key_exchange_commands(CLI::App& zkey, cli::Chosen& chosen);
void add_prepare_command(CLI::App& zkey, cli::Chosen& chosen);
void add_powersoftau_commands(CLI::App& app, cli::Chosen& chosen);
void add_r1cs_commands(CLI::App& app, cli::Chosen& chosen);
void add_circuit_check_command(CLI::App& r1cs, cli::Chosen& chosen);
void add_file_commands(CLI::App& app, cli::Chosen& chosen);
void add_audit_command(CLI::App& app, cli::Chosen& chosen);
void add_export_command(CLI::App& app, cli::Chosen& chosen);

// Adds the commands that work on local files, under their titles. The WebAssembly build has only these.
inline void add_commands_for_files(CLI::App& app, cli::Chosen& chosen) {
  add_project_commands(app, chosen);
  for (CLI::App* command : app.get_subcommands([](CLI::App*) { return true; }))
    command->group("Work in a project");
  add_proof_system_commands(app, chosen);
  add_zkey_commands(app, chosen);
  add_wtns_commands(app, chosen);
  add_powersoftau_commands(app, chosen);
  add_r1cs_commands(app, chosen);
  add_file_commands(app, chosen);
  add_audit_command(app, chosen);
  add_export_command(app, chosen);
  for (CLI::App* command : app.get_subcommands([](CLI::App*) { return true; })) {
    if (command->get_group() == "Commands") command->group("Work with files, like snarkjs");
    cli::add_report_option(*command);
  }
}

// These add the commands of `zkp ceremony`: for its organiser, and for everybody else.
void add_organiser_commands(CLI::App& ceremony, cli::Chosen& chosen);
void add_participant_commands(CLI::App& ceremony, cli::Chosen& chosen);

void add_proof_commands(CLI::App& app, cli::Chosen& chosen);
void add_submit_command(CLI::App& proof, cli::Chosen& chosen);
void add_list_command(CLI::App& proof, cli::Chosen& chosen);
void add_results_command(CLI::App& proof, cli::Chosen& chosen);
void add_circuit_commands(CLI::App& app, cli::Chosen& chosen);
void add_usage_command(CLI::App& app, cli::Chosen& chosen);
void add_webhook_commands(CLI::App& app, cli::Chosen& chosen);
void add_certs_commands(CLI::App& app, cli::Chosen& chosen);
void add_receipt_commands(CLI::App& app, cli::Chosen& chosen);
void add_operator_commands(CLI::App& app, cli::Chosen& chosen);
void add_bench_commands(CLI::App& app, cli::Chosen& chosen);
void add_top_command(CLI::App& app, cli::Chosen& chosen);
void add_doctor_command(CLI::App& app, cli::Chosen& chosen);
void add_completion_command(CLI::App& app, cli::Chosen& chosen);

}  // namespace zkp::apps
