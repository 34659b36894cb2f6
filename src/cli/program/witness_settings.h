#pragma once

#include <algorithm>
#include <cstdint>

#include <CLI/CLI.hpp>

namespace zkp::apps {

// Limits for the witness programs of registered circuits.
struct WitnessSettings {
  unsigned time_s = 600;
  std::uint64_t memory_mib = 0;  // 0: the default

  [[nodiscard]] std::uint64_t memory_bytes(std::uint64_t of_worker, unsigned slots) const {
    const std::uint64_t of_slot = of_worker / std::max(2U, slots);
    return memory_mib > 0 ? memory_mib << 20 : std::min(std::uint64_t{2} << 30, of_slot);
  }
};
void add_witness_settings(CLI::App& app, WitnessSettings& settings);

}  // namespace zkp::apps
