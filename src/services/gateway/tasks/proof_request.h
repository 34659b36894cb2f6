#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

#include "base/secret.h"
#include "network/store/store.h"
#include "network/store/upload_store.h"
#include "network/task/task.h"
#include "prover/checker.h"
#include "services/gateway/access/access.h"
#include "services/gateway/lookup/circuit_directory.h"

// Parses the bodies of POST /api/v1/proof.
namespace zkp::services::gateway {

struct ProofRequest {
  statement::Statement statement;
  // Of a registered circuit.
  std::string key_digest, program_digest;
  base::SecretBytes inputs;  // in the form statement.inputs
  statement::ExpectedSignals expected;
  network::task::Options options = {};
  // The inputs of the registered circuit, if this request is the first with their names. Without
  // dimensions, because only the names of a registration are final.
  statement::InputSignals named_inputs = {};
  std::vector<base::ErrorDetail> warnings = {};       // with pointers into the body
  std::optional<network::store::Upload> upload = {};  // has the inputs instead
};

// The circuits that a request can name.
struct KnownCircuits {
  const prover::Checker& proofs;
  // Finds a registered circuit: see CircuitDirectory. Called only for names that are not families.
  std::function<base::Result<network::store::Circuit>(const std::string& name)> find_registered;
  Caller caller = {};  // who sends the request
};

// Finds a registered circuit for which the caller may submit tasks.
base::Result<network::store::Circuit> find_for_tasks(const CircuitDirectory& directory,
                                                     const Caller& caller, const std::string& name);
// With find_for_tasks(). REQUIRES: the arguments outlive the result.
KnownCircuits known_circuits(const prover::Checker& proofs, const CircuitDirectory& directory,
                             const Caller& caller);

// A request with these inputs, which were checked. Calculates the expected signals. A built-in circuit
// needs no more than its id. Errors: those of Checker::expected_signals.
base::Result<ProofRequest> make_request(const network::store::Circuit& circuit,
                                        statement::InputKind kind, base::SecretBytes inputs,
                                        const prover::Checker& proofs);

// Parses a JSON body, and checks all that can be checked without calculating the witness.
// invalid_argument with a pointer for each error. not_found for an unknown circuit; the message
// suggests a similar name. permission_denied if the caller may not use the circuit or the options;
// this is checked first, so that visitors learn nothing about other circuits. Messages never contain
// inputs.
base::Result<ProofRequest> parse_proof_request(std::string_view body,
                                               const KnownCircuits& circuits);

// The same for one task of a batch.
base::Result<ProofRequest> read_proof_request(const nlohmann::json& body,
                                              const KnownCircuits& circuits);

// The warnings of read_proof_request() for a task that was accepted before, without its expensive work.
std::vector<base::ErrorDetail> repeat_warnings(const nlohmann::json& body,
                                               const KnownCircuits& circuits);

// The circuit for a witness (a .wtns file) that the client has calculated, or for a share of it. The name of a
// built-in circuit contains its sizes ("merkle_tree/3,2").
base::Result<network::store::Circuit> find_for_witness(const std::string& name,
                                                       statement::InputKind kind,
                                                       const KnownCircuits& circuits);

// A request without its witness or share. Errors of the functions below: see parse_proof_request().
struct WitnessTask {
  network::store::Circuit circuit;
  statement::InputKind kind = statement::InputKind::witness;
  network::task::Options options = {};
};
base::Result<WitnessTask> parse_witness_task(std::string_view body, statement::InputKind kind,
                                             const KnownCircuits& circuits);
base::Result<ProofRequest> request_with_witness(const WitnessTask& task, base::SecretBytes witness,
                                                const prover::Checker& proofs);
// REQUIRES: the upload is complete, and is for this task.
ProofRequest request_with_upload(const WitnessTask& task, network::store::Upload upload);

// A body with `upload_id`.
struct UploadTask {
  network::task::TaskId upload;
  std::string circuit_type;
  network::task::Options options;
};
base::Result<UploadTask> read_upload_task(const nlohmann::json& body, const Caller& caller);
base::Error upload_of_other_circuit(const statement::CircuitId& its_circuit,
                                    const std::string& wanted);
// conflict if the upload is for another circuit. REQUIRES: it is complete.
base::Result<ProofRequest> request_with_upload(const UploadTask& task,
                                               network::store::Upload upload,
                                               const KnownCircuits& circuits);

}  // namespace zkp::services::gateway
