#pragma once

#include <filesystem>

#include "cluster/client/doctor/findings.h"

namespace zkp::cluster::client {

// Checks what proofs on this machine need: a CPU, memory, and space in the folder of `zkp dev`.
Findings check_machine(const std::filesystem::path& data_folder);

// These rate a given amount of disk space or memory.
Diagnosis check_disk(const std::filesystem::path& folder, std::uint64_t free_bytes);
Diagnosis check_memory(std::uint64_t bytes);

}  // namespace zkp::cluster::client
