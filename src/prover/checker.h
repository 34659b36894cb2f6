#pragma once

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
#include "prover/verifier.h"
#include "statement/catalogue_entry.h"
#include "statement/expected_signals.h"
#include "statement/input_signal.h"
#include "statement/proof_systems.h"
#include "statement/setup_kind.h"
#include "statement/statement.h"

// What gateways and coordinators need of the prover: it checks inputs, keys and proofs, of any
// proof system. They use no other part of it.
// Implementation: checking/. What workers need: prover.h.
namespace zkp::prover {

using statement::CircuitId;
using statement::InputKind;
using statement::Shape;

// A circuit's files, whole.
struct CircuitFiles {
  std::optional<base::ByteView> constraints;  // .r1cs; a registered circuit may have none
  base::ByteView key;                         // .zkey
  std::optional<base::ByteView> program;      // .wasm, of a registered circuit
  // Where the names of the program's inputs can be found. Each is optional.
  std::optional<base::ByteView> symbols = {};  // .sym
  std::optional<base::ByteView> example = {};  // inputs of kind `signals`
};

// What check_key() found out about a registered circuit. A circuit of a family has no key and no inputs.
struct RegisteredKey {
  std::string_view verification_key_json = {};
  std::span<const statement::InputSignal> inputs = {};
  // A circuit of a family has this too. If it is 0, witnesses are not compared with it.
  std::uint64_t wire_count = 0;
};

// What check_key() found out.
struct CheckedKey {
  std::string proof_system = statement::kGroth16;
  std::string verification_key_json;
  std::uint64_t constraint_count = 0, wire_count = 0;
  std::uint64_t proof_memory_bytes = 0;  // estimated peak of a worker that makes one proof
  std::size_t public_signal_count = 0;
  statement::SetupKind setup_kind = statement::SetupKind::insecure;
  std::string forgeable;  // why anybody can forge proofs, if the key is `insecure`; else empty
  statement::InputSignals inputs = {};  // of the program
};

// What check_inputs() found out.
struct CheckedInputs {
  statement::InputSignals signals;               // with the names that they have in the inputs
  std::vector<base::ErrorDetail> warnings = {};  // about values that may not be what was meant
};

struct CheckOptions {
  std::stop_token stop = {};
  // Gets each part of a file after it was read, so that its memory can be released; may be empty.
  std::function<void(base::ByteView part)> forget = {};
};

// A family of circuits that comes with the network.
struct Family {
  statement::CatalogueEntry entry;
  std::uint64_t example_constraint_count = 0;  // of entry.example_shape
};

// The files that a worker makes for a circuit of a family.
struct FamilyFiles {
  base::Bytes constraints;      // .r1cs: the same bytes on every machine
  std::uint64_t key_bytes = 0;  // the size of each .zkey
};

struct FamilySize {
  std::uint64_t wire_count = 0;
  std::uint64_t file_bytes = 0;  // an estimate of its .r1cs and its .zkey together
};

// A request for a circuit of a family. `inputs` are of kind `signals`.
struct FamilyRequest {
  Shape circuit;
  base::SecretBytes inputs;
};

// Any thread.
class Checker {
 public:
  virtual ~Checker() = default;

  // --- circuits that come with the network ----------------------------------------------------

  [[nodiscard]] virtual std::span<const Family> families() const = 0;
  // invalid_argument: the family has no circuit of these sizes; not_found: there is no such family.
  virtual base::Status check_shape(const Shape& shape) const = 0;
  // Errors: see check_shape().
  virtual base::Result<FamilyFiles> files_of(const Shape& shape) const = 0;
  // It takes about as long as the calculation of a witness, and far less than files_of().
  virtual base::Result<FamilySize> size_of(const Shape& shape) const = 0;

  // --- inputs ---------------------------------------------------------------------------------

  // Finds out which circuit of the family the inputs are for. `body` has either the members
  // "public_inputs" and "private_inputs", or "inputs"; others are ignored. invalid_argument with a
  // pointer for each error that can be found without computing the witness.
  virtual base::Result<FamilyRequest> read_request(std::string_view family,
                                                   const nlohmann::json& body) const = 0;
  // The inputs of a witness program, without their names. invalid_argument if it is none.
  virtual base::Result<statement::InputSignals> inputs_of(base::ByteView program) const = 0;
  // Checks inputs for a registered circuit, as far as possible without running its program.
  // `signals` are the circuit's inputs (see CheckedKey). invalid_argument, with pointers into the
  // inputs.
  virtual base::Result<CheckedInputs> check_inputs(
      base::ByteView inputs, const statement::InputSignals& signals) const = 0;
  // Finds out which public signals a proof for these inputs has. For a registered circuit and inputs
  // of kind `signals`, only the inputs among them are known, because its program does not run. Takes
  // as long as the calculation of the witness. REQUIRES: the inputs were checked.
  // invalid_argument: a witness that cannot be read or has another number of values; data_loss: a damaged verification key.
  virtual base::Result<statement::ExpectedSignals> expected_signals(
      const statement::Statement& statement, base::ByteView inputs,
      const RegisteredKey& key) const = 0;
  // The same for a witness or a share of which only the beginning is known. `file_bytes` is its size, or
  // more if that is not known either. invalid_argument also if the public signals come later.
  virtual base::Result<statement::ExpectedSignals> expected_of_beginning(
      const statement::Statement& statement, base::ByteView beginning, std::uint64_t file_bytes,
      const RegisteredKey& key) const = 0;

  // --- keys and proofs ------------------------------------------------------------------------

  // Checks that the files belong together and are complete. The network uses no other keys. Without
  // the constraint system, nobody can tell whether the key belongs to the circuit's source, and no
  // key is `verified`.
  // invalid_argument: what is wrong, with the pointer /r1cs, /wasm, /zkey, /sym or /input;
  // cancelled. Blocks, and may take minutes for a large key.
  virtual base::Result<CheckedKey> check_key(const CircuitFiles& files,
                                             const CheckOptions& options) const = 0;
  // data_loss: this is not a verification key. REQUIRES: the checker outlives the verifier.
  virtual base::Result<std::shared_ptr<const Verifier>> verifier(
      std::string_view verification_key_json) const = 0;
  // The flaws of a key that check_key() has accepted.
  virtual base::Result<std::vector<std::string>> key_warnings(base::ByteView zkey) const = 0;
  // The flaws that a verification key shows, or else what its label says. data_loss: see verifier().
  virtual base::Result<std::vector<std::string>> key_warnings(
      std::string_view verification_key_json, statement::SetupKind label) const = 0;
  // A contract that verifies the same proofs as verifier(), and begins with those warnings.
  virtual base::Result<std::string> solidity_contract(std::string_view verification_key_json,
                                                      statement::SetupKind label) const = 0;
  // The arguments for the function of that contract, in the form in which snarkjs
  // prints them. REQUIRES: verify() has returned the proof. data_loss: it was damaged afterwards.
  virtual base::Result<std::string> solidity_calldata(const statement::Proof& proof) const = 0;

  struct Counts {
    std::size_t waiting = 0;   // proofs that are being verified
    std::size_t verified = 0;  // since the process started, valid or not
    std::size_t batches = 0;   // in which they were verified
  };
  [[nodiscard]] virtual Counts counts() const = 0;
};

}  // namespace zkp::prover
