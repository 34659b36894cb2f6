#pragma once

#include <optional>
#include <stop_token>
#include <string>

#include "cluster/gateway/circuits/stored_files.h"
#include "cluster/gateway/requests/temporary_file.h"
#include "cluster/gateway/tasks/submission.h"
#include "cluster/proofs/checker.h"
#include "cluster/store/artifact_store.h"
#include "cluster/store/store.h"
#include "cluster/store/upload_store.h"

namespace zkp::cluster::gateway {

// The files and options of a request to register a circuit. Only `wasm` and `zkey` are required.
struct CircuitUpload {
  Caller caller;
  base::Trace trace;
  std::string name;
  std::optional<TemporaryFile> r1cs, wasm, zkey, sym;
  std::optional<base::GrowingSecret<std::uint8_t>> example;  // The content of input.json.
  // Each of the references, and the file in which they are stored (statement/references.h).
  std::vector<std::optional<TemporaryFile>> references;
  std::optional<TemporaryFile> joined_references;
  // Without references and without this flag, a version that exists keeps those that it has.
  bool removes_references = false;
  // CircuitStore::register_circuit() says what a version gets without a timing.
  std::optional<statement::Timing> timing;
  std::vector<store::Upload> uploads;  // These files were sent before this request.
  // Whether to accept a key with which anybody can forge proofs. It is then labelled `insecure`.
  bool allow_insecure_setup = false;
  // The client says that the powers of tau are unsafe, which makes the key `insecure`.
  bool has_unsafe_powers = false;
  // An admin says that this file is the true one, and that what others have reported is wrong.
  bool restores_label = false;
  bool reduces_inputs = false;  // See proofs::InputRules. It applies to the example and references.
};

// Makes an error name the reference with this index, unless the gateway itself is at fault.
base::Error in_reference(std::size_t index, base::Error error);

struct Registration {
  store::Circuit circuit;
  bool is_new_version = false;
  std::vector<std::string> key_warnings;
  std::vector<base::ErrorDetail> reference_warnings;
  // If there is an example, this is the task that proves it, or the error of its submission. The
  // registration succeeds in both cases.
  std::optional<base::Result<task::Task>> trial;
};

// Checks and stores the files of circuits, and registers the circuits. Thread-safe.
class Registry {
 public:
  // REQUIRES: all of these objects outlive the registry.
  struct Dependencies {
    store::Store& store;
    store::ArtifactStore& artifacts;
    const proofs::Checker& checker;
    const base::Clock& clock;
    Submissions& submissions;
    FilePins& pins;
  };
  // The limits for all circuits of one project together.
  struct Quota {
    std::uint64_t max_versions, max_bytes;
  };
  Registry(const Dependencies& deps, const Quota& quota) : deps_(deps), quota_(quota) {}

  // Fails with resource_exhausted if a file of this size can never fit into the project's quota.
  // The check is cheap enough to run for each piece of a file that arrives or is unpacked.
  [[nodiscard]] base::Status check_file_size(const statement::ProjectId& project,
                                             std::uint64_t size_bytes) const;
  // Returns the result of an earlier add() of these files again. Fails with not_found if the
  // circuit has other files, or has been deleted.
  [[nodiscard]] base::Result<Registration> repeat(const CircuitUpload& upload,
                                                  const statement::CircuitId& circuit) const;

  // Stores the files as artifacts, and registers the next version of the circuit. The version is
  // "on trial" until a proof for the example, or for another task, has been verified. The
  // request's references replace those of a version that has the same files. They are set in a
  // second step: if only that fails, the version exists, and repeating the request completes it.
  //
  // The call blocks. It needs memory for the witness program and a few MiB more, regardless of the
  // key's size. It fails with invalid_argument and a pointer to the wrong part, with
  // resource_exhausted beyond the quota, with cancelled after a stop request, or as the store does.
  base::Result<Registration> add(const CircuitUpload& upload, std::stop_token stop);

 private:
  // Validates the files, and returns the record of their circuit, still without an id. It adds the
  // warnings about the references to `warnings`.
  base::Result<store::Circuit> check(const CircuitUpload& upload, Registration& registration,
                                     const std::stop_token& stop) const;
  // Gives the circuit what the project knows of its key, and the reverse. Fails if the key is then
  // insecure, unless the request allows that.
  base::Status check_label(const CircuitUpload& upload, store::Circuit& circuit) const;
  base::Result<task::Task> submit_trial(const CircuitUpload& upload, const store::Circuit& circuit);
  // Returns the latest version if it has the same files, and a full check could tell nothing new.
  base::Result<std::optional<store::Circuit>> find_checked(const CircuitUpload& upload) const;
  base::Status check_not_revoked(const CircuitUpload& upload,
                                 const std::string& verification_key_json) const;
  base::Status check_removal(const CircuitUpload& upload) const;
  base::Result<std::vector<store::Circuit>> versions_of(const CircuitUpload& upload) const;
  // Returns the bytes that the project gets back if the request replaces the version's references.
  base::Result<std::uint64_t> freed_bytes(const CircuitUpload& upload,
                                          const store::Circuit& version) const;
  base::Result<store::VersionLimits> check_quota(const CircuitUpload& upload) const;
  base::Result<store::Circuit> store(const CircuitUpload& upload, const store::Circuit& circuit,
                                     const store::VersionLimits& limits,
                                     const std::stop_token& stop);
  base::Result<store::Circuit> set_references(const CircuitUpload& upload,
                                              const store::Circuit& version);
  base::Status store_files(const CircuitUpload& upload, const std::stop_token& stop);
  base::Status store_file(const TemporaryFile& file, const std::stop_token& stop);

  const Dependencies deps_;
  const Quota quota_;
};

}  // namespace zkp::cluster::gateway
