#include "cluster/gateway/uploads/uploads.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "base/crypto/sha256.h"
#include "base/log/log.h"
#include "base/pause.h"
#include "cluster/gateway/requests/body_reader.h"
#include "cluster/gateway/requests/witness_size.h"
#include "files/unpack.h"

namespace zkp::cluster::gateway {
namespace {

using base::Error;
using base::ErrorCode;
using store::Upload;

constexpr std::size_t kMaxOpenPerProject = 1000, kMaxOpenPerVisitor = 4;

// Returns how long an upload lives after its latest part. An upload without a fingerprint is
// streamed in one request, and cannot be resumed.
base::Duration lifetime_of(const Upload& upload) {
  return std::chrono::hours(upload.visitor.empty() && !upload.fingerprint.empty() ? 24 : 1);
}

bool may_send(const Caller& caller, std::string_view kind) {
  return Uploads::is_input(kind) ||
         (!caller.is_visitor() && caller.role >= store::Role::register_circuits);
}

bool may_use(const Caller& caller, const Upload& upload) {
  const bool is_own = upload.project == caller.project && !upload.fingerprint.empty() &&
                      (!caller.is_visitor() || upload.visitor == caller.visitor);
  return is_own && may_send(caller, upload.kind) &&
         (!upload.circuit || caller.may_use(upload.circuit->name().name));
}

base::Status check_uncompressed(base::ByteView witness) {
  if (files::kind_of(witness) == files::Kind::wtns ||
      files::kind_of_content(witness) != files::Kind::wtns) {
    return files::expect_kind(witness, files::Kind::wtns);
  }
  return Error{ErrorCode::invalid_argument,
               "the witness is compressed: unpack it before the upload"};
}

// Orphans are parts without an upload. The search for them is rare, as it lists all stored parts.
constexpr unsigned kRoundsBetweenSearches = 12;

}  // namespace

bool Uploads::is_kind(std::string_view kind) {
  return is_input(kind) || kind == "zkey" || kind == "r1cs" || kind == "wasm" || kind == "sym";
}

std::string Uploads::fingerprint_of(const Upload& upload, const std::string& digest) const {
  return deps_.fingerprints.compute(base::as_bytes(fmt::format(
      "upload {} {} {} {} {} {}", upload.project.value, upload.kind, upload.parts.size_bytes,
      digest, upload.circuit ? upload.circuit->to_string() : "-", upload.visitor)));
}

// Both the fingerprint and the mask are 64 hexadecimal digits.
std::string Uploads::toggle_mask(std::string fingerprint, std::string_view salt) const {
  constexpr std::string_view kDigits = "0123456789abcdef";
  const std::string mask =
      deps_.fingerprints.compute(base::as_bytes(fmt::format("mask of upload {}", salt)));
  for (std::size_t i = 0; i < std::min(fingerprint.size(), mask.size()); ++i)
    fingerprint[i] = kDigits[(kDigits.find(fingerprint[i]) ^ kDigits.find(mask[i])) % 16];
  return fingerprint;
}

std::string Uploads::unmasked_fingerprint(const Upload& upload) const {
  const std::size_t space = upload.fingerprint.find(' ');
  if (space == std::string::npos) return upload.fingerprint;
  return toggle_mask(upload.fingerprint.substr(space + 1), upload.fingerprint.substr(0, space));
}

base::Result<std::string> Uploads::masked_fingerprint(const Upload& upload) {
  ZKP_TRY(const auto open, deps_.store.uploads().list_open(upload.project));
  for (const Upload& other : open) {
    if (other.circuit == upload.circuit && unmasked_fingerprint(other) == upload.fingerprint)
      return other.fingerprint;
  }
  const std::string salt = upload.id.to_string();
  return salt + " " + toggle_mask(upload.fingerprint, salt);
}

base::Status Uploads::check_size(const Caller& caller, const File& file) const {
  const std::uint64_t max_bytes = is_input(file.kind) ? caller.max_bytes(options_.max_witness_bytes)
                                                      : options_.max_circuit_bytes;
  if (file.size_bytes > max_bytes) {
    return Error{ErrorCode::too_large, fmt::format("want a {} of at most {} bytes, got {}",
                                                   file.kind, max_bytes, file.size_bytes)};
  }
  if (!file.circuit) return {};
  const base::Status fits = check_witness_size(*file.circuit, file.kind, file.size_bytes);
  return fits.ok() ? fits : in_member("/size_bytes", fits.error());
}

base::Result<Uploads::Begun> Uploads::begin(const Caller& caller, const File& file) {
  if (!may_send(caller, file.kind)) {
    return Error{ErrorCode::permission_denied,
                 "the files of circuits need an API key with the role register"};
  }
  ZKP_CHECK(check_size(caller, file));
  const base::Time now = deps_.clock.now();
  Upload upload{.id = task::TaskId::make(now, deps_.random),
                .project = caller.project,
                .visitor = caller.visitor,
                .kind = file.kind,
                .parts = {file.size_bytes, options_.part_bytes}};
  if (file.circuit) upload.circuit = file.circuit->id;
  if (!file.digest.empty()) upload.fingerprint = fingerprint_of(upload, file.digest);
  if (!file.digest.empty() && is_input(file.kind)) {
    ZKP_TRY(upload.fingerprint, masked_fingerprint(upload));
  }
  upload.expires_at = now + lifetime_of(upload);

  const store::UploadLimits limits{
      .max_open = caller.usable_quota(kMaxOpenPerProject),
      .max_per_visitor = caller.is_visitor() ? kMaxOpenPerVisitor : store::kNoLimit,
      .max_bytes = caller.usable_quota(options_.max_project_bytes)};
  ZKP_TRY(const auto id, deps_.store.uploads().add(upload, limits));
  if (id == upload.id) return Begun{std::move(upload)};
  // The upload is resumed. Lost parts must count as missing, or the client would not resend them.
  auto earlier = deps_.store.uploads().find(id);
  if (earlier.ok() && is_input(file.kind))
    (void)deps_.artifacts.remove_lost_parts(id, std::nullopt);
  if (!earlier.ok() && earlier.error().code != ErrorCode::not_found) return earlier.error();
  upload.id = id;  // If the upload has just ended, the client's next request will report that.
  return Begun{.upload = earlier.ok() ? *std::move(earlier) : std::move(upload),
               .is_resumed = true};
}

base::Status Uploads::extend_lifetime(Upload& upload, std::uint64_t max_bytes) {
  const base::Time now = deps_.clock.now();
  upload.expires_at = now + lifetime_of(upload);
  return deps_.store.uploads().extend(upload, max_bytes);
}

base::Result<Upload> Uploads::find(const Caller& caller, std::string_view id) {
  const auto parsed = task::TaskId::parse(id);
  if (!parsed.ok()) return Error{ErrorCode::not_found, "there is no such upload: want a UUID"};
  ZKP_TRY(Upload upload, deps_.store.uploads().find(*parsed));
  if (may_use(caller, upload)) return upload;
  return store::no_upload(*parsed);
}

base::Result<std::vector<Upload>> Uploads::list(const Caller& caller) {
  ZKP_TRY(auto open, deps_.store.uploads().list_open(caller.project));
  std::erase_if(open, [&](const Upload& upload) { return !may_use(caller, upload); });
  return open;
}

base::Result<std::vector<std::size_t>> Uploads::missing_parts(const Upload& upload) {
  ZKP_TRY(const std::set<std::size_t> stored, deps_.artifacts.parts_of(upload.id));
  std::vector<std::size_t> missing;
  for (std::size_t number = 0; number < upload.parts.count(); ++number) {
    if (!stored.contains(number)) missing.push_back(number);
  }
  return missing;
}

base::Result<Upload> Uploads::find_complete(const Caller& caller, std::string_view id) {
  ZKP_TRY(Upload upload, find(caller, id));
  ZKP_CHECK(extend_lifetime(upload));
  ZKP_TRY(const auto missing, missing_parts(upload));
  // The record is read again, because the first part may have added the expected signals meanwhile.
  if (missing.empty()) return deps_.store.uploads().find(upload.id);
  return Error{ErrorCode::conflict,
               fmt::format("the upload lacks {} of its {} parts, the first is part {}",
                           missing.size(), upload.parts.count(), missing.front())}
      .with(base::Reason::upload_lost);
}

base::Status Uploads::put(Upload upload, std::size_t number, base::ByteView part) {
  const task::Parts parts = upload.parts;
  if (number >= parts.count()) {
    return Error{ErrorCode::invalid_argument,
                 fmt::format("want a part from 0 to {}, got {}", parts.count() - 1, number)};
  }
  if (part.size() != parts.bytes_of(number)) {
    return Error{ErrorCode::invalid_argument, fmt::format("part {}: want {} bytes, got {}", number,
                                                          parts.bytes_of(number), part.size())};
  }
  ZKP_CHECK(extend_lifetime(upload));
  return store_part(upload, {number, number + 1 == parts.count()}, part, parts.size_bytes);
}

base::Status Uploads::put_streamed(const Caller& caller, Upload& upload, base::ByteView part,
                                   bool is_last) {
  const std::size_t number = upload.parts.count();
  upload.parts.size_bytes += part.size();
  ZKP_CHECK(extend_lifetime(upload, caller.usable_quota(options_.max_project_bytes)));
  return store_part(upload, {number, is_last}, part,
                    is_last ? upload.parts.size_bytes : UINT64_MAX);
}

base::Status Uploads::store_part(Upload& upload, const InputOwner::Part& place, base::ByteView part,
                                 std::uint64_t file_bytes) {
  if (!upload.circuit) return write_part(upload, place.number, part);

  store::Circuit circuit{.id = *upload.circuit};
  if (circuit.id.registered() != nullptr) {
    auto found = deps_.store.circuits().find_circuit(circuit.id);
    if (!found.ok() && found.error().code == ErrorCode::not_found) {
      return store::no_upload(upload.id);  // The upload was deleted with its circuit.
    }
    ZKP_TRY(circuit, std::move(found));
  } else if (place.number == 0) {
    ZKP_TRY(circuit, built_in_circuit(*circuit.id.shape(), deps_.checker));
  }
  if (place.number == 0) {
    const base::Status recorded = record_signals(upload, circuit, part, file_bytes);
    if (!recorded.ok()) {
      const Error& error = recorded.error();
      return error.code == ErrorCode::invalid_argument ? in_member("/" + upload.kind, error)
                                                       : error;
    }
  }
  const InputOwner owner{upload.id,          upload.project,         circuit.id,
                         circuit.key_digest, circuit.program_digest, place};
  ZKP_TRY(const base::Bytes sealed, deps_.seal.encrypt(owner, part, deps_.random));
  return write_part(upload, place.number, sealed);
}

base::Status Uploads::write_part(const Upload& upload, std::size_t number, base::ByteView part) {
  const base::Status written = deps_.artifacts.put_part(upload.id, number, part);
  return written.ok() ? written : not_found_if_deleted(upload, written.error());
}

Error Uploads::not_found_if_deleted(const Upload& upload, Error error) {
  const auto found = deps_.store.uploads().find(upload.id);
  const bool is_deleted =
      found.ok() ? found->kind == store::kUsedUpload : found.error().code == ErrorCode::not_found;
  return is_deleted ? store::no_upload(upload.id) : std::move(error);
}

// Records the expected public signals once, before the first part is stored. If they came from a
// different first part than the stored one, the leader would quarantine an honest worker.
base::Status Uploads::record_signals(Upload& upload, const store::Circuit& circuit,
                                     base::ByteView first_part, std::uint64_t file_bytes) {
  ZKP_TRY(const auto kind, statement::parse_input_kind(upload.kind));
  if (kind == statement::InputKind::witness) ZKP_CHECK(check_uncompressed(first_part));
  ZKP_TRY(upload.expected, deps_.checker.expected_of_beginning({circuit.id, kind}, first_part,
                                                               file_bytes, key_of(circuit)));
  ZKP_TRY(const bool is_same, deps_.store.uploads().set_expected(upload.id, upload.expected));
  if (is_same) return {};
  ZKP_CHECK(deps_.store.uploads().find(upload.id));
  return Error{ErrorCode::conflict, "part 0 differs from the one that came before"};
}

base::Status Uploads::read(const Upload& upload, const files::Sink& sink) {
  base::Sha256Stream digest;
  for (std::size_t number = 0; number < upload.parts.count(); ++number) {
    const auto part =
        deps_.artifacts.read(store::part_name(upload.id, number), 0, upload.parts.part_bytes);
    if (!part.ok())
      return explain_failed_read(upload, number, not_found_if_deleted(upload, part.error()));
    digest.update(*part);
    ZKP_CHECK(sink(*part));
  }
  if (fingerprint_of(upload, base::digest_name(digest.finish())) == upload.fingerprint) return {};
  ZKP_CHECK(remove(upload));
  return Error{ErrorCode::conflict,
               "the parts of the upload do not have its sha256, so it is deleted. Did the file "
               "change while it was sent?"}
      .with(base::Reason::damaged_file);
}

Error Uploads::explain_failed_read(const Upload& upload, std::size_t number, Error error) {
  if (error.code == ErrorCode::not_found) return store::no_upload(upload.id);
  if (error.code == ErrorCode::data_loss) {
    if (!remove(upload).ok()) return error;
  } else {
    if (error.reason != base::Reason::storage_failed) return error;
    const auto lost = deps_.artifacts.remove_lost_parts(upload.id, number);
    if (!lost.ok() || *lost == 0) return error;
  }
  return Error{
      ErrorCode::conflict,
      fmt::format("the storage has lost part {} of the upload; begin the upload again", number)}
      .with(base::Reason::upload_lost);
}

base::Status Uploads::mark_used(const Upload& upload, const statement::CircuitId& circuit) {
  ZKP_CHECK(deps_.store.uploads().mark_used(upload.id, circuit));
  return deps_.artifacts.remove_parts(upload.id);
}

std::optional<statement::CircuitId> Uploads::find_circuit_that_used(const Caller& caller,
                                                                    std::string_view id) {
  const auto parsed = task::TaskId::parse(id);
  const auto upload = parsed.ok() ? deps_.store.uploads().find(*parsed) : parsed.error();
  const bool is_used =
      upload.ok() && upload->project == caller.project && upload->kind == store::kUsedUpload;
  return is_used ? upload->circuit : std::nullopt;
}

base::Status Uploads::remove(const Upload& upload) {
  ZKP_TRY(const bool was_open, deps_.store.uploads().remove_open(upload.id));
  if (was_open) return deps_.artifacts.remove_parts(upload.id);
  const auto task = deps_.store.tasks().find(upload.id);
  if (!task.ok() && task.error().code == ErrorCode::not_found) return store::no_upload(upload.id);
  if (!task.ok()) return task.error();
  return Error{ErrorCode::conflict, "a task uses this upload, which is deleted when the task ends"};
}

Sweeper::Sweeper(store::Store& store, store::ArtifactStore& artifacts, const base::Clock& clock,
                 std::chrono::milliseconds period)
    : store_(store),
      artifacts_(artifacts),
      clock_(clock),
      thread_([this, period](const std::stop_token& stop) { run(stop, period); }) {}

void Sweeper::run(const std::stop_token& stop, std::chrono::milliseconds period) {
  bool has_failed = false;
  for (unsigned round = 0; base::pause(period, stop); ++round) {
    base::Status swept = remove_ended();
    if (swept.ok() && (has_failed || round % kRoundsBetweenSearches == 0)) swept = remove_orphans();
    if (!std::exchange(has_failed, !swept.ok()) && has_failed) {
      base::log_warning("Uploads that have ended are deleted later: {}", swept.error().message);
    }
  }
}

// Nothing expires after the leader's latest mark, because the time since then may be a gap.
base::Status Sweeper::remove_ended() {
  ZKP_TRY(const auto reading, store_.clock().read());
  const base::Time now =
      std::min(clock_.now(), reading.mark ? reading.mark->time : base::Time::max());
  ZKP_TRY(const auto ended, store_.uploads().remove_ended(now));
  for (const task::TaskId& id : ended) ZKP_CHECK(artifacts_.remove_parts(id));
  return {};
}

// An upload is recorded before its first part, so the parts must be listed before the uploads.
base::Status Sweeper::remove_orphans() {
  ZKP_TRY(const auto with_parts, artifacts_.uploads_with_parts());
  if (with_parts.empty()) return {};
  ZKP_TRY(const auto recorded, store_.uploads().ids());
  for (const task::TaskId& id : with_parts) {
    if (!recorded.contains(id)) ZKP_CHECK(artifacts_.remove_parts(id));
  }
  return {};
}

}  // namespace zkp::cluster::gateway
