#pragma once

#include <filesystem>
#include <stop_token>
#include <string>
#include <vector>

#include "cli/output/answer.h"
#include "cluster/client/api_client.h"

namespace zkp::cluster::client {

// Holds the result of one check of `zkp doctor`.
struct Diagnosis {
  enum class Level { ok, skipped, warning, error };

  std::string check;  // The name of the check, in one or two words.
  Level level = Level::ok;
  std::string message;      // A description of what was found.
  std::string advice = {};  // The way to fix the problem.
};
using Findings = std::vector<Diagnosis>;

// Returns {"healthy": true if no errors, "checks": [{"check", "level", "message", "advice"}]}.
cli::Json findings_json(const Findings& findings);
std::string describe_findings(const cli::Json& answer, std::size_t width);

// Checks what proofs on this machine need: a CPU, memory, and space in the folder of `zkp dev`.
Findings check_machine(const std::filesystem::path& data_folder);

// These rate a given amount of disk space or memory.
Diagnosis check_disk(const std::filesystem::path& folder, std::uint64_t free_bytes);
Diagnosis check_memory(std::uint64_t bytes);

// Checks whether this machine can use the network, and which problems the network reports. If a
// failed check makes later ones pointless, they are skipped.
Findings check_network(const ApiOptions& options, const std::stop_token& stop);

}  // namespace zkp::cluster::client
