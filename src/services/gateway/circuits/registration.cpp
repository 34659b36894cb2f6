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
    return below(fmt::format("/{}", name_of(part)), missing.with(base::Reason::missing_file, part));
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

// The checks that the proof system does not make.
base::Status check_fit(const prover::CheckedKey& key, bool allow_insecure) {
  std::string problem;
  const bool is_unsafe = !key.forgeable.empty() && !allow_insecure;
  if (is_unsafe) {
    problem = key.forgeable +
              ". For tests, allow_insecure_setup=true accepts such a key (in `zkp circuit add`, "
              "--allow-insecure-setup)";
  } else if (key.public_signal_count > statement::kMostPublicSignals) {
    problem = fmt::format("the circuit has {} public signals, want at most {}",
                          key.public_signal_count, statement::kMostPublicSignals);
  }
  if (problem.empty()) return {};
  return below("/zkey", {.code = ErrorCode::invalid_argument,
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
  // The check of a large key takes minutes, so a client may have given up, and repeats its request.
  if (!upload.sym && !upload.example) {
    ZKP_TRY(const auto versions, ports_.store.circuits_of({upload.caller.project, upload.name}, 1));
    if (!versions.empty() && have_same_files(versions.back(), circuit) &&
        versions.back().setup_kind != statement::SetupKind::insecure) {
      return ports_.store.find_circuit(versions.back().id);
    }
  }
  ZKP_TRY(auto key, ports_.proofs.check_key(files.to_check(upload),
                                            {.stop = stop, .forget = &MappedFile::forget}));
  ZKP_CHECK(check_fit(key, upload.allow_insecure_setup));
  circuit.proof_system = std::move(key.proof_system);
  circuit.verification_key_json = std::move(key.verification_key_json);
  circuit.inputs = std::move(key.inputs);
  circuit.setup_kind = upload.has_unsafe_powers
                           ? std::min(key.setup_kind, statement::SetupKind::development)
                           : key.setup_kind;
  circuit.constraint_count = key.constraint_count;
  circuit.memory_bytes = key.proof_memory_bytes;
  return circuit;
}

base::Result<Registration> Registry::add(const CircuitUpload& upload, std::stop_token stop) {
  ZKP_TRY(Circuit circuit, check(upload, stop));
  circuit.created_at = ports_.clock.now();
  ZKP_CHECK(store_files(upload, stop));

  Registration registration;
  ZKP_TRY(const MappedFile zkey, upload.zkey->map());
  ZKP_TRY(registration.key_warnings, ports_.proofs.key_warnings(zkey.bytes()));
  ZKP_TRY(registration.circuit, ports_.store.register_circuit({upload.caller.project, upload.name},
                                                              circuit, upload.caller.author()));
  // Somebody may have deleted another circuit with the same files meanwhile, and these with it.
  ZKP_CHECK(store_files(upload, {}));
  registration.is_new = registration.circuit.created_at == circuit.created_at;
  // The same files again, but now with the names of the inputs.
  if (!has_final_names(registration.circuit.inputs) && has_final_names(circuit.inputs)) {
    ZKP_CHECK(ports_.store.set_inputs(registration.circuit.id, circuit.inputs));
    ZKP_TRY(registration.circuit, ports_.store.find_circuit(registration.circuit.id));
  }
  if (upload.example) {
    const auto submit_trial = [&]() -> base::Result<network::task::Task> {
      ZKP_TRY(const ProofRequest trial,
              make_request(registration.circuit, statement::InputKind::signals,
                           base::SecretBytes::copy_of(upload.example->reveal()), ports_.proofs));
      return ports_.submissions.submit(upload.caller, upload.trace, trial, {});
    };
    registration.trial = submit_trial();
  }
  return registration;
}

// Each file counts once. Files that the project already has are always accepted.
base::Status Registry::check_quota(const CircuitUpload& upload) const {
  ZKP_TRY(const Files files, files_of(upload));
  std::map<std::string, std::uint64_t> wanted_bytes{
      {upload.wasm->digest(), files.wasm.bytes().size()},
      {upload.zkey->digest(), files.zkey.bytes().size()}};
  if (files.r1cs) wanted_bytes.emplace(upload.r1cs->digest(), files.r1cs->bytes().size());
  ZKP_TRY(const auto stored, ports_.store.files_of_circuits(upload.caller.project));
  std::uint64_t bytes = 0, more = 0;
  for (const std::string& digest : stored) {
    ZKP_TRY(const std::uint64_t size, ports_.artifacts.size_bytes(digest));
    bytes += size;
  }
  for (const auto& [digest, size] : wanted_bytes) more += stored.contains(digest) ? 0 : size;
  if (more == 0 || bytes + more <= most_project_bytes_) return {};
  return Error{
      ErrorCode::resource_exhausted,
      fmt::format("the files of the project's circuits may have {} bytes; they have {}, and "
                  "this circuit needs {} more",
                  most_project_bytes_, bytes, more)};
}

base::Status Registry::store_files(const CircuitUpload& upload, const std::stop_token& stop) {
  for (const auto* file : {&upload.r1cs, &upload.wasm, &upload.zkey}) {
    if (*file) ZKP_CHECK(store_file(**file, stop));
  }
  return {};
}

// Stores a file, unless it exists.
base::Status Registry::store_file(const TemporaryFile& file, const std::stop_token& stop) {
  base::Status known = ports_.artifacts.touch(file.digest());
  if (known.ok() || known.error().code != ErrorCode::not_found) return known;
  ZKP_TRY(const MappedFile mapped, file.map());
  ZKP_TRY(const auto upload, ports_.artifacts.begin());
  base::ByteView rest = mapped.bytes();
  while (!rest.empty()) {
    if (stop.stop_requested()) return Error{ErrorCode::cancelled, "the gateway stops"};
    const base::ByteView piece = rest.first(std::min(rest.size(), kPieceBytes));
    ZKP_CHECK(upload->append(piece));
    MappedFile::forget(piece);
    rest = rest.subspan(piece.size());
  }
  ZKP_CHECK(upload->finish());
  return {};
}

}  // namespace zkp::services::gateway
