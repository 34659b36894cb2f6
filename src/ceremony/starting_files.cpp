#include "ceremony/starting_files.h"

#include <fmt/format.h>

namespace zkp::ceremony {

std::map<std::string, FileDigest> starting_files(const Beginning& beginning) {
  std::map<std::string, FileDigest> files;
  for (std::size_t i = 0; i < beginning.circuits.size(); ++i) {
    const FileNames names(beginning, i);
    files[names.after(0)] = beginning.circuits[i].first;
    if (beginning.phase == Phase::key) files[names.r1cs()] = beginning.circuits[i].r1cs;
    if (const auto& wasm = beginning.circuits[i].wasm) files[names.wasm()] = *wasm;
  }
  if (beginning.phase == Phase::key) files[kPowersFile] = beginning.powers;
  return files;
}

base::Error damaged_starting_file(const std::filesystem::path& path) {
  return {base::ErrorCode::data_loss,
          fmt::format(
              "{} is missing or damaged, so the ceremony cannot be verified. Copy it from a "
              "backup, or from another folder that `zkp ceremony init` makes from the same files",
              path.string())};
}

}  // namespace zkp::ceremony
