#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>

#include "base/crypto/sha256.h"
#include "base/result.h"
#include "prover/witness/unrolled/steps.h"

// A cache of unrolled programs on disk. Use it only for files that this machine wrote itself: their
// checksum detects damage, but not tampering.
namespace zkp::prover::witness::inline ZKP_CURVE {

// Saves the steps of the program whose .wasm has this digest. Fails like base::write_file().
base::Status save_steps(const std::filesystem::path& folder, const base::Sha256Digest& program,
                        const Steps& steps);

// Evicts the least recently used files until the remaining ones take at most `max_bytes`.
void trim_steps(const std::filesystem::path& folder, std::uint64_t max_bytes);

// Loads a program's steps. Fails with not_found if there is no file, and with data_loss if the file
// is damaged or has another version of the format.
base::Result<std::shared_ptr<const Steps>> load_steps(const std::filesystem::path& folder,
                                                      const base::Sha256Digest& program);

}  // namespace zkp::prover::witness::inline ZKP_CURVE
