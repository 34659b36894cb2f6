#pragma once

#include "ceremony/folder.h"

// The latest key of a circuit has all its contributions, and nobody could make it again. So the
// record has its digest, and the private folder has a spare copy. The same goes for powers of tau.
namespace zkp::ceremony {

struct LatestKey {
  // Describes the key that the circuit has now, or will have after further contributions.
  static LatestKey of(const Folder& folder, std::size_t circuit, std::size_t further = 0);

  // Replaces a damaged or missing copy with the other one, and logs that. Fails with data_loss if
  // neither has the digest.
  [[nodiscard]] base::Status mend(const prover::Job& job) const;
  // Writes the spare copy of a new key, and returns its digest. The copy is not synced, because
  // mend() makes it again after a crash.
  [[nodiscard]] base::Result<FileDigest> write_spare(base::ByteView mapped,
                                                     const prover::Job& job) const;

  std::filesystem::path published, spare;
  std::optional<FileDigest> digest;  // It is unknown for a contribution of release 5.
  // These earlier files can go once both copies are sound. The previous key stays, for downloads and
  // copies of the folder that are under way.
  std::vector<std::filesystem::path> obsolete;
};

// Returns whether the file can be read and has this digest. Fails only with cancelled.
base::Result<bool> has_digest(const std::filesystem::path& path, const FileDigest& digest,
                              const prover::Job& job);
// Writes a durable copy of a file. Fails with data_loss, and writes nothing, if the file cannot be
// read, or has another digest than a given one.
base::Status copy_checked(const base::File& from, const std::optional<FileDigest>& digest,
                          const std::filesystem::path& to, const prover::Job& job);

}  // namespace zkp::ceremony
