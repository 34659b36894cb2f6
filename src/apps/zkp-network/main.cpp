// zkp-network runs those commands of `zkp` that need gRPC or a database.
#include "apps/zkp-network/commands.h"
#include "cli/program/program.h"

int main(int argc, char** argv) {
  zkp::apps::return_freed_memory();
  return zkp::apps::run_command(argc, argv, [](CLI::App& app, zkp::apps::Chosen& chosen) {
    add_dev_command(app, chosen);
    add_cluster_commands(app, chosen);
    add_keys_commands(app, chosen);
    add_projects_commands(app, chosen);
    add_storage_commands(app, chosen);
  });
}
