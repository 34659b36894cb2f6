#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "files/sink.h"
#include "network/store/artifact_store.h"
#include "network/store/store.h"
#include "network/store/upload_store.h"
#include "prover/checker.h"
#include "services/gateway/access/access.h"
#include "services/gateway/requests/fingerprints.h"
#include "services/input_seal/input_seal.h"

namespace zkp::services::gateway {

// Files that arrive in parts, through any gateway (docs/decisions/0050). The parts of witnesses and shares
// are encrypted for the workers before they are stored. Thread-safe. All calls block, and return the
// errors of the stores.
class Uploads {
 public:
  using Upload = network::store::Upload;

  struct Options {
    std::size_t part_bytes;
    std::uint64_t max_witness_bytes, max_circuit_bytes;  // of one upload
    std::uint64_t max_project_bytes;                     // of all uploads of a project
  };
  // REQUIRES: all of these objects outlive this one.
  struct Ports {
    network::store::Store& store;
    network::store::ArtifactStore& artifacts;
    const prover::Checker& proofs;
    const InputSeal& seal;
    const Fingerprints& fingerprints;
    base::Random& random;
  };
  Uploads(const Options& options, const Ports& ports) : options_(options), ports_(ports) {}

  // Whether files of this kind are the inputs of a task. The others belong to circuits.
  static bool is_input(std::string_view kind) { return kind == "witness" || kind == "share"; }
  static bool is_kind(std::string_view kind);
  [[nodiscard]] std::size_t part_bytes() const { return options_.part_bytes; }

  struct File {
    std::string kind;
    std::optional<network::store::Circuit> circuit;  // if is_input()
    std::uint64_t size_bytes = 0;
    // "sha256:...". Empty if the file is still arriving: see put_streamed().
    std::string digest;
  };
  struct Begun {
    Upload upload;
    bool is_new = true;  // false: the caller already had an open upload of this file
  };
  // permission_denied if the caller may not send such a file, too_large, invalid_argument if it is too
  // large for its circuit, and resource_exhausted if the project has too many uploads.
  base::Result<Begun> begin(const Caller& caller, const File& file);
  // not_found also if it is not the caller's.
  base::Result<Upload> find(const Caller& caller, std::string_view id);
  // The same, and keeps it from expiring. conflict if parts are missing.
  base::Result<Upload> find_complete(const Caller& caller, std::string_view id);
  // Returns the project's open uploads that the caller may use, oldest first.
  base::Result<std::vector<Upload>> list(const Caller& caller);
  base::Result<std::vector<std::size_t>> missing_parts(const Upload& upload);

  // A part that exists stays as it is. invalid_argument for a wrong number or size, and if the first part
  // of a witness is wrong; conflict if it differs from an earlier one.
  base::Status put(Upload upload, std::size_t number, base::ByteView part);
  // Appends to an input whose size was not known at its beginning, and updates `upload`.
  // resource_exhausted if the project has no room for the part.
  // REQUIRES: the part is full, or is the last one and not empty.
  base::Status put_streamed(const Caller& caller, Upload& upload, base::ByteView part,
                            bool is_last);

  // Passes a circuit's file to the sink. If it does not have its digest: conflict, and the upload is
  // removed. conflict also if the storage has lost parts, which are then missing again.
  // REQUIRES: it is complete.
  base::Status read(const Upload& upload, const files::Sink& sink);
  // conflict if a task uses it, and not_found if it has ended.
  base::Status remove(const Upload& upload);
  // Removes the parts of a file that now belongs to this circuit.
  base::Status mark_used(const Upload& upload, const statement::CircuitId& circuit);
  // Returns the circuit of mark_used(), if the id is that of such an upload of the caller's project.
  std::optional<statement::CircuitId> used_for(const Caller& caller, std::string_view id);

  // The same for equal files of one sender.
  [[nodiscard]] std::string fingerprint_of(const Upload& upload, const std::string& digest) const;

 private:
  base::Status check_size(const Caller& caller, const File& file) const;
  base::Status prolong(Upload& upload, std::uint64_t max_bytes = network::store::kNoLimit);
  // A part cannot be read or written while its upload is deleted. That is no fault of the server.
  base::Error unless_deleted(const Upload& upload, base::Error error);
  base::Status write_part(const Upload& upload, std::size_t number, base::ByteView part);
  base::Error explain_failed_read(const Upload& upload, std::size_t number, base::Error error);
  // `file_bytes`: see Checker::expected_of_beginning().
  base::Status store_part(Upload& upload, const InputOwner::Part& place, base::ByteView part,
                          std::uint64_t file_bytes);
  base::Status record_signals(Upload& upload, const network::store::Circuit& circuit,
                              base::ByteView first_part, std::uint64_t file_bytes);

  const Options options_;
  const Ports ports_;
};

}  // namespace zkp::services::gateway
