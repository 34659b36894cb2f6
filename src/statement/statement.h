#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "base/result.h"
#include "statement/shape.h"

// Defines what a proof is about, for the prover, the store, the wire formats and the services.
namespace zkp::statement {

// Identifies a project, which owns tasks, idempotency keys, and the names of registered circuits.
struct ProjectId {
  std::string value;

  // Fails with invalid_argument unless the text has 1 to 48 lower-case letters, digits and '-', and
  // begins with a letter.
  static base::Result<ProjectId> parse(std::string_view text);
  friend auto operator<=>(const ProjectId&, const ProjectId&) = default;
};
inline const ProjectId kDefaultProject{"default"};

// Names all versions of a registered circuit, or all members of a built-in family. A family belongs
// to no project, so its `project` is empty.
struct CircuitName {
  ProjectId project;
  std::string name;  // Examples are "vote" and "merkle_tree".
  friend auto operator<=>(const CircuitName&, const CircuitName&) = default;
};

// Refers to a registered circuit as clients do: "vote" is the current version, "vote@2" version 2.
struct CircuitReference {
  CircuitName name;
  std::optional<std::uint64_t> version;

  static base::Result<CircuitReference> parse(ProjectId project, std::string_view text);
};

// Identifies one version of a circuit that a client has registered.
struct RegisteredCircuit {
  CircuitName name;
  std::uint64_t version = 0;  // Versions begin at 1.

  // Returns the id that the project's clients use, such as "vote@2".
  [[nodiscard]] std::string id_in_project() const;
  friend auto operator<=>(const RegisteredCircuit&, const RegisteredCircuit&) = default;
};

// Identifies exactly one circuit, built-in or registered. It has one key pair, and never changes.
class CircuitId {
 public:
  CircuitId() = default;  // A default id names no circuit.
  CircuitId(Shape shape) : circuit_(std::move(shape)) {}
  CircuitId(RegisteredCircuit circuit) : circuit_(std::move(circuit)) {}
  // REQUIRES: the literal is an id as to_string() writes it.
  template <std::size_t kSize>
  CircuitId(const char (&literal)[kSize]) : CircuitId(parse(literal).value()) {}

  // Returns a text such as "merkle_tree/3,2" for a shape, or "default:vote@2" if it is registered.
  [[nodiscard]] std::string to_string() const;
  static base::Result<CircuitId> parse(std::string_view text);

  // Exactly one of shape() and registered() returns null.
  [[nodiscard]] const Shape* shape() const { return std::get_if<Shape>(&circuit_); }
  [[nodiscard]] const RegisteredCircuit* registered() const {
    return std::get_if<RegisteredCircuit>(&circuit_);
  }
  [[nodiscard]] CircuitName name() const;
  // Returns the id that clients use, such as "merkle_tree/3,2" or "vote@2".
  [[nodiscard]] std::string id_in_project() const;

  friend auto operator<=>(const CircuitId&, const CircuitId&) = default;

 private:
  std::variant<Shape, RegisteredCircuit> circuit_;
};

// Says in which form a task has its inputs.
enum class InputKind : std::uint8_t {
  signals,  // The task has JSON with the input signals, and a worker computes the witness.
  witness,  // The task has a .wtns file, which the client has computed.
  // The task has a secret share of a witness, encrypted for the workers (docs/PRIVATE_PROVING.md).
  // Its result is not a proof, but an answer from which the client builds the proof.
  share,
};
const char* name_of(InputKind kind);
base::Result<InputKind> parse_input_kind(std::string_view text);

// Says what a task must prove: that inputs of this kind satisfy the circuit.
struct Statement {
  CircuitId circuit;
  InputKind inputs = InputKind::signals;
  friend auto operator<=>(const Statement&, const Statement&) = default;
};

// Holds a proof as clients get it, in the JSON format of its proof system. For a secret share,
// proof_json is a string with the encrypted answer in base64, and there are no public signals.
struct JsonProof {
  std::string proof_json, public_signals_json;
  // The worker's signed receipt (cluster/receipts/receipt.h). It is empty if the worker has no key
  // for receipts, or if the receipt is inside the encrypted answer.
  std::string receipt = {};
  friend bool operator==(const JsonProof&, const JsonProof&) = default;
};
// More public signals would not fit into the network's messages.
inline constexpr std::size_t kMaxPublicSignals = 8192;

// Holds what is known about the public signals of a task's proof when the task is submitted. The
// leader compares the proof with these values, because it cannot read the task's inputs.
struct ExpectedSignals {
  // A JSON array like JsonProof::public_signals_json, with null for each signal that only the witness
  // reveals. It is "null" if the inputs do not satisfy the circuit, so that no proof can exist.
  std::string json;
  friend bool operator==(const ExpectedSignals&, const ExpectedSignals&) = default;
};

// Returns whether the signals of a verified proof are the expected ones. "null" matches no signals.
bool are_expected(const std::string& public_signals_json, const ExpectedSignals& expected);

}  // namespace zkp::statement
