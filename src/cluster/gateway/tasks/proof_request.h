#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

#include "base/secret.h"
#include "cluster/gateway/lookup/circuit_directory.h"
#include "cluster/gateway/requests/caller.h"
#include "cluster/gateway/requests/fingerprints.h"
#include "cluster/proofs/checker.h"
#include "cluster/store/store.h"
#include "cluster/store/upload_store.h"
#include "cluster/task/task.h"

// Parses and validates the bodies of POST /api/v1/proof.
namespace zkp::cluster::gateway {

// What a request asks for, however its text is written.
struct RequestValues {
  std::string circuit_type;
  task::Options options;
  proofs::InputsDigest inputs = {};  // For a witness or a share, this is a hash of its bytes.
  // Whether to refuse a circuit whose timing is not uniform. It is not part of the fingerprint.
  bool needs_uniform_timing = false;
  bool reduces_inputs = false;  // See proofs::InputRules. It is no part of the fingerprint either.

  // The store keeps the result, so the bytes that are hashed must never change.
  [[nodiscard]] std::string fingerprint(const Fingerprints& fingerprints) const;
};

struct ProofRequest {
  statement::Statement statement;
  // These digests are set for a registered circuit.
  std::string key_digest, program_digest;
  base::SecretBytes inputs;             // Their form is given by statement.inputs.
  statement::ExpectedSignals expected;  // The public signals that the proof must have.
  task::Options options = {};
  // A registered circuit's input signals, if this request is the first to reveal their names (a
  // .wasm has only hashes). They lack dimensions, which only a registration may set.
  statement::InputSignals named_inputs = {};
  std::vector<base::ErrorDetail> warnings = {};  // Warnings have JSON pointers into the body.
  std::optional<store::Upload> upload = {};      // If it is set, it replaces `inputs`.
  RequestValues values = {};                     // Only read_proof_request() sets them.
};

// The padded inputs can be far larger than their text, and are copied on their way to the database.
inline std::size_t memory_to_store(const ProofRequest& request) {
  return 4 * request.inputs.size();
}

struct KnownCircuits {
  const proofs::Checker& checker;
  // Looks up a registered circuit by a name such as "vote" or "vote@2", or by its key's digest.
  std::function<base::Result<store::Circuit>(const std::string& name)> find_registered;
  Caller caller = {};
};

// Finds a registered circuit for which the caller may submit tasks.
base::Result<store::Circuit> find_for_tasks(const CircuitDirectory& directory, const Caller& caller,
                                            const std::string& name);
// Returns a KnownCircuits that uses find_for_tasks(). REQUIRES: the arguments outlive the result.
KnownCircuits known_circuits(const proofs::Checker& checker, const CircuitDirectory& directory,
                             const Caller& caller);

// Builds a request from inputs that have been validated, and calculates its expected signals. For a
// built-in circuit, only the id is used. Fails as Checker::expected_signals() does.
base::Result<ProofRequest> make_request(const store::Circuit& circuit, statement::InputKind kind,
                                        base::SecretBytes inputs, const proofs::Checker& checker);

// Parses a JSON body, and validates everything that does not need the witness. Messages never
// contain inputs. The errors are:
//   permission_denied  The caller may not use the circuit or the options. This is checked first,
//                      so that visitors learn nothing about other circuits.
//   not_found          The circuit is unknown. The message suggests a similar name.
//   invalid_argument   The body is invalid. There is a JSON pointer for each error.
//   conflict           The body asks for uniform timing, which the circuit does not have.
base::Result<ProofRequest> parse_proof_request(std::string_view body,
                                               const KnownCircuits& circuits);

// Works like parse_proof_request(), for JSON that is already parsed.
base::Result<ProofRequest> read_proof_request(const nlohmann::json& body,
                                              const KnownCircuits& circuits);

// Returns the fingerprint of the values in a body that may repeat `earlier`, without the expensive
// work of read_proof_request(). It is empty if the body is no valid request for that task's
// circuit. Fails only with unavailable or too_large.
base::Result<std::string> fingerprint_of_values(const nlohmann::json& body,
                                                const task::Task& earlier,
                                                const KnownCircuits& circuits,
                                                const Fingerprints& fingerprints);

// Returns the warnings that each task of this circuit gets.
std::vector<base::ErrorDetail> warnings_about(const store::Circuit& circuit);
// Returns the warnings of read_proof_request() for a task that was accepted before. Built-in
// circuits have no warnings, so their expensive work is skipped.
std::vector<base::ErrorDetail> repeat_warnings(const nlohmann::json& body,
                                               const KnownCircuits& circuits);

// Finds the circuit for a witness (a .wtns file) from the client, or for a secret share of it. The
// name of a built-in circuit must contain its sizes ("merkle_tree/3,2").
base::Result<store::Circuit> find_for_witness(const std::string& name, statement::InputKind kind,
                                              const KnownCircuits& circuits);

// A request without its witness or share. The functions below fail as parse_proof_request() does.
struct WitnessTask {
  store::Circuit circuit;
  statement::InputKind kind = statement::InputKind::witness;
  task::Options options = {};
};
base::Result<WitnessTask> parse_witness_task(std::string_view body, statement::InputKind kind,
                                             const KnownCircuits& circuits);
// Reads the same body without looking for its circuit. The result has no inputs.
base::Result<RequestValues> parse_witness_values(std::string_view body, const Caller& caller);
base::Result<ProofRequest> request_with_witness(const WitnessTask& task, base::SecretBytes witness,
                                                const proofs::Checker& checker);
// REQUIRES: the upload is complete, and is for this task.
ProofRequest request_with_upload(const WitnessTask& task, store::Upload upload);

// A request whose body names an upload with `upload_id`.
struct UploadTask {
  task::TaskId upload;
  std::string circuit_type;
  task::Options options;
  bool needs_uniform_timing = false;
};
base::Result<UploadTask> read_upload_task(const nlohmann::json& body, const Caller& caller);
base::Error upload_of_other_circuit(const statement::CircuitId& actual, const std::string& wanted);
// Fails with conflict if the upload is for another circuit. REQUIRES: the upload is complete.
base::Result<ProofRequest> request_with_upload(const UploadTask& task, store::Upload upload,
                                               const KnownCircuits& circuits);

}  // namespace zkp::cluster::gateway
