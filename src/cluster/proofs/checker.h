#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <stop_token>
#include <string>
#include <string_view>

#include <nlohmann/json_fwd.hpp>

#include "base/bytes.h"
#include "base/result.h"
#include "base/secret.h"
#include "prover/systems/flaws.h"
#include "prover/systems/verifier.h"
#include "statement/catalogue_entry.h"
#include "statement/input_signal.h"
#include "statement/proof_systems.h"
#include "statement/public_names.h"
#include "statement/setup_kind.h"
#include "statement/statement.h"

// The only part of the prover that gateways and coordinators use. It checks inputs, keys and proofs
// of any proof system, and is implemented in checking/. Workers use prover.h instead. A "family" is
// a built-in circuit with parameters for its size, and a "registered" circuit comes from a user.
namespace zkp::cluster::proofs {

using statement::CircuitId;
using statement::InputKind;
using statement::Shape;

// The complete files of a circuit.
struct CircuitFiles {
  std::optional<base::ByteView> constraints;  // A registered circuit may lack its .r1cs.
  base::ByteView key;                         // The .zkey file.
  std::optional<base::ByteView> program;      // Only a registered circuit has a .wasm.
  // The .sym file and example inputs as JSON. They supply the names of the program's inputs.
  std::optional<base::ByteView> symbols = {};
  std::optional<base::ByteView> example = {};
};

// What check_key() found out about a circuit. For a family's circuit, only wire_count is set.
struct RegisteredKey {
  std::string_view verification_key_json = {};
  std::span<const statement::InputSignal> inputs = {};
  // The number of values that a witness must have. If it is 0, a witness's size is not checked.
  std::uint64_t wire_count = 0;
  std::string_view proof_system = statement::kGroth16;
};

// What the network has recorded about a circuit's key.
struct RecordedKey {
  std::string_view verification_key_json;
  statement::SetupKind label = statement::SetupKind::insecure;
  std::string_view flaw = {};  // Why anybody can forge proofs, if that is known.
  std::span<const std::string> public_names = {};
};

// Returns up to `max_bytes` of a stored file from `offset` on.
using ReadAt =
    std::function<base::Result<base::Bytes>(std::uint64_t offset, std::size_t max_bytes)>;

// What the search for flaws says about a .zkey. `label` is the setup_kind that the store keeps. Users
// see `insecure` whenever there is a forgery_reason; see store::label_of().
struct KeyJudgement {
  statement::SetupKind label = statement::SetupKind::contributed;
  std::string forgery_reason = {};         // This says why anybody can forge proofs, or is empty.
  std::vector<std::string> warnings = {};  // Each flaw has one text.
};

struct CheckedKey {
  std::string proof_system = statement::kGroth16;
  std::string verification_key_json;
  std::uint64_t constraint_count = 0, wire_count = 0;
  // The estimated peak memory of a worker that makes one proof.
  std::uint64_t proof_memory_bytes = 0;
  std::size_t public_signal_count = 0;
  statement::SetupKind setup_kind = statement::SetupKind::insecure;
  std::string forgery_reason;  // See KeyJudgement, also for the warnings.
  statement::InputSignals inputs = {};
  std::vector<std::string> warnings = {};
  statement::PublicNames public_names = {};
};

// A hash of the values of inputs, which does not depend on their order or spelling. It has no key,
// so it is as secret as inputs that can be guessed.
using InputsDigest = std::array<std::uint8_t, 32>;

struct InputRules {
  bool reduces = false;  // A magnitude of r or more is taken modulo r, instead of being refused.
  bool pads = false;     // CheckedInputs::padded is wanted.
};

struct CheckedInputs {
  statement::InputSignals signals;               // The signals have the names that the inputs use.
  std::vector<base::ErrorDetail> warnings = {};  // The warnings about suspicious values.
  InputsDigest digest = {};
  // The same inputs as JSON in which all values have one length, so that its size tells nothing.
  base::SecretBytes padded = {};
};

struct CheckOptions {
  std::stop_token stop = {};
  // If set, this is called with each part of a file once it has been read, to release its memory.
  std::function<void(base::ByteView part)> evict = {};
  // If set, this gets the inputs of the witness program before the key is checked, and can
  // fail the whole check.
  std::function<base::Status(const statement::InputSignals& inputs)> on_inputs = {};
  bool reduces_example = false;  // See InputRules::reduces.
};

// A family of circuits that comes with the network.
struct FamilyInfo {
  statement::CatalogueEntry entry;
  std::uint64_t example_constraint_count = 0;  // The count is for entry.example_shape.
};

// The files that a worker makes for a circuit of a family.
struct FamilyFiles {
  base::Bytes constraints;      // The .r1cs has the same bytes on every machine.
  std::uint64_t key_bytes = 0;  // Each .zkey of the circuit has this size.
};

struct FamilySize {
  std::uint64_t wire_count = 0;
  std::uint64_t file_bytes = 0;  // The estimated size of the .r1cs and the .zkey together.
};

// A request for a circuit of a family. `inputs` is JSON with the values of the input signals, whose
// size does not depend on these values.
struct FamilyRequest {
  Shape circuit;
  base::SecretBytes inputs;
  InputsDigest digest;
};

// Implementations are thread-safe.
class Checker {
 public:
  virtual ~Checker() = default;

  [[nodiscard]] virtual std::span<const FamilyInfo> families() const = 0;
  // Fails with invalid_argument if the family has no circuit of these sizes, and with not_found if
  // there is no such family. size_of() and files_of() fail in the same way.
  virtual base::Status check_shape(const Shape& shape) const = 0;
  virtual base::Result<FamilyFiles> files_of(const Shape& shape) const = 0;
  // Returns a circuit's size. This costs about one witness calculation, far less than files_of().
  virtual base::Result<FamilySize> size_of(const Shape& shape) const = 0;

  // Finds out which circuit of the family the inputs are for. `body` has either the members
  // "public_inputs" and "private_inputs", or "inputs". Other members are ignored. Fails with
  // invalid_argument and a JSON pointer for each error that is found without computing a witness.
  virtual base::Result<FamilyRequest> read_request(std::string_view family,
                                                   const nlohmann::json& body) const = 0;
  // Returns a witness program's inputs, without names. Other files fail with invalid_argument.
  virtual base::Result<statement::InputSignals> inputs_of(base::ByteView program) const = 0;
  // Checks inputs for a registered circuit, as far as possible without running its program.
  // `signals` and `proof_system` are those of its CheckedKey. Fails with invalid_argument and JSON
  // pointers into the inputs, and with too_large if the padded inputs would not fit into a task.
  virtual base::Result<CheckedInputs> check_inputs(base::ByteView inputs,
                                                   const statement::InputSignals& signals,
                                                   std::string_view proof_system,
                                                   const InputRules& rules) const = 0;
  // Finds out which public signals a proof for these inputs has. For a registered circuit and
  // inputs of kind `signals`, only the public inputs are known, because its program does not run.
  // Takes as long as the calculation of the witness. Fails with invalid_argument for an unreadable
  // witness or one of another size, and with data_loss for a damaged verification key. REQUIRES:
  // the inputs have been checked.
  virtual base::Result<statement::ExpectedSignals> expected_signals(
      const statement::Statement& statement, base::ByteView inputs,
      const RegisteredKey& key) const = 0;
  // Works like expected_signals(), given only the beginning of a witness or a share. `file_bytes`
  // is an upper bound for the size of the whole file. It also fails with invalid_argument if the
  // public signals are not in the beginning.
  virtual base::Result<statement::ExpectedSignals> expected_of_beginning(
      const statement::Statement& statement, base::ByteView beginning, std::uint64_t file_bytes,
      const RegisteredKey& key) const = 0;

  // Returns the proof system that the header of a .zkey names. It does not check the key.
  [[nodiscard]] virtual std::string proof_system_of(base::ByteView zkey) const = 0;
  // Does the same for a verification key.
  [[nodiscard]] virtual std::string proof_system_of(
      std::string_view verification_key_json) const = 0;
  // Checks that the files are complete and belong together. The network uses only keys that pass.
  // Without the .r1cs, nobody can tell whether the key belongs to the circuit's source, so its
  // setup_kind is never `verified`. This may block for minutes, and can be cancelled. It fails with
  // invalid_argument and a pointer that names the wrong file: /r1cs, /wasm, /zkey, /sym or /input.
  virtual base::Result<CheckedKey> check_key(const CircuitFiles& files,
                                             const CheckOptions& options) const = 0;
  // Checks each point of a key that a worker has made, so that it proves every witness of its circuit.
  // Fails with invalid_argument. REQUIRES: check_key() has accepted it with the files_of() the shape.
  virtual base::Status check_family_key(const Shape& shape, base::ByteView zkey,
                                        base::ByteView secrets) const = 0;
  // Returns a verifier, or data_loss for a malformed key. REQUIRES: the checker outlives it.
  virtual base::Result<std::shared_ptr<const prover::systems::Verifier>> verifier(
      std::string_view verification_key_json) const = 0;
  // Repeats only the search for flaws, which let somebody forge proofs or learn witnesses.
  virtual base::Result<KeyJudgement> judge_key(base::ByteView zkey) const = 0;
  // Does the same for a key that check_key() has once accepted, and reads only the record of its
  // ceremony. Fails as `read_zkey` does, or with invalid_argument.
  virtual base::Result<KeyJudgement> judge_stored_key(std::string_view verification_key_json,
                                                      const ReadAt& read_zkey) const = 0;
  // Returns the flaws that the verification key shows, and what its record adds to them. Fails like
  // verifier(), and so do the next two functions.
  virtual base::Result<prover::systems::Flaws> flaws_of(const RecordedKey& key) const = 0;
  // Returns the verification key for a user's hands, with a mark if anybody can forge proofs.
  virtual base::Result<std::string> exported_key(const RecordedKey& key) const = 0;
  // Returns a contract that verifies the same proofs as verifier(), headed by the flaws_of() the key.
  virtual base::Result<std::string> solidity_contract(const RecordedKey& key) const = 0;
  // Returns the arguments for that contract's function, as snarkjs prints them. REQUIRES: verify()
  // has returned the proof. Fails with data_loss if the proof was damaged since then.
  virtual base::Result<std::string> solidity_calldata(const statement::JsonProof& proof) const = 0;

  struct Counts {
    std::size_t waiting = 0;   // The number of proofs that are being verified.
    std::size_t verified = 0;  // The number of proofs, valid or not, that the process has verified.
    std::size_t batches = 0;   // The number of batches in which it has verified them.
  };
  [[nodiscard]] virtual Counts counts() const = 0;
};

}  // namespace zkp::cluster::proofs
