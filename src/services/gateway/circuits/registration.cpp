#include "services/gateway/circuits/registration.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "services/gateway/requests/body_reader.h"

namespace zkp::services::gateway {
namespace {

using base::Error;
using base::ErrorCode;
using base::MappedFile;
using network::store::Circuit;

constexpr std::size_t kPieceBytes = 1 << 20;
struct Files {
  MappedFile wasm, zkey;
  std::optional<MappedFile> r1cs, sym;

  [[nodiscard]] prover::CircuitFiles to_check(const CircuitUpload& upload) const {
    prover::CircuitFiles files{.constraints = {},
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

base::Result<Files> files_of(const CircuitUpload& upload) {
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
  Files files{std::move(wasm), std::move(zkey), std::nullopt, std::nullopt};
  if (upload.r1cs) {
    ZKP_TRY(files.r1cs, upload.r1cs->map());
  }
  if (upload.sym) {
    ZKP_TRY(files.sym, upload.sym->map());
  }
  return files;
}

// Makes the checks of a key that are specific to the network, and not to the proof system.
base::Status check_key_policy(const prover::CheckedKey& key, bool allow_insecure) {
  std::string problem;
  const bool is_unsafe = !key.forgery_reason.empty() && !allow_insecure;
  if (is_unsafe) {
    problem = key.forgery_reason +
              ". For tests, allow_insecure_setup=true accepts such a key (in `zkp circuit add`, "
              "--allow-insecure-setup)";
  } else if (key.public_signal_count > statement::kMaxPublicSignals) {
    problem = fmt::format("the circuit has {} public signals, want at most {}",
                          key.public_signal_count, statement::kMaxPublicSignals);
  }
  if (problem.empty()) return {};
  return in_member("/zkey", {.code = ErrorCode::invalid_argument,
                             .message = std::move(problem),
                             .reason = is_unsafe ? base::Reason::unsafe_key : base::Reason::none,
                             .subject = base::Subject::zkey});
}

bool have_same_files(const Circuit& a, const Circuit& b) {
  return a.circuit_digest == b.circuit_digest && a.key_digest == b.key_digest &&
         a.program_digest == b.program_digest;
}

}  // namespace

base::Result<Circuit> Registry::check(const CircuitUpload& upload,
                                      const std::stop_token& stop) const {
  ZKP_TRY(const Files files, files_of(upload));
  Circuit circuit{.circuit_digest = upload.r1cs ? upload.r1cs->digest() : "",
                  .key_digest = upload.zkey->digest(),
                  .program_digest = upload.wasm->digest()};
  // If the latest version has the same files, the check is skipped, unless that version is
  // `insecure` or lacks its wire count, or the request has a .sym or an example. The check takes
  // minutes for a large key, so this request may be the retry of a client that has timed out.
  if (!upload.sym && !upload.example) {
    ZKP_TRY(const auto versions, deps_.store.circuits_of({upload.caller.project, upload.name}, 1));
    if (!versions.empty() && have_same_files(versions.back(), circuit) &&
        versions.back().setup_kind != statement::SetupKind::insecure &&
        versions.back().wire_count > 0) {
      auto known = deps_.store.find_circuit(versions.back().id);
      if (known.ok() || known.error().code != ErrorCode::not_found) return known;
    }
  }
  ZKP_TRY(auto key, deps_.checker.check_key(files.to_check(upload),
                                            {.stop = stop, .evict = &MappedFile::evict}));
  ZKP_CHECK(check_key_policy(key, upload.allow_insecure_setup));
  circuit.proof_system = std::move(key.proof_system);
  circuit.verification_key_json = std::move(key.verification_key_json);
  circuit.inputs = std::move(key.inputs);
  circuit.setup_kind = upload.has_unsafe_powers
                           ? std::min(key.setup_kind, statement::SetupKind::development)
                           : key.setup_kind;
  circuit.constraint_count = key.constraint_count;
  circuit.wire_count = key.wire_count;
  circuit.memory_bytes = key.proof_memory_bytes;
  return circuit;
}

base::Result<Registration> Registry::add(const CircuitUpload& upload, std::stop_token stop) {
  ZKP_TRY(const auto limits, check_quota(upload));
  ZKP_TRY(Circuit circuit, check(upload, stop));
  circuit.created_at = deps_.clock.now();

  Registration registration;
  ZKP_TRY(const MappedFile zkey, upload.zkey->map());
  ZKP_TRY(registration.key_warnings, deps_.checker.key_warnings(zkey.bytes()));
  ZKP_TRY(registration.circuit, store(upload, circuit, limits, stop));
  registration.is_new = registration.circuit.created_at == circuit.created_at;
  // A known version may now get the names of its inputs. It may also just have been deleted.
  if (!has_final_names(registration.circuit.inputs) && has_final_names(circuit.inputs)) {
    const base::Status named = deps_.store.set_inputs(registration.circuit.id, circuit.inputs);
    if (!named.ok() && named.error().code != ErrorCode::not_found) return named.error();
    registration.circuit.inputs = circuit.inputs;
  }
  if (upload.example) {
    const auto submit_trial = [&]() -> base::Result<network::task::Task> {
      ZKP_TRY(const ProofRequest trial,
              make_request(registration.circuit, statement::InputKind::signals,
                           base::SecretBytes::copy_of(upload.example->reveal()), deps_.checker));
      return deps_.submissions.submit(upload.caller, upload.trace, trial, {});
    };
    registration.trial = submit_trial();
  }
  return registration;
}

base::Result<Registration> Registry::repeat(const CircuitUpload& upload,
                                            const statement::CircuitId& id) const {
  Registration registration;
  ZKP_TRY(registration.circuit, deps_.store.find_circuit(id));
  const Circuit& circuit = registration.circuit;
  const auto is_other = [](const std::optional<TemporaryFile>& file, const std::string& digest) {
    return file && file->digest() != digest;
  };
  if (id.name().name != upload.name || is_other(upload.r1cs, circuit.circuit_digest) ||
      is_other(upload.zkey, circuit.key_digest) || is_other(upload.wasm, circuit.program_digest)) {
    return Error{ErrorCode::not_found, "the uploads were used for another circuit"};
  }
  ZKP_TRY(registration.key_warnings,
          deps_.checker.key_warnings(circuit.verification_key_json, circuit.setup_kind));
  return registration;
}

// A file above the quota passes if the project may have stored it when its quota was higher.
base::Status Registry::check_file_size(const statement::ProjectId& project,
                                       std::uint64_t size_bytes) const {
  if (size_bytes <= quota_.max_bytes) return {};
  ZKP_TRY(const auto inventory, deps_.store.inventory(project, {}));
  if (size_bytes <= inventory.file_bytes) return {};
  return network::store::VersionLimits{.max_bytes = quota_.max_bytes}.check(inventory, size_bytes);
}

// Checks the quota early; the store checks it again. A request without any new file is allowed
// beyond the quota if it repeats an existing version.
base::Result<network::store::VersionLimits> Registry::check_quota(
    const CircuitUpload& upload) const {
  ZKP_CHECK(files_of(upload));
  network::store::VersionLimits limits{.max_versions = quota_.max_versions,
                                       .max_bytes = quota_.max_bytes};
  std::set<std::string> digests;
  for (const auto* file : {&upload.r1cs, &upload.wasm, &upload.zkey}) {
    if (!*file) continue;
    limits.file_bytes[(*file)->digest()] = (*file)->size_bytes();
    digests.insert((*file)->digest());
  }
  ZKP_TRY(const auto inventory, deps_.store.inventory(upload.caller.project, digests));
  const std::uint64_t more_bytes = limits.more_bytes(inventory);
  const base::Status room = limits.check(inventory, more_bytes);
  if (room.ok()) return limits;
  if (more_bytes > 0) return room.error();
  ZKP_TRY(const auto versions,
          deps_.store.circuits_of({upload.caller.project, upload.name}, quota_.max_versions));
  const auto has_these_files = [&](const Circuit& version) {
    return network::store::files_of(version) == digests;
  };
  if (std::ranges::none_of(versions, has_these_files)) return room.error();
  return limits;
}

// Stores the files and the record. Retries, as another gateway may be deleting the same files.
base::Result<Circuit> Registry::store(const CircuitUpload& upload, const Circuit& circuit,
                                      const network::store::VersionLimits& limits,
                                      const std::stop_token& stop) {
  constexpr int kMaxTries = 5;
  const FilePins::Pin pin(deps_.pins, network::store::files_of(circuit));
  for (int tries = 0; tries < kMaxTries; ++tries) {
    ZKP_CHECK(store_files(upload, stop));
    auto registered = deps_.store.register_circuit({upload.caller.project, upload.name}, circuit,
                                                   upload.caller.author(), limits);
    if (registered.ok() || registered.error().code != ErrorCode::not_found) return registered;
  }
  return Error{ErrorCode::unavailable, "circuits with the same files are being deleted; try again"};
}

base::Status Registry::store_files(const CircuitUpload& upload, const std::stop_token& stop) {
  for (const auto* file : {&upload.r1cs, &upload.wasm, &upload.zkey}) {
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
    MappedFile::evict(piece);
    rest = rest.subspan(piece.size());
  }
  ZKP_CHECK(upload->finish());
  return {};
}

}  // namespace zkp::services::gateway
