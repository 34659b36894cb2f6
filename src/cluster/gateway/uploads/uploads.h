#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <thread>

#include "cluster/gateway/requests/caller.h"
#include "cluster/gateway/requests/fingerprints.h"
#include "cluster/input_seal/input_seal.h"
#include "cluster/proofs/checker.h"
#include "cluster/store/artifact_store.h"
#include "cluster/store/store.h"
#include "cluster/store/upload_store.h"
#include "files/sink.h"

namespace zkp::cluster::gateway {

// Stores files that arrive in parts, through any gateway (decision 49 in docs/decisions). The parts
// of witnesses and secret shares are encrypted for the workers before they are stored. All calls
// block, and can return the errors of the stores. Thread-safe.
class Uploads {
 public:
  using Upload = store::Upload;

  struct Options {
    std::size_t part_bytes;
    std::uint64_t max_witness_bytes, max_circuit_bytes;  // The maximum sizes of one upload.
    std::uint64_t max_project_bytes;  // The maximum size of all uploads of a project together.
  };
  // REQUIRES: the dependencies outlive the object that uses them.
  struct Dependencies {
    store::Store& store;
    store::ArtifactStore& artifacts;
    const proofs::Checker& checker;
    const InputSeal& seal;
    const Fingerprints& fingerprints;
    const base::Clock& clock;
    base::Random& random;
  };
  Uploads(const Options& options, const Dependencies& deps) : options_(options), deps_(deps) {}

  // Returns whether files of this kind are the inputs of a task. Other kinds belong to circuits.
  static bool is_input(std::string_view kind) { return kind == "witness" || kind == "share"; }
  static bool is_kind(std::string_view kind);
  [[nodiscard]] std::size_t part_bytes() const { return options_.part_bytes; }

  struct File {
    std::string kind;
    std::optional<store::Circuit> circuit;  // The circuit is set if is_input(kind).
    std::uint64_t size_bytes = 0;
    // The digest has the form "sha256:...". It is empty for a file that put_streamed() receives.
    std::string digest;
  };
  struct Begun {
    Upload upload;
    bool is_resumed = false;
  };
  // Begins or resumes an upload. Fails with permission_denied if the caller may not send this kind
  // of file, with too_large beyond the size limit, with invalid_argument if the file is too large
  // for its circuit, and with resource_exhausted if the project has too many uploads.
  base::Result<Begun> begin(const Caller& caller, const File& file);
  // Fails with not_found if the upload does not exist, or if the caller may not use it.
  base::Result<Upload> find(const Caller& caller, std::string_view id);
  // Works like find(), and extends the upload's lifetime. Fails with conflict if parts are missing.
  base::Result<Upload> find_complete(const Caller& caller, std::string_view id);
  // Returns the project's open uploads that the caller may use, oldest first.
  base::Result<std::vector<Upload>> list(const Caller& caller);
  base::Result<std::vector<std::size_t>> missing_parts(const Upload& upload);

  // Stores a part, unless it exists. Fails with invalid_argument for a wrong number or size, or an
  // invalid first part of a witness, and with conflict if that part differs from an earlier one.
  base::Status put(Upload upload, std::size_t number, base::ByteView part);
  // Appends a part to an input whose size was not known in advance, and updates `upload`. Fails
  // with resource_exhausted beyond the project's quota.
  // REQUIRES: the part is full, or it is the last one and not empty.
  base::Status put_streamed(const Caller& caller, Upload& upload, base::ByteView part,
                            bool is_last);

  // Passes a circuit's file to the sink. Fails with conflict if the file does not match its digest,
  // and then removes the upload. Also fails with conflict if the storage has lost parts, which then
  // count as missing again. REQUIRES: the upload is complete.
  base::Status read(const Upload& upload, const files::Sink& sink);
  // Fails with conflict if a task uses the upload, and with not_found if the upload has ended.
  base::Status remove(const Upload& upload);
  // Records that this circuit was registered from the upload, and deletes the upload's parts.
  base::Status mark_used(const Upload& upload, const statement::CircuitId& circuit);
  // Returns the circuit that mark_used() has recorded for this upload of the caller's project.
  std::optional<statement::CircuitId> find_circuit_that_used(const Caller& caller,
                                                             std::string_view id);

  // Returns a keyed hash that is equal for equal files of the same project, visitor and circuit.
  [[nodiscard]] std::string fingerprint_of(const Upload& upload, const std::string& digest) const;
  // Returns what fingerprint_of() gave for the upload's file. That of a witness is stored with a
  // mask, which only gateways can remove, so that the database does not show equal witnesses.
  [[nodiscard]] std::string unmasked_fingerprint(const Upload& upload) const;

 private:
  // Returns the fingerprint to store for an input: that of an open upload of the same file, if any.
  base::Result<std::string> masked_fingerprint(const Upload& upload);
  [[nodiscard]] std::string toggle_mask(std::string fingerprint, std::string_view salt) const;
  base::Status check_size(const Caller& caller, const File& file) const;
  base::Status extend_lifetime(Upload& upload, std::uint64_t max_bytes = store::kNoLimit);
  // Returns not_found if the upload was deleted meanwhile, which is not a server error, or `error`.
  base::Error not_found_if_deleted(const Upload& upload, base::Error error);
  base::Status write_part(const Upload& upload, std::size_t number, base::ByteView part);
  base::Error explain_failed_read(const Upload& upload, std::size_t number, base::Error error);
  // `file_bytes` is the size of the whole file, or UINT64_MAX while that is unknown.
  base::Status store_part(Upload& upload, const InputOwner::Part& place, base::ByteView part,
                          std::uint64_t file_bytes);
  base::Status record_signals(Upload& upload, const store::Circuit& circuit,
                              base::ByteView first_part, std::uint64_t file_bytes);

  const Options options_;
  const Dependencies deps_;
};

// A background thread that deletes ended uploads, and parts that belong to no upload. Each step is
// idempotent, so all gateways run it, and any of them finishes what a crash has interrupted.
class Sweeper {
 public:
  // REQUIRES: the references outlive this object.
  Sweeper(store::Store& store, store::ArtifactStore& artifacts, const base::Clock& clock,
          std::chrono::milliseconds period);

 private:
  void run(const std::stop_token& stop, std::chrono::milliseconds period);
  base::Status remove_ended();
  base::Status remove_orphans();

  store::Store& store_;
  store::ArtifactStore& artifacts_;
  const base::Clock& clock_;
  std::jthread thread_;  // The thread uses the other members, so it comes last.
};

}  // namespace zkp::cluster::gateway
