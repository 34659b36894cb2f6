#pragma once

#include <algorithm>
#include <cstdint>

#include <CLI/CLI.hpp>

namespace zkp::cluster::settings {

// Holds the limits for the witness programs of registered circuits.
struct WitnessSettings {
  unsigned time_s = 600;
  std::uint64_t memory_mib = 0;  // 0 selects a limit from the worker's memory.

  [[nodiscard]] std::uint64_t memory_bytes(std::uint64_t worker_bytes, unsigned slots) const {
    const std::uint64_t slot_bytes = worker_bytes / std::max(2U, slots);
    return memory_mib > 0 ? memory_mib << 20 : std::min(std::uint64_t{2} << 30, slot_bytes);
  }
  // Only an unrolled program is uniform, so a large one may take more than a slot's part for that.
  [[nodiscard]] std::uint64_t unrolling_bytes(std::uint64_t worker_bytes) const {
    return memory_mib > 0 ? memory_mib << 20 : worker_bytes / 2;
  }
};
void add_witness_settings(CLI::App& app, WitnessSettings& settings);

}  // namespace zkp::cluster::settings
