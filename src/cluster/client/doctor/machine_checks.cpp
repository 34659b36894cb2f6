#include "cluster/client/doctor/machine_checks.h"

#include <fmt/format.h>

#include "cli/program/machine.h"
#include "prover/math/kernels/kernels.h"

namespace zkp::cluster::client {
namespace {

using Level = Diagnosis::Level;

Diagnosis check_cpu() {
  const auto kernels = prover::math::choose_kernels();
  if (!kernels.ok()) {
    return {"CPU", Level::error, kernels.error().message, "Unset ZKP_KERNELS, or correct it"};
  }
  return {"CPU", Level::ok,
          fmt::format("{} cores, kernels {}", cli::core_count(), (*kernels)->name)};
}

// Checks the free space on the disk that holds the folder, or will hold it once it is created.
Diagnosis check_data_folder(std::filesystem::path folder) {
  std::error_code error;
  const std::filesystem::path wanted = folder;
  while (!std::filesystem::exists(folder, error) && folder.has_relative_path()) {
    folder = folder.parent_path();
  }
  const auto space = std::filesystem::space(folder, error);
  if (error) return {"disk", Level::error, folder.native() + ": " + error.message()};
  return check_disk(wanted, space.available);
}

}  // namespace

Diagnosis check_disk(const std::filesystem::path& folder, std::uint64_t free_bytes) {
  constexpr std::uint64_t kMinBytes = std::uint64_t{1} << 30;
  const std::string message = fmt::format(
      "{} free for {}", cli::bytes_text(static_cast<double>(free_bytes)), folder.native());
  if (free_bytes >= kMinBytes) return {"disk", Level::ok, message};
  return {"disk", free_bytes < kMinBytes / 10 ? Level::error : Level::warning, message,
          "Delete files, or run `zkp dev --data-dir` with a folder on another disk. Tasks and keys "
          "need space"};
}

Diagnosis check_memory(std::uint64_t bytes) {
  constexpr std::uint64_t kMinBytes = std::uint64_t{2} << 30;
  const std::string message = cli::bytes_text(static_cast<double>(bytes));
  if (bytes >= kMinBytes) return {"memory", Level::ok, message};
  return {"memory", Level::warning, message,
          "Circuits with more than about a million constraints need a worker with more memory"};
}

Findings check_machine(const std::filesystem::path& data_folder) {
  return {check_cpu(), check_memory(cli::usable_memory_bytes()), check_data_folder(data_folder)};
}

}  // namespace zkp::cluster::client
