#include "cluster/gateway/lookup/circuit_directory.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "base/similar_name.h"

namespace zkp::cluster::gateway {
namespace {

using base::Error;
using base::ErrorCode;
using base::Result;
using statement::ProjectId;
using statement::Shape;
using store::Circuit;

constexpr std::size_t kMaxCharacters = 48;

bool is_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }
bool is_allowed_in_name(char c) {
  return is_letter(c) || (c >= '0' && c <= '9') || c == '_' || c == '-' || c == '.';
}

std::string_view family_of(std::string_view name) { return name.substr(0, name.find('/')); }

}  // namespace

const proofs::FamilyInfo* CircuitDirectory::find_family(std::string_view name) const {
  const auto families = checker_.families();
  const auto found =
      std::ranges::find(families, family_of(name),
                        [](const proofs::FamilyInfo& family) { return family.entry.name; });
  return found == families.end() ? nullptr : &*found;
}

Result<Shape> CircuitDirectory::find_shape(std::string_view name) const {
  const std::string_view family = family_of(name);
  const bool names_sizes = family.size() < name.size();
  auto shape = Shape::parse(name);
  // An unknown family is reported before wrong sizes.
  const Shape checked = shape.ok() ? *shape : Shape{std::string(family), {}};
  base::Status status = checker_.check_shape(checked);
  if (status.ok() && !shape.ok()) status = shape.error();
  if (status.ok()) return shape;
  Error error = std::move(status).error();
  if (names_sizes) error.code = ErrorCode::not_found;
  return error;
}

Result<Circuit> CircuitDirectory::find_registered(const ProjectId& project, std::string_view name,
                                                  const std::vector<std::string>& allowed) const {
  const auto no_such_circuit = [&]() -> Error {
    if (find_family(name) != nullptr) {
      return {ErrorCode::not_found, fmt::format("'{}' is not a registered circuit", name)};
    }
    const std::string similar = similar_name(project, name.substr(0, name.find_first_of("@/")));
    Error error = unknown_circuit();
    if (!similar.empty()) error.message += fmt::format(". Did you mean '{}'?", similar);
    return error;
  };
  if (name.starts_with("sha256:")) {
    auto circuit = store_.find_circuit_by_key(project, std::string(name), allowed);
    if (!circuit.ok() || circuit->id.registered() != nullptr) return circuit;
    return Error{ErrorCode::not_found,
                 fmt::format("{} is the key of a built-in circuit: use the name {}", name,
                             circuit->id.to_string())};
  }
  const auto reference = statement::CircuitReference::parse(project, name);
  if (!reference.ok()) return no_such_circuit();
  if (reference->version) {
    auto circuit =
        store_.find_circuit(statement::RegisteredCircuit{reference->name, *reference->version});
    if (circuit.ok() || circuit.error().code != ErrorCode::not_found) return circuit;
    return Error{ErrorCode::not_found, fmt::format("there is no circuit '{}'", name)};
  }
  auto current = store_.current_circuit(reference->name);
  if (current.ok() || current.error().code != ErrorCode::not_found) return current;
  ZKP_TRY(const auto versions, store_.circuits_of(reference->name, 1));
  if (versions.empty()) return no_such_circuit();
  if (versions.back().setup_kind != statement::SetupKind::insecure) {
    // The circuit has been registered between the two queries.
    current = store_.current_circuit(reference->name);
    if (current.ok() || current.error().code != ErrorCode::not_found) return current;
    if (versions.back().failure.empty()) return no_such_circuit();
  }
  return Error{
      ErrorCode::conflict,
      fmt::format("'{}' has no current version, because all its keys are insecure: anybody "
                  "can forge proofs; name a version, such as {}",
                  name, versions.back().id.id_in_project())};
}

std::string CircuitDirectory::similar_name(const ProjectId& project, std::string_view name) const {
  constexpr std::size_t kMaxCompared = 200;
  std::vector<std::string> names;
  for (const proofs::FamilyInfo& family : checker_.families()) {
    names.emplace_back(family.entry.name);
  }
  const auto registered = store_.registered_circuits({project, ""}, kMaxCompared);
  if (registered.ok()) {
    for (const Circuit& circuit : *registered) names.push_back(circuit.id.name().name);
  }
  return base::similar_name(name, names);
}

Result<Circuit> CircuitDirectory::find_ready(const ProjectId& project,
                                             std::string_view name) const {
  if (find_family(name) == nullptr) return find_registered(project, name);
  ZKP_TRY(const Shape shape, find_shape(name));
  auto found = store_.find_circuit(shape);
  const bool has_no_key = found.ok() ? !found->ready : found.error().code == ErrorCode::not_found;
  if (!has_no_key) return found;
  return Error{ErrorCode::not_found,
               fmt::format("{} has no key yet: submit a task for it first", shape.id())};
}

Result<bool> CircuitDirectory::is_replaced(const std::string& key_digest) const {
  ZKP_TRY(const store::KeyStanding standing, store_.standing_of({{}, key_digest}));
  return standing.is_revoked;
}

Result<Circuit> CircuitDirectory::find_for_proofs(const ProjectId& project,
                                                  std::string_view name) const {
  auto live = find_ready(project, name);
  if (live.ok() || live.error().code != ErrorCode::not_found) return live;
  std::string wanted(name);
  if (!name.starts_with("sha256:")) {
    const auto reference = statement::CircuitReference::parse(project, name);
    if (!reference.ok() || !reference->version) return live;
    wanted =
        statement::CircuitId(statement::RegisteredCircuit{reference->name, *reference->version})
            .to_string();
  }
  auto deleted = store_.deleted_circuit(project, wanted);
  if (!deleted.ok()) return deleted.error().code == ErrorCode::not_found ? live : deleted;
  deleted->proof_system = checker_.proof_system_of(deleted->verification_key_json);
  return deleted;
}

base::Status CircuitDirectory::check_new_name(std::string_view name) const {
  const bool fits = !name.empty() && name.size() <= kMaxCharacters && is_letter(name.front()) &&
                    std::ranges::all_of(name, is_allowed_in_name);
  if (!fits) {
    return Error{ErrorCode::invalid_argument,
                 fmt::format("the name of a circuit must have 1 to {} letters, digits, '_', '-' or "
                             "'.', and begin with a letter",
                             kMaxCharacters)};
  }
  if (find_family(name) == nullptr) return {};
  return Error{ErrorCode::invalid_argument,
               fmt::format("'{}' is a built-in circuit: choose another name", name)};
}

Error unknown_circuit() { return {ErrorCode::not_found, "there is no circuit of this name"}; }

base::Status check_not_revoked(const Circuit& circuit) {
  if (!circuit.is_revoked) return {};
  return Error{
      ErrorCode::conflict,
      fmt::format(
          "the key of {} is revoked, so the network neither proves nor verifies "
          "with it. Name a version with another key, or make one current with `zkp circuit use`",
          circuit.id.id_in_project()),
      base::Reason::unsafe_key};
}

proofs::RecordedKey recorded_key_of(const Circuit& circuit) {
  return {circuit.verification_key_json, circuit.setup_kind, circuit.flaw, circuit.public_names};
}

base::Status check_is_judged(const Circuit& circuit) {
  if (!circuit.is_unjudged) return {};
  return Error{ErrorCode::unavailable,
               fmt::format("the key of {} is being checked again after an upgrade; try again "
                           "later. If this lasts, its .zkey is lost: register its files again",
                           circuit.id.id_in_project())};
}

Result<std::vector<std::string>> check_key_use(const Circuit& circuit, prover::systems::KeyUse use,
                                               bool allows_insecure_setup,
                                               const proofs::Checker& checker) {
  ZKP_CHECK(check_not_revoked(circuit));
  ZKP_CHECK(check_is_judged(circuit));
  ZKP_TRY(const auto flaws, checker.flaws_of(recorded_key_of(circuit)));
  const base::Status safe = prover::systems::check_safe_for(use, flaws);
  if (safe.ok() || allows_insecure_setup) return prover::systems::texts_of(flaws);
  return Error{ErrorCode::conflict,
               fmt::format("{}: {}, which is allow_insecure_setup=true in an HTTP request",
                           circuit.id.id_in_project(), safe.error().message),
               base::Reason::unsafe_key};
}

base::Status check_takes_tasks(const Circuit& circuit) {
  ZKP_CHECK(check_not_revoked(circuit));
  if (status_of(circuit) != CircuitStatus::rejected) return {};
  return Error{ErrorCode::conflict,
               fmt::format("circuit {} does not work: {}. Register its right files, or delete it",
                           circuit.id.id_in_project(), circuit.failure)};
}

CircuitStatus status_of(const Circuit& circuit) {
  if (circuit.is_revoked) return CircuitStatus::revoked;
  if (circuit.proven) return CircuitStatus::available;
  return circuit.failure.empty() ? CircuitStatus::trial : CircuitStatus::rejected;
}

const char* name_of(CircuitStatus status) {
  constexpr std::array kNames{"trial", "available", "rejected", "revoked"};
  return kNames.at(static_cast<std::size_t>(status));
}

}  // namespace zkp::cluster::gateway
