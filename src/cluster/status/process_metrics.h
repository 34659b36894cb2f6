#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "cluster/status/metrics.h"

namespace zkp::cluster::status {

// The facts about a process from which every program derives some of its metrics.
struct Process {
  std::string version;
  std::filesystem::path data_folder;                // The free space of its disk is reported.
  std::vector<std::filesystem::path> certificates;  // The expiry of these PEM files is reported.
};

// Reads the files and the state of the disk. Leaves out what cannot be read.
Metrics process_metrics(const Process& process);

}  // namespace zkp::cluster::status
