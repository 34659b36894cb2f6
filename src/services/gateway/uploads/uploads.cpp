#include "services/gateway/uploads/uploads.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/crypto/sha256.h"
#include "files/unpack.h"
#include "services/gateway/requests/body_reader.h"

namespace zkp::services::gateway {
namespace {

using base::Error;
using base::ErrorCode;
using network::store::Upload;

// Everybody can become a visitor. So together they get only half of what the project may have.
constexpr std::size_t kMostOpenOfProject = 1000, kMostOpenOfVisitor = 4;

// After the last part. An upload without a fingerprint is one request, and cannot be continued.
base::Duration lifetime_of(const Upload& upload) {
  return std::chrono::hours(upload.visitor.empty() && !upload.fingerprint.empty() ? 24 : 1);
}

bool may_send(const Caller& caller, std::string_view kind) {
  return Uploads::is_input(kind) ||
         (!caller.is_visitor() && caller.role >= network::store::Role::register_circuits);
}

base::Status check_is_plain(base::ByteView witness) {
  if (files::kind_of(witness) == files::Kind::wtns ||
      files::kind_of_content(witness) != files::Kind::wtns) {
    return files::expect_kind(witness, files::Kind::wtns);
  }
  return Error{ErrorCode::invalid_argument,
               "the witness is compressed: unpack it before the upload"};
}

}  // namespace

bool Uploads::is_kind(std::string_view kind) {
  return is_input(kind) || kind == "zkey" || kind == "r1cs" || kind == "wasm" || kind == "sym";
}

std::string Uploads::fingerprint_of(const Upload& upload, const std::string& digest) const {
  return ports_.fingerprints.of(base::as_bytes(fmt::format(
      "upload {} {} {} {} {} {}", upload.project.value, upload.kind, upload.parts.size_bytes,
      digest, upload.circuit ? upload.circuit->to_string() : "-", upload.visitor)));
}

base::Result<Uploads::Begun> Uploads::begin(const Caller& caller, const File& file) {
  if (!may_send(caller, file.kind)) {
    return Error{ErrorCode::permission_denied,
                 "the files of circuits need an API key with the role register"};
  }
  const std::uint64_t most_bytes = is_input(file.kind)
                                       ? caller.most_bytes(options_.most_witness_bytes)
                                       : options_.most_circuit_bytes;
  if (file.size_bytes > most_bytes) {
    return Error{ErrorCode::too_large, fmt::format("want a {} of at most {} bytes, got {}",
                                                   file.kind, most_bytes, file.size_bytes)};
  }
  ZKP_TRY(const base::Time now, ports_.store.now());
  Upload upload{.id = network::task::TaskId::make(now, ports_.random),
                .project = caller.project,
                .visitor = caller.visitor,
                .kind = file.kind,
                .circuit = file.circuit,
                .parts = {file.size_bytes, options_.part_bytes}};
  if (!file.digest.empty()) upload.fingerprint = fingerprint_of(upload, file.digest);
  upload.expires_at = now + lifetime_of(upload);

  ZKP_TRY(auto open, ports_.store.uploads().open_of(caller.project));
  const auto earlier = std::ranges::find(open, upload.fingerprint, &Upload::fingerprint);
  if (!file.digest.empty() && earlier != open.end() && prolong(*earlier).ok()) {
    return Begun{.upload = std::move(*earlier), .is_new = false};
  }
  ZKP_CHECK(check_room(upload, open));
  ZKP_CHECK(ports_.store.uploads().add(upload));
  return Begun{std::move(upload)};
}

// Requests at the same time can exceed the limits a little.
base::Status Uploads::check_room(const Upload& upload, const std::vector<Upload>& open) {
  const bool is_visitor = !upload.visitor.empty();
  const std::size_t share = is_visitor ? 2 : 1;
  const auto own =
      static_cast<std::size_t>(std::ranges::count(open, upload.visitor, &Upload::visitor));
  if (open.size() >= kMostOpenOfProject / share || (is_visitor && own >= kMostOpenOfVisitor)) {
    return Error{ErrorCode::resource_exhausted,
                 fmt::format("too many uploads are open: a project may have {}, and a visitor {}. "
                             "Finish or delete one, or wait until it expires",
                             kMostOpenOfProject, kMostOpenOfVisitor)};
  }
  ZKP_TRY(const std::uint64_t bytes, ports_.store.uploads().bytes_of(upload.project));
  if (bytes + upload.parts.size_bytes <= options_.most_project_bytes / share) return {};
  return Error{
      ErrorCode::resource_exhausted,
      fmt::format("the uploads of the project may have {} bytes until their tasks end, and "
                  "there is no room for {} more",
                  options_.most_project_bytes / share, upload.parts.size_bytes)};
}

base::Status Uploads::prolong(Upload& upload) {
  ZKP_TRY(const base::Time now, ports_.store.now());
  upload.expires_at = now + lifetime_of(upload);
  return ports_.store.uploads().extend(upload);
}

base::Result<Upload> Uploads::find(const Caller& caller, std::string_view id) {
  const auto parsed = network::task::TaskId::parse(id);
  if (!parsed.ok()) return Error{ErrorCode::not_found, "there is no such upload: want a UUID"};
  ZKP_TRY(Upload upload, ports_.store.uploads().find(*parsed));
  const bool is_own = upload.project == caller.project && !upload.fingerprint.empty() &&
                      (!caller.is_visitor() || upload.visitor == caller.visitor);
  if (is_own && may_send(caller, upload.kind) &&
      (!upload.circuit || caller.may_use(upload.circuit->name().name))) {
    return upload;
  }
  return network::store::no_upload(*parsed);
}

base::Result<std::vector<std::size_t>> Uploads::missing_parts(const Upload& upload) {
  ZKP_TRY(const std::set<std::size_t> stored, ports_.artifacts.parts_of(upload.id));
  std::vector<std::size_t> missing;
  for (std::size_t number = 0; number < upload.parts.count(); ++number) {
    if (!stored.contains(number)) missing.push_back(number);
  }
  return missing;
}

base::Result<Upload> Uploads::find_complete(const Caller& caller, std::string_view id) {
  ZKP_TRY(Upload upload, find(caller, id));
  ZKP_CHECK(prolong(upload));
  ZKP_TRY(const auto missing, missing_parts(upload));
  // Its first part may have arrived since it was read.
  if (missing.empty()) return ports_.store.uploads().find(upload.id);
  return Error{ErrorCode::conflict,
               fmt::format("the upload lacks {} of its {} parts, the first is part {}",
                           missing.size(), upload.parts.count(), missing.front())}
      .with(base::Reason::upload_lost);
}

base::Status Uploads::put(Upload upload, std::size_t number, base::ByteView part) {
  const network::task::Parts parts = upload.parts;
  if (number >= parts.count()) {
    return Error{ErrorCode::invalid_argument,
                 fmt::format("want a part from 0 to {}, got {}", parts.count() - 1, number)};
  }
  if (part.size() != parts.bytes_of(number)) {
    return Error{ErrorCode::invalid_argument, fmt::format("part {}: want {} bytes, got {}", number,
                                                          parts.bytes_of(number), part.size())};
  }
  return store_part(upload, {number, number + 1 == parts.count()}, part, parts.size_bytes);
}

base::Status Uploads::put_streamed(Upload& upload, base::ByteView part, bool is_last) {
  const std::size_t number = upload.parts.count();
  upload.parts.size_bytes += part.size();
  return store_part(upload, {number, is_last}, part,
                    is_last ? upload.parts.size_bytes : UINT64_MAX);
}

base::Status Uploads::store_part(Upload& upload, const InputOwner::Part& place, base::ByteView part,
                                 std::uint64_t file_bytes) {
  ZKP_CHECK(prolong(upload));
  if (!upload.circuit) return ports_.artifacts.put_part(upload.id, place.number, part);

  network::store::Circuit circuit{.id = *upload.circuit};
  if (circuit.id.registered() != nullptr) {
    ZKP_TRY(circuit, ports_.store.find_circuit(circuit.id));
  }
  if (place.number == 0) {
    const base::Status recorded = record_signals(upload, circuit, part, file_bytes);
    if (!recorded.ok()) {
      const Error& error = recorded.error();
      return error.code == ErrorCode::invalid_argument ? below("/" + upload.kind, error) : error;
    }
  }
  const InputOwner owner{upload.id,          upload.project,         circuit.id,
                         circuit.key_digest, circuit.program_digest, place};
  ZKP_TRY(const base::Bytes sealed, ports_.seal.close(owner, part, ports_.random));
  return ports_.artifacts.put_part(upload.id, place.number, sealed);
}

// Before the part is stored, and only once. If the signals were those of another first part, the leader
// would quarantine an honest worker.
base::Status Uploads::record_signals(Upload& upload, const network::store::Circuit& circuit,
                                     base::ByteView first_part, std::uint64_t file_bytes) {
  ZKP_TRY(const auto kind, statement::parse_input_kind(upload.kind));
  if (kind == statement::InputKind::witness) ZKP_CHECK(check_is_plain(first_part));
  ZKP_TRY(upload.expected,
          ports_.proofs.expected_of_beginning({circuit.id, kind}, first_part, file_bytes,
                                              {circuit.verification_key_json, circuit.inputs}));
  ZKP_TRY(const bool is_same, ports_.store.uploads().set_expected(upload.id, upload.expected));
  if (is_same) return {};
  return Error{ErrorCode::conflict, "part 0 differs from the one that came before"};
}

base::Status Uploads::read(const Upload& upload, const files::Sink& sink) {
  base::Sha256Stream digest;
  for (std::size_t number = 0; number < upload.parts.count(); ++number) {
    const auto part = ports_.artifacts.read(network::store::part_name(upload.id, number), 0,
                                            upload.parts.part_bytes);
    if (!part.ok() && part.error().code == ErrorCode::not_found) {
      return network::store::no_upload(upload.id);
    }
    if (!part.ok()) return part.error();
    digest.update(*part);
    ZKP_CHECK(sink(*part));
  }
  if (fingerprint_of(upload, base::digest_name(digest.finish())) == upload.fingerprint) return {};
  ZKP_CHECK(remove(upload));
  return Error{ErrorCode::conflict,
               "the parts of the upload do not have its sha256, so it is deleted. Did the file "
               "change while it was sent?"}
      .with(base::Reason::upload_lost);
}

base::Status Uploads::remove(const Upload& upload) {
  ZKP_TRY(const bool was_open, ports_.store.uploads().remove_open(upload.id));
  if (was_open) return ports_.artifacts.remove_parts(upload.id);
  const auto task = ports_.store.find(upload.id);
  if (!task.ok()) return task.error().code == ErrorCode::not_found ? base::Status() : task.error();
  return Error{ErrorCode::conflict, "a task uses this upload, which is deleted when the task ends"};
}

}  // namespace zkp::services::gateway
