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

// What a proof is about. The prover, the store, the wire formats and the services all use these
// types.
namespace zkp::statement {

// Who owns tasks, idempotency keys, and the names of registered circuits.
struct ProjectId {
  std::string value;

  // invalid_argument unless the text has 1 to 48 lower-case letters, digits and '-', and begins with
  // a letter.
  static base::Result<ProjectId> parse(std::string_view text);
  friend auto operator<=>(const ProjectId&, const ProjectId&) = default;
};
inline const ProjectId kDefaultProject{"default"};

// What the circuits of one name have in common: the versions of a registered circuit, or the
// members of a family, which belongs to no project (then `project` is empty).
struct CircuitName {
  ProjectId project;
  std::string name;  // "vote", "merkle_tree"
  friend auto operator<=>(const CircuitName&, const CircuitName&) = default;
};

// How a client writes a registered circuit: "vote" is the current version, "vote@2" is version 2.
struct CircuitReference {
  CircuitName name;
  std::optional<std::uint64_t> version;

  static base::Result<CircuitReference> parse(ProjectId project, std::string_view text);
};

// One version of a circuit that a client registered.
struct RegisteredCircuit {
  CircuitName name;
  std::uint64_t version = 0;  // 1, 2, ...

  // "vote@2": how the clients of the project write it.
  [[nodiscard]] std::string id_in_project() const;
  friend auto operator<=>(const RegisteredCircuit&, const RegisteredCircuit&) = default;
};

// One circuit, exactly. It has one key pair, and never changes.
class CircuitId {
 public:
  CircuitId() = default;  // names no circuit
  CircuitId(Shape shape) : circuit_(std::move(shape)) {}
  CircuitId(RegisteredCircuit circuit) : circuit_(std::move(circuit)) {}
  // REQUIRES: the literal is an id as to_string() writes it.
  template <std::size_t kSize>
  CircuitId(const char (&literal)[kSize]) : CircuitId(parse(literal).value()) {}

  // "merkle_tree/3,2" of a shape, "default:vote@2" of a registered circuit.
  [[nodiscard]] std::string to_string() const;
  static base::Result<CircuitId> parse(std::string_view text);  // invalid_argument

  // One of the two is null.
  [[nodiscard]] const Shape* shape() const { return std::get_if<Shape>(&circuit_); }
  [[nodiscard]] const RegisteredCircuit* registered() const {
    return std::get_if<RegisteredCircuit>(&circuit_);
  }
  [[nodiscard]] CircuitName name() const;
  // How clients write it: "merkle_tree/3,2", "vote@2".
  [[nodiscard]] std::string id_in_project() const;

  friend auto operator<=>(const CircuitId&, const CircuitId&) = default;

 private:
  std::variant<Shape, RegisteredCircuit> circuit_;
};

// In which form a task has its inputs.
enum class InputKind : std::uint8_t {
  signals,  // JSON with the values of the circuit's input signals; a worker calculates the witness
  witness,  // a .wtns file, which the client calculated
  // A share of a witness, which the client has encrypted for the workers (docs/PRIVATE_PROVING.md). The
  // result is an answer for the client, and no proof.
  share,
};
const char* name_of(InputKind kind);
base::Result<InputKind> parse_input_kind(std::string_view text);  // invalid_argument

// What a task asks to be proved: the circuit is satisfied by inputs of this kind.
struct Statement {
  CircuitId circuit;
  InputKind inputs = InputKind::signals;
  friend auto operator<=>(const Statement&, const Statement&) = default;
};

// A proof as clients get it: JSON, in the form of the circuit's proof system. For a share, proof_json is
// a text with the encrypted answer in base64, and there are no public signals.
struct Proof {
  std::string proof_json, public_signals_json;
  // Signed by the worker (services/receipts/receipt.h). Empty: it has no key for receipts, or the receipt
  // is in the encrypted answer.
  std::string receipt = {};
  friend bool operator==(const Proof&, const Proof&) = default;
};
// More do not fit into the network's messages.
inline constexpr std::size_t kMaxPublicSignals = 8192;

}  // namespace zkp::statement
