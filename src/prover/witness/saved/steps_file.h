#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>

#include "base/crypto/sha256.h"
#include "base/result.h"
#include "prover/witness/unrolled/steps.h"

// Unrolled programs on disk. Only for files that this machine wrote itself: their checksum finds damage,
// not manipulation.
namespace zkp::prover::witness {

// Saves the steps of the program with this digest of its .wasm. Errors: see base/os/file.h.
base::Status save_steps(const std::filesystem::path& folder, const base::Sha256Digest& program,
                        const Steps& steps);

// Removes the files that were not used for the longest time, until the others have at most this size.
void trim_steps(const std::filesystem::path& folder, std::uint64_t max_bytes);

// not_found if there are none; data_loss if the file is damaged or of another version of this code.
base::Result<std::shared_ptr<const Steps>> load_steps(const std::filesystem::path& folder,
                                                      const base::Sha256Digest& program);

}  // namespace zkp::prover::witness
