// zkp-network runs those commands of `zkp` that need gRPC or a database.
#include "apps/zkp-network/commands.h"
#include "cli/program/program.h"

int main(int argc, char** argv) {
  zkp::cli::return_freed_memory();
  return zkp::cli::run_command(argc, argv, [](CLI::App& app, zkp::cli::Chosen& chosen) {
    zkp::apps::add_dev_command(app, chosen);
    zkp::apps::add_cluster_commands(app, chosen);
    zkp::apps::add_built_in_key_commands(app, chosen);
    zkp::apps::add_keys_commands(app, chosen);
    zkp::apps::add_projects_commands(app, chosen);
    zkp::apps::add_storage_commands(app, chosen);
  });
}
