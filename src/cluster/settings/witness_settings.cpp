#include "cluster/settings/witness_settings.h"

#include "cli/program/program.h"

namespace zkp::cluster::settings {

void add_witness_settings(CLI::App& app, WitnessSettings& settings) {
  cli::add_setting(app, "witness-time-s", settings.time_s,
                   "Maximum run time of a circuit's witness program, in seconds")
      ->check(CLI::Range(1, 86'400));
  cli::add_setting(
      app, "witness-memory-mib", settings.memory_mib,
      "Maximum memory of a circuit's witness program, in MiB. 0: one slot's part of the worker's "
      "memory, but at most half of it, and at most 2048")
      ->check(CLI::Range(0, 4096));
}

}  // namespace zkp::cluster::settings
