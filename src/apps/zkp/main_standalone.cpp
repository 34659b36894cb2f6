// The program zkp for macOS and Windows. It has only the commands for files.
#include "apps/zkp/only_files.h"
#include "base/os/process.h"

int main(int argc, char** argv) {
  zkp::base::prepare_standard_streams();
  // Forbid core dumps, because commands hold inputs, witnesses and a ceremony's secrets.
  zkp::base::forbid_core_dumps_by_default();
  return zkp::apps::run_commands_for_files(argc, argv, "out of memory");
}
