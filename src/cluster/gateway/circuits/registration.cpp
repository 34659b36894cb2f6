#include "cluster/gateway/circuits/registration.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "base/input_errors.h"
#include "base/log/log.h"
#include "base/os/file.h"
#include "cluster/gateway/circuits/labels.h"
#include "cluster/gateway/requests/body_reader.h"

namespace zkp::cluster::gateway {
namespace {

using base::Error;
using base::ErrorCode;
using base::MappedFile;
using store::Circuit;

constexpr std::size_t kPieceBytes = 1 << 20;
struct MappedFiles {
  MappedFile wasm, zkey;
  std::optional<MappedFile> r1cs, sym;

  [[nodiscard]] proofs::CircuitFiles to_check(const CircuitUpload& upload) const {
    proofs::CircuitFiles files{.constraints = {},
                               .key = zkey.bytes(),
                               .program = wasm.bytes(),
                               .symbols = {},
                               .example = {}};
    if (r1cs) files.constraints = r1cs->bytes();
    if (sym) files.symbols = sym->bytes();
    if (upload.example) files.example = upload.example->reveal();
    return files;
  }
};

base::Result<MappedFiles> files_of(const CircuitUpload& upload) {
  if (!upload.wasm || !upload.zkey) {
    const base::Subject part = upload.wasm ? base::Subject::zkey : base::Subject::wasm;
    const base::Error missing{
        ErrorCode::invalid_argument,
        fmt::format("part {} is missing: want wasm and zkey, and perhaps r1cs", name_of(part))};
    return in_member(fmt::format("/{}", name_of(part)),
                     missing.with(base::Reason::missing_file, part));
  }
  ZKP_TRY(MappedFile wasm, upload.wasm->map());
  ZKP_TRY(MappedFile zkey, upload.zkey->map());
  MappedFiles files{std::move(wasm), std::move(zkey), std::nullopt, std::nullopt};
  if (upload.r1cs) {
    ZKP_TRY(files.r1cs, upload.r1cs->map());
  }
  if (upload.sym) {
    ZKP_TRY(files.sym, upload.sym->map());
  }
  return files;
}

Error refusal_of_key(const std::string& problem, base::Reason reason) {
  return in_member("/zkey", {ErrorCode::invalid_argument, problem, reason, base::Subject::zkey});
}

base::Status check_signal_count(const proofs::CheckedKey& key) {
  if (key.public_signal_count <= statement::kMaxPublicSignals) return {};
  return refusal_of_key(fmt::format("the circuit has {} public signals, want at most {}",
                                    key.public_signal_count, statement::kMaxPublicSignals),
                        base::Reason::none);
}

Reporter reporter_of(const CircuitUpload& upload) {
  return {upload.caller.project, upload.caller.author(), upload.has_unsafe_powers};
}

// REQUIRES: the upload has a .wasm and a .zkey.
bool has_files_of(const CircuitUpload& upload, const Circuit& version) {
  return version.circuit_digest == (upload.r1cs ? upload.r1cs->digest() : "") &&
         version.key_digest == upload.zkey->digest() &&
         version.program_digest == upload.wasm->digest();
}

base::Status check_takes_references(std::string_view protocol) {
  if (protocol == statement::kGroth16) return {};
  return in_member("/reference",
                   {ErrorCode::invalid_argument,
                    fmt::format("only Groth16 keys can be prepared with references, and this "
                                "key is for {}: leave them out",
                                protocol)});
}

// Checks the references like the inputs of a task, without running the witness program.
base::Status check_references(const CircuitUpload& upload, const statement::InputSignals& signals,
                              std::string_view proof_system, const proofs::Checker& checker,
                              std::vector<base::ErrorDetail>& warnings) {
  for (std::size_t i = 0; i < upload.references.size(); ++i) {
    ZKP_TRY(const MappedFile reference, upload.references[i]->map());
    const auto checked = checker.check_inputs(reference.bytes(), signals, proof_system,
                                              {.reduces = upload.reduces_inputs});
    if (!checked.ok()) return in_reference(i, checked.error());
    for (const auto& [pointer, detail] : checked->warnings) {
      if (warnings.size() == base::InputErrors::kMaxDetails) break;
      warnings.push_back({fmt::format("/reference/{}{}", i, pointer), detail});
    }
  }
  return {};
}

// Returns the digest of the references that the version must have after this request.
std::string references_after(const CircuitUpload& upload, const Circuit& version) {
  if (upload.joined_references) return upload.joined_references->digest();
  return upload.removes_references ? "" : version.references_digest;
}

std::set<std::string> digests_of(const CircuitUpload& upload) {
  std::set<std::string> digests;
  for (const auto* file : {&upload.r1cs, &upload.wasm, &upload.zkey, &upload.joined_references}) {
    if (*file) digests.insert((*file)->digest());
  }
  return digests;
}

// Adds the size of the request's references to the limits.
store::VersionLimits with_references(store::VersionLimits limits, const CircuitUpload& upload) {
  if (const auto& file = upload.joined_references) {
    limits.file_bytes[file->digest()] = file->size_bytes();
  }
  return limits;
}

}  // namespace

Error in_reference(std::size_t index, Error error) {
  if (error.code == ErrorCode::unavailable) return error;
  const std::string pointer = fmt::format("/reference/{}", index);
  // A message about a single input begins with its pointer, which in_member() completes.
  const bool names_an_input = !error.details.empty() && !error.details.front().pointer.empty();
  error = in_member(pointer, std::move(error));
  if (!names_an_input) error.message.insert(0, pointer + ": ");
  return error;
}

base::Result<std::vector<Circuit>> Registry::versions_of(const CircuitUpload& upload) const {
  // A project can have more versions than its quota, if that was lowered.
  ZKP_TRY(const auto inventory, deps_.store.circuits().inventory(upload.caller.project, {}));
  return deps_.store.circuits().circuits_of({upload.caller.project, upload.name},
                                            inventory.versions + 1);
}

// With other files, a removal would add a version, and seem to have removed references that stay.
base::Status Registry::check_removal(const CircuitUpload& upload) const {
  if (!upload.removes_references) return {};
  ZKP_TRY(const auto versions, versions_of(upload));
  const Circuit* keeper = nullptr;
  for (const Circuit& version : versions) {
    if (has_files_of(upload, version)) return {};
    if (!version.references_digest.empty() && (!keeper || !keeper->current)) keeper = &version;
  }
  if (keeper == nullptr) return {};
  return in_member("/remove_references",
                   {ErrorCode::invalid_argument,
                    fmt::format("no version has these files, so {} would keep its references: "
                                "send the same files as for that version, {} .r1cs",
                                keeper->id.id_in_project(),
                                keeper->circuit_digest.empty() ? "without a" : "with its")});
}

// The check takes minutes for a large key, so a request may be the retry of a client that has timed out.
base::Result<std::optional<Circuit>> Registry::find_checked(const CircuitUpload& upload) const {
  if (upload.sym || upload.example || upload.restores_label) return {std::nullopt};
  ZKP_TRY(const auto versions,
          deps_.store.circuits().circuits_of({upload.caller.project, upload.name}, 1));
  if (versions.empty() || !has_files_of(upload, versions.back()) ||
      versions.back().setup_kind == statement::SetupKind::insecure ||
      versions.back().wire_count == 0)
    return {std::nullopt};
  auto known = deps_.store.circuits().find_circuit(versions.back().id);
  if (known.ok()) return {*std::move(known)};
  if (known.error().code == ErrorCode::not_found) return {std::nullopt};
  return known.error();
}

base::Result<Circuit> Registry::check(const CircuitUpload& upload, Registration& registration,
                                      const std::stop_token& stop) const {
  ZKP_TRY(const MappedFiles files, files_of(upload));
  const std::string system = deps_.checker.proof_system_of(files.zkey.bytes());
  if (!upload.references.empty()) {
    ZKP_CHECK(check_takes_references(statement::protocol_of(system)));
  }
  const auto on_inputs = [&](const statement::InputSignals& signals) {
    return check_references(upload, signals, system, deps_.checker,
                            registration.reference_warnings);
  };
  ZKP_TRY(auto known, find_checked(upload));
  if (known) {
    if (!upload.references.empty()) {
      ZKP_TRY(const auto signals, deps_.checker.inputs_of(files.wasm.bytes()));
      ZKP_CHECK(on_inputs(signals));
    }
    // Today's rules may find a flaw that was missed when the key was stored.
    ZKP_TRY(auto judged, deps_.checker.judge_key(files.zkey.bytes()));
    if (judged.label != statement::SetupKind::insecure) {
      worsen(*known, judged.label, judged.forgery_reason);
      ZKP_CHECK(check_label(upload, *known));
      registration.key_warnings = std::move(judged.warnings);
      return *std::move(known);
    }
    registration.reference_warnings.clear();
  }
  ZKP_TRY(auto key, deps_.checker.check_key(files.to_check(upload),
                                            {.stop = stop,
                                             .evict = &MappedFile::evict,
                                             .on_inputs = on_inputs,
                                             .reduces_example = upload.reduces_inputs}));
  Circuit circuit{.circuit_digest = upload.r1cs ? upload.r1cs->digest() : "",
                  .key_digest = upload.zkey->digest(),
                  .program_digest = upload.wasm->digest()};
  circuit.verification_key_json = std::move(key.verification_key_json);
  circuit.setup_kind = key.setup_kind;
  circuit.flaw = key.forgery_reason;
  ZKP_CHECK(check_label(upload, circuit));
  ZKP_CHECK(check_signal_count(key));
  registration.key_warnings = std::move(key.warnings);
  circuit.proof_system = std::move(key.proof_system);
  circuit.inputs = std::move(key.inputs);
  circuit.public_names = std::move(key.public_names);
  circuit.constraint_count = key.constraint_count;
  circuit.wire_count = key.wire_count;
  circuit.memory_bytes = key.proof_memory_bytes;
  return circuit;
}

base::Status Registry::check_label(const CircuitUpload& upload, Circuit& circuit) const {
  store::CircuitStore& store = deps_.store.circuits();
  // A label never gets better than the file itself shows.
  if (upload.restores_label && circuit.flaw.empty() && !upload.has_unsafe_powers) {
    ZKP_CHECK(store.restore_label(
        {{upload.caller.project, circuit.key_digest, circuit.verification_key_json},
         circuit.setup_kind,
         upload.caller.author(),
         deps_.clock.now()}));
  }
  // Earlier versions with this key lose their labels even if this request is refused.
  ZKP_CHECK(share_flaw(reporter_of(upload), circuit, store, deps_.clock.now()));
  if (circuit.flaw.empty() || upload.allow_insecure_setup) return {};
  return refusal_of_key(circuit.flaw +
                            ". For tests, accept that with --allow-insecure-setup or "
                            "ZKP_ALLOW_INSECURE_SETUP=true, "
                            "which is allow_insecure_setup=true in an HTTP request",
                        base::Reason::unsafe_key);
}

base::Status Registry::check_not_revoked(const CircuitUpload& upload,
                                         const std::string& verification_key_json) const {
  ZKP_TRY(const auto standing,
          deps_.store.circuits().standing_of(
              {upload.caller.project, upload.zkey->digest(), verification_key_json}));
  if (!standing.is_revoked) return {};
  return Error{
      ErrorCode::conflict,
      "the project has revoked this key: register another one. The audit log names its version",
      base::Reason::unsafe_key, base::Subject::zkey};
}

base::Result<Registration> Registry::add(const CircuitUpload& upload, std::stop_token stop) {
  ZKP_TRY(const auto limits, check_quota(upload));
  ZKP_CHECK(check_removal(upload));
  ZKP_CHECK(check_not_revoked(upload, {}));  // The very file that was revoked needs no check.
  Registration registration;
  ZKP_TRY(Circuit circuit, check(upload, registration, stop));
  ZKP_CHECK(check_not_revoked(upload, circuit.verification_key_json));
  circuit.created_at = deps_.clock.now();

  ZKP_TRY(registration.circuit, store(upload, circuit, limits, stop));
  // The check may have been skipped, and another request may have brought evidence meanwhile.
  Circuit& stored = registration.circuit;
  worsen(stored, circuit.setup_kind, circuit.flaw);
  ZKP_CHECK(share_flaw(reporter_of(upload), stored, deps_.store.circuits(), deps_.clock.now()));
  std::vector<std::string>& warnings = registration.key_warnings;
  if (warnings.empty()) {
    ZKP_TRY(const auto flaws, deps_.checker.flaws_of(
                                  {circuit.verification_key_json, stored.setup_kind, stored.flaw}));
    warnings = prover::systems::texts_of(flaws);
  } else if (!stored.flaw.empty() && std::ranges::count(warnings, stored.flaw) == 0) {
    warnings.insert(warnings.begin(), stored.flaw);
  }
  registration.is_new_version = registration.circuit.created_at == circuit.created_at;
  // A known version may now get the names of its inputs. It may also just have been deleted.
  if (!has_final_names(registration.circuit.inputs) && has_final_names(circuit.inputs)) {
    const base::Status named =
        deps_.store.circuits().set_inputs(registration.circuit.id, circuit.inputs);
    if (!named.ok() && named.error().code != ErrorCode::not_found) return named.error();
    registration.circuit.inputs = circuit.inputs;
  }
  // Nothing shows that a .sym has the right names of the outputs, so a later one can correct it.
  if (!circuit.public_names.empty() && stored.public_names != circuit.public_names) {
    const base::Status named =
        deps_.store.circuits().set_public_names(stored.id, circuit.public_names);
    if (!named.ok() && named.error().code != ErrorCode::not_found) return named.error();
    stored.public_names = circuit.public_names;
  }
  if (upload.example) registration.trial = submit_trial(upload, registration.circuit);
  return registration;
}

base::Result<task::Task> Registry::submit_trial(const CircuitUpload& upload,
                                                const Circuit& circuit) {
  ZKP_TRY(auto example,
          deps_.checker.check_inputs(upload.example->reveal(), circuit.inputs, circuit.proof_system,
                                     {.reduces = upload.reduces_inputs, .pads = true}));
  ZKP_TRY(ProofRequest trial, make_request(circuit, statement::InputKind::signals,
                                           std::move(example.padded), deps_.checker));
  if (upload.r1cs) trial.options.labels[task::kTrialLabel] = "true";
  return deps_.submissions.submit(upload.caller, upload.trace, trial, {});
}

base::Result<Registration> Registry::repeat(const CircuitUpload& upload,
                                            const statement::CircuitId& id) const {
  Registration registration;
  ZKP_TRY(registration.circuit, deps_.store.circuits().find_circuit(id));
  const Circuit& circuit = registration.circuit;
  const auto is_other = [](const std::optional<TemporaryFile>& file, const std::string& digest) {
    return file && file->digest() != digest;
  };
  if (id.name().name != upload.name || is_other(upload.r1cs, circuit.circuit_digest) ||
      is_other(upload.zkey, circuit.key_digest) || is_other(upload.wasm, circuit.program_digest) ||
      references_after(upload, circuit) != circuit.references_digest ||
      upload.timing.value_or(circuit.timing) != circuit.timing) {
    return Error{ErrorCode::not_found, "the uploads were used for another circuit"};
  }
  ZKP_TRY(const auto flaws, deps_.checker.flaws_of(recorded_key_of(circuit)));
  registration.key_warnings = prover::systems::texts_of(flaws);
  return registration;
}

// A file above the quota passes if the project may have stored it when its quota was higher.
base::Status Registry::check_file_size(const statement::ProjectId& project,
                                       std::uint64_t size_bytes) const {
  if (size_bytes <= quota_.max_bytes) return {};
  ZKP_TRY(const auto inventory, deps_.store.circuits().inventory(project, {}));
  if (size_bytes <= inventory.file_bytes) return {};
  return store::VersionLimits{.max_bytes = quota_.max_bytes}.check(inventory, size_bytes);
}

// Checks the quota early; the store checks it again. A request without any new file is allowed
// beyond the quota if it repeats an existing version, whose new references need only what they add.
base::Result<store::VersionLimits> Registry::check_quota(const CircuitUpload& upload) const {
  ZKP_CHECK(files_of(upload));
  store::VersionLimits limits{.max_versions = quota_.max_versions, .max_bytes = quota_.max_bytes};
  for (const auto* file : {&upload.r1cs, &upload.wasm, &upload.zkey}) {
    if (*file) limits.file_bytes[(*file)->digest()] = (*file)->size_bytes();
  }
  ZKP_TRY(const auto inventory,
          deps_.store.circuits().inventory(upload.caller.project, digests_of(upload)));
  const std::uint64_t more_bytes = with_references(limits, upload).more_bytes(inventory);
  const base::Status room = limits.check(inventory, more_bytes);
  if (room.ok()) return limits;
  if (limits.more_bytes(inventory) > 0) return room.error();
  ZKP_TRY(const auto versions, versions_of(upload));
  const auto same = std::ranges::find_if(
      versions, [&](const Circuit& version) { return has_files_of(upload, version); });
  if (same == versions.end()) return room.error();
  ZKP_TRY(const std::uint64_t freed, freed_bytes(upload, *same));
  ZKP_CHECK(store::VersionLimits{.max_bytes = quota_.max_bytes}.check(
      inventory, more_bytes - std::min(more_bytes, freed)));
  return limits;
}

base::Result<std::uint64_t> Registry::freed_bytes(const CircuitUpload& upload,
                                                  const Circuit& version) const {
  const std::string& digest = version.references_digest;
  if (digest.empty() || digest == references_after(upload, version)) return std::uint64_t{0};
  ZKP_TRY(auto inventory, deps_.store.circuits().inventory(upload.caller.project, {digest}));
  if (inventory.files[digest].uses != 1) return std::uint64_t{0};
  auto size_bytes = deps_.artifacts.size_bytes(digest);
  if (size_bytes.ok() || size_bytes.error().code != ErrorCode::not_found) return size_bytes;
  return std::uint64_t{0};  // Another request has just replaced the file.
}

// Stores the files and the record. Retries, as another gateway may be deleting the same files.
base::Result<Circuit> Registry::store(const CircuitUpload& upload, const Circuit& circuit,
                                      const store::VersionLimits& limits,
                                      const std::stop_token& stop) {
  constexpr int kMaxTries = 5;
  const FilePins::Pin pin(deps_.pins, digests_of(upload));
  for (int tries = 0; tries < kMaxTries; ++tries) {
    ZKP_CHECK(store_files(upload, stop));
    auto registered =
        deps_.store.circuits().register_circuit({upload.caller.project, upload.name}, circuit,
                                                upload.caller.author(), limits, upload.timing);
    if (registered.ok()) registered = set_references(upload, *registered);
    if (registered.ok() || registered.error().code != ErrorCode::not_found) return registered;
  }
  return Error{ErrorCode::unavailable, "circuits with the same files are being deleted; try again"};
}

// The replaced file is removed at once, because it no longer counts towards the quota. If
// another request has set references since `version` was read, the leader removes their file.
base::Result<Circuit> Registry::set_references(const CircuitUpload& upload,
                                               const Circuit& version) {
  const std::string digest = references_after(upload, version);
  if (digest == version.references_digest) return version;
  const store::ReferencesChange change{*version.id.registered(), digest, upload.caller.author(),
                                       deps_.clock.now()};
  auto changed = deps_.store.circuits().set_references(
      change, with_references({.max_bytes = quota_.max_bytes}, upload));
  if (!changed.ok()) {
    Error error = std::move(changed).error();
    const std::string state =
        fmt::format("{} is registered, but needs this request again for its references: ",
                    version.id.id_in_project());
    error.message.insert(0, state);
    if (!error.for_clients.empty()) error.for_clients.insert(0, state);
    return error;
  }
  if (version.references_digest.empty()) return changed;
  const base::Status removed = remove_if_unused(deps_.store, deps_.artifacts, deps_.pins,
                                                upload.caller.project, {version.references_digest});
  if (!removed.ok()) {
    base::log_warning("The leader will remove the former references of {} later: {}",
                      version.id.to_string(), removed.error().message);
  }
  return changed;
}

base::Status Registry::store_files(const CircuitUpload& upload, const std::stop_token& stop) {
  for (const auto* file : {&upload.r1cs, &upload.wasm, &upload.zkey, &upload.joined_references}) {
    if (*file) ZKP_CHECK(store_file(**file, stop));
  }
  return {};
}

// Stores a file, unless it exists and the storage still has its bytes.
base::Status Registry::store_file(const TemporaryFile& file, const std::stop_token& stop) {
  const base::Status known = deps_.artifacts.touch(file.digest());
  if (!known.ok() && known.error().code != ErrorCode::not_found) return known;
  ZKP_TRY(const auto upload,
          known.ok() ? deps_.artifacts.begin_if_lost(file.digest()) : deps_.artifacts.begin());
  if (upload == nullptr) return {};
  ZKP_TRY(const MappedFile mapped, file.map());
  base::ByteView rest = mapped.bytes();
  while (!rest.empty()) {
    if (stop.stop_requested()) return Error{ErrorCode::cancelled, "the gateway stops"};
    const base::ByteView piece = rest.first(std::min(rest.size(), kPieceBytes));
    ZKP_CHECK(upload->append(piece));
    MappedFile::evict(base::bytes_to_evict(mapped.bytes(), piece));
    rest = rest.subspan(piece.size());
  }
  ZKP_CHECK(upload->finish());
  return {};
}

}  // namespace zkp::cluster::gateway
