#include "cluster/gateway/circuits/registration_handler.h"

#include <algorithm>
#include <array>
#include <set>

#include <fmt/format.h>

#include "cluster/gateway/circuits/circuit_json.h"
#include "cluster/gateway/requests/body_reader.h"
#include "cluster/gateway/requests/plain_content.h"
#include "cluster/gateway/requests/replies.h"
#include "files/decompress.h"
#include "statement/references.h"
#include "statement/timing.h"

namespace zkp::cluster::gateway {
namespace {

Error unexpected_part(const std::string& name) {
  return in_member("/" + name,
                   {ErrorCode::invalid_argument,
                    fmt::format("there is no part {}: want wasm, zkey, and perhaps r1cs, "
                                "sym, input, timing, reference and remove_references",
                                name)});
}

struct FilePart {
  std::string_view name;
  files::Kind kind;
  std::optional<TemporaryFile> CircuitUpload::* file;
};

constexpr std::array<FilePart, 4> kFileParts = {{{"wasm", files::Kind::wasm, &CircuitUpload::wasm},
                                                 {"zkey", files::Kind::zkey, &CircuitUpload::zkey},
                                                 {"r1cs", files::Kind::r1cs, &CircuitUpload::r1cs},
                                                 {"sym", files::Kind::sym, &CircuitUpload::sym}}};

files::Kind kind_of(std::string_view name) {
  return std::ranges::find(kFileParts, name, &FilePart::name)->kind;
}

std::optional<TemporaryFile>* file_of(CircuitUpload& upload, std::string_view name) {
  const auto part = std::ranges::find(kFileParts, name, &FilePart::name);
  return part == kFileParts.end() ? nullptr : &(upload.*part->file);
}

std::uint64_t bytes_of_files(const CircuitUpload& upload) {
  std::uint64_t sum = 0;
  for (const FilePart& part : kFileParts) {
    if (const auto& file = upload.*part.file) sum += file->size_bytes();
  }
  return sum;
}

constexpr std::string_view kUploadSuffix = "_upload";
constexpr std::size_t kMaxIdBytes = 64;

// Returns the kind of file in a part's name, such as "zkey" for zkey_upload.
std::string kind_of_upload_part(const std::string& name) {
  return name.substr(0, name.size() - kUploadSuffix.size());
}

base::Status append_example(base::GrowingSecret<std::uint8_t>& example, std::string_view bytes,
                            std::size_t max_bytes, http::MultipartReader& parts) {
  if (bytes.size() > max_bytes - example.size()) {
    return in_member("/input", {ErrorCode::too_large,
                                fmt::format("the example is larger than {} bytes", max_bytes)});
  }
  ZKP_CHECK(parts.keep(bytes.size()));
  example.append(base::as_bytes(bytes));
  return {};
}

base::Status read_removal(const std::optional<std::string>& value, CircuitUpload& upload) {
  if (!value) return {};
  if (*value != "true" || !upload.references.empty()) {
    return in_member("/remove_references",
                     {ErrorCode::invalid_argument,
                      "want remove_references with the value true, and without any reference"});
  }
  upload.removes_references = true;
  return {};
}

// A request that sets or removes references also sets the timing. REQUIRES: both have been read.
base::Status read_timing(const std::optional<std::string>& value, CircuitUpload& upload) {
  if (!value && upload.references.empty() && !upload.removes_references) return {};
  const auto timing = [&]() -> base::Result<statement::Timing> {
    std::optional<statement::Timing> named;
    if (value) {
      ZKP_TRY(named, statement::timing_named(*value));
    }
    return statement::timing_of_preparation(named, upload.references.size());
  }();
  if (!timing.ok()) return in_member("/timing", timing.error());
  upload.timing = *timing;
  return {};
}

// Adds the part's name to an error, unless the gateway itself is at fault.
base::Status in_part(std::string_view name, base::Status status) {
  if (status.ok() || status.error().code == ErrorCode::unavailable) return status;
  Error error = in_member(base::pointer_to("", name), std::move(status).error());
  error.message = fmt::format("{}: {}", name, error.message);
  return error;
}

// Hides the details of a disk error: clients cannot repair it, and should not see local paths.
Error hide_disk_error(const Error& error) {
  return Error{ErrorCode::unavailable, error.message}.with_text_for_clients(
      "the gateway cannot store the files; its disk may be full");
}

}  // namespace

http::Awaitable<RegistrationHandler::Reply> RegistrationHandler::put(const Request& request,
                                                                     http::BodySource& body) {
  CircuitUpload upload{
      .caller = caller_of(request), .trace = request.trace, .name = request.parameter("type")};
  const base::Status named = deps_.directory.check_new_name(upload.name);
  if (!named.ok()) co_return named.error();
  upload.allow_insecure_setup = request.query_value("allow_insecure_setup") == "true";
  upload.has_unsafe_powers = request.query_value("unsafe_powers") == "true";
  upload.restores_label = request.query_value("restore_label") == "true";
  upload.reduces_inputs = request.query_value("reduce_inputs") == "true";
  if (upload.restores_label && upload.caller.role < store::Role::admin) {
    co_return Error{ErrorCode::permission_denied, "restore_label needs the role admin"};
  }
  if (request.query_value("timing")) {
    co_return Error{ErrorCode::invalid_argument,
                    "want the timing as a part of the form, not in the query"};
  }
  auto parts = http::MultipartReader::open(request, body);
  if (!parts.ok()) {
    co_return unsupported_media_type(request, "multipart/form-data with wasm and zkey");
  }
  const auto permit = uploads_.try_take(upload.caller.project.value);
  if (!permit) {
    co_return Error{ErrorCode::resource_exhausted,
                    "too many circuits are being uploaded to this gateway; try again later"};
  }
  UploadIds ids;
  if (base::Status received = co_await receive(*parts, upload, ids); !received.ok()) {
    co_return received.error();
  }
  // The upload may have taken hours.
  const base::Status allowed = co_await deps_.access.check_again(upload.caller);
  if (!allowed.ok()) co_return allowed.error();
  for (auto& [kind, id] : ids) id.resize(std::min(id.size(), id.find_first_of("\r\n")));
  const auto registration = co_await deps_.lanes.run(
      Lane::registration, request.owner, [&] { return register_files(ids, upload, body); });
  if (!registration.ok()) co_return registration.error();
  co_return reply_to(*registration);
}

base::Result<Registration> RegistrationHandler::register_files(const UploadIds& ids,
                                                               CircuitUpload& upload,
                                                               http::BodySource& body) {
  if (const base::Status collected = collect(ids, upload); !collected.ok()) {
    if (collected.error().reason != base::Reason::upload_lost) return collected.error();
    auto repeated = repeat(ids, upload, body);
    return repeated.ok() ? std::move(repeated) : collected.error();
  }
  ZKP_CHECK(unpack(upload, body));
  ZKP_TRY(Registration registration, deps_.registry.add(upload, stop_.get_token()));
  // Uploads are kept after a rejection, so that the client only has to resend the wrong file.
  for (const Uploads::Upload& used : upload.uploads) {
    (void)deps_.uploads.mark_used(used, registration.circuit.id);  // On failure, it expires.
  }
  return registration;
}

base::Result<Registration> RegistrationHandler::repeat(const UploadIds& ids, CircuitUpload& upload,
                                                       http::BodySource& body) const {
  std::set<std::optional<statement::CircuitId>> circuits;
  for (const auto& [kind, id] : ids) {
    circuits.insert(deps_.uploads.find_circuit_that_used(upload.caller, id));
    file_of(upload, kind)->reset();  // The file that collect() has assembled is dropped.
  }
  if (circuits.size() != 1 || !*circuits.begin()) {
    return Error{ErrorCode::not_found, "no registration has used these uploads"};
  }
  ZKP_CHECK(unpack(upload, body));
  return deps_.registry.repeat(upload, **circuits.begin());
}

// Receives the parts. Files are written in the transfer lane, because the disk can be slow.
http::Awaitable<base::Status> RegistrationHandler::receive(http::MultipartReader& parts,
                                                           CircuitUpload& upload, UploadIds& ids) {
  using Parser = http::MultipartParser;
  std::string name;                            // The name of the current part.
  std::optional<std::string> removal, timing;  // The contents of these two parts.
  while (true) {
    auto event = co_await parts.next();
    if (!event.ok()) co_return event.error();
    if (std::holds_alternative<http::MultipartReader::End>(*event)) {
      const base::Status read = read_removal(removal, upload);
      co_return read.ok() ? read_timing(timing, upload) : read;
    }
    base::Status status;
    if (const auto* part = std::get_if<Parser::PartBegin>(&*event)) {
      name = part->name;
      if (name.ends_with(kUploadSuffix) && file_of(upload, kind_of_upload_part(name)) != nullptr) {
        if (!ids.try_emplace(kind_of_upload_part(name)).second) status = unexpected_part(name);
      } else if (name == "remove_references" && !removal) {
        removal.emplace();
      } else if (name == "timing" && !timing) {
        timing.emplace();
      } else {
        status = begin_file(name, upload);
      }
    } else if (const auto* data = std::get_if<Parser::Data>(&*event)) {
      if (auto* file = file_of(upload, name)) {
        status = co_await deps_.lanes.run(Lane::transfer, upload.caller.project.value, [&] {
          return append(upload, kind_of(name), **file, data->bytes);
        });
      } else if (name == "reference") {
        status = co_await deps_.lanes.run(Lane::transfer, upload.caller.project.value,
                                          [&] { return append_to_reference(upload, data->bytes); });
      } else if (name == "remove_references") {
        *removal += data->bytes.substr(0, kMaxIdBytes - removal->size());
      } else if (name == "timing") {
        *timing += data->bytes.substr(0, kMaxIdBytes - timing->size());
      } else if (name == "input") {
        status = append_example(*upload.example, data->bytes, options_.max_example_bytes, parts);
      } else if (std::string& id = ids[kind_of_upload_part(name)]; id.size() < kMaxIdBytes) {
        id += data->bytes.substr(0, kMaxIdBytes);
      }
    }
    if (!status.ok()) co_return status;
  }
}

base::Status RegistrationHandler::begin_file(const std::string& name, CircuitUpload& upload) const {
  if (name == "input" && !upload.example) {
    upload.example.emplace();
    return {};
  }
  if (name == "reference") return begin_reference(upload);
  std::optional<TemporaryFile>* const file = file_of(upload, name);
  if (file == nullptr || *file) return unexpected_part(name);
  return create_file(*file);
}

base::Status RegistrationHandler::create_file(std::optional<TemporaryFile>& file) const {
  auto temporary = TemporaryFile::make(options_.upload_folder);
  if (!temporary.ok()) return hide_disk_error(temporary.error());
  file.emplace(*std::move(temporary));
  return {};
}

base::Status RegistrationHandler::begin_reference(CircuitUpload& upload) const {
  if (upload.references.size() == statement::kMaxReferences) {
    return in_reference(statement::kMaxReferences,
                        {ErrorCode::invalid_argument,
                         fmt::format("want at most {} references", statement::kMaxReferences)});
  }
  return create_file(upload.references.emplace_back());
}

base::Status RegistrationHandler::append_to_reference(CircuitUpload& upload,
                                                      std::string_view piece) const {
  TemporaryFile& file = *upload.references.back();
  if (file.size_bytes() + piece.size() > options_.max_example_bytes) {
    return in_reference(upload.references.size() - 1,
                        {ErrorCode::too_large, fmt::format("the reference is larger than {} bytes",
                                                           options_.max_example_bytes)});
  }
  return append(upload, files::Kind::json, file, piece);
}

base::Status RegistrationHandler::collect(const UploadIds& ids, CircuitUpload& upload) const {
  std::uint64_t total_bytes = bytes_of_files(upload);
  for (const auto& [kind, id] : ids) {
    const std::string part = kind + std::string(kUploadSuffix);
    auto found = deps_.uploads.find_complete(upload.caller, id);
    if (!found.ok()) return in_part(part, found.error());
    if (found->kind != kind || *file_of(upload, kind)) {
      return in_part(part,
                     Error{ErrorCode::invalid_argument,
                           fmt::format("want an upload of the kind {0}, and no part {0}", kind)});
    }
    total_bytes += found->parts.size_bytes;
    upload.uploads.push_back(*std::move(found));
  }
  if (total_bytes > options_.max_circuit_bytes) {
    return Error{ErrorCode::too_large,
                 fmt::format("the files have {} bytes together, want at most {}", total_bytes,
                             options_.max_circuit_bytes)};
  }
  for (const Uploads::Upload& sent : upload.uploads) {
    ZKP_CHECK(begin_file(sent.kind, upload));
    const auto write = [&](base::ByteView piece) {
      return append(upload, kind_of(sent.kind), **file_of(upload, sent.kind), base::as_text(piece));
    };
    ZKP_CHECK(in_part(sent.kind, deps_.uploads.read(sent, write)));
  }
  return {};
}

// A .sym file is only read for its names and is not stored, so it does not count for the quota.
base::Status RegistrationHandler::append(const CircuitUpload& upload, files::Kind kind,
                                         TemporaryFile& file, std::string_view piece) const {
  if (stop_.stop_requested()) return Error{ErrorCode::cancelled, "the gateway stops"};
  if (kind != files::Kind::sym) {
    ZKP_CHECK(
        deps_.registry.check_file_size(upload.caller.project, file.size_bytes() + piece.size()));
  }
  const base::Status written = file.append(piece);
  return written.ok() ? written : hide_disk_error(written.error());
}

// Reserves memory for decompression. An xz or zstd decoder keeps its latest output, up to the
// window size that the file asks for. Only one decoder runs at a time, so a request reserves the
// size of the largest window.
class RegistrationHandler::WindowMemory {
 public:
  explicit WindowMemory(http::BodySource& body) : body_(body) {}

  base::Status reserve(files::Kind packing, std::uint64_t unpacked_bytes) {
    if (packing != files::Kind::xz && packing != files::Kind::zstd) return {};
    const std::uint64_t wanted_bytes = std::min(unpacked_bytes, files::kMaxWindowBytes);
    if (wanted_bytes <= reserved_bytes_) return {};
    return body_.keep(wanted_bytes - std::exchange(reserved_bytes_, wanted_bytes));
  }

 private:
  http::BodySource& body_;
  std::uint64_t reserved_bytes_ = 0;
};

base::Status RegistrationHandler::unpack(CircuitUpload& upload, http::BodySource& body) const {
  std::uint64_t total_bytes = bytes_of_files(upload);
  WindowMemory window(body);
  for (const FilePart& part : kFileParts) {
    std::optional<TemporaryFile>& file = upload.*part.file;
    if (!file) continue;
    total_bytes -= file->size_bytes();
    const files::Wanted wanted{part.kind, options_.max_circuit_bytes - total_bytes};
    ZKP_CHECK(in_part(part.name, unpack_file(upload, file, wanted, window)));
    total_bytes += file->size_bytes();
  }
  ZKP_CHECK(unpack_references(upload, options_.max_circuit_bytes - total_bytes, window, body));
  if (!upload.example) return {};
  const files::Wanted wanted{files::Kind::json, options_.max_example_bytes};
  return in_part("input", unpack_in_memory(*upload.example, wanted, body));
}

base::Status RegistrationHandler::unpack_references(CircuitUpload& upload, std::uint64_t max_bytes,
                                                    WindowMemory& window,
                                                    http::BodySource& body) const {
  if (upload.references.empty()) return {};
  ZKP_CHECK(create_file(upload.joined_references));
  const files::Wanted wanted{files::Kind::json, options_.max_example_bytes};
  std::size_t memory_bytes = 0;
  for (std::size_t i = 0; i < upload.references.size(); ++i) {
    const base::Status unpacked = unpack_file(upload, upload.references[i], wanted, window);
    if (!unpacked.ok()) return in_reference(i, unpacked.error());
    ZKP_TRY(const base::MappedFile plain, upload.references[i]->map());
    if (plain.bytes().size() > max_bytes) {
      return in_reference(i,
                          {ErrorCode::too_large,
                           fmt::format("the files and references have more than {} bytes together",
                                       options_.max_circuit_bytes)});
    }
    max_bytes -= plain.bytes().size();
    if (base::as_text(plain.bytes()).contains(statement::kReferenceStart)) {
      return in_reference(i, {ErrorCode::invalid_argument, "want JSON, got the byte 0x1e"});
    }
    for (const auto piece : {statement::kReferenceStart, base::as_text(plain.bytes())}) {
      ZKP_CHECK(append(upload, wanted.kind, *upload.joined_references, piece));
    }
    memory_bytes = std::max(memory_bytes, memory_to_parse(plain.bytes()));
  }
  return body.keep(memory_bytes);
}

base::Status RegistrationHandler::unpack_file(const CircuitUpload& upload,
                                              std::optional<TemporaryFile>& file,
                                              const files::Wanted& wanted,
                                              WindowMemory& window) const {
  ZKP_TRY(base::MappedFile content, file->map());
  const auto keep = [&](const files::Producer& produce) -> base::Result<base::ByteView> {
    auto plain = TemporaryFile::make(options_.upload_folder);
    if (!plain.ok()) return hide_disk_error(plain.error());
    const files::Kind packing = files::kind_of(content.bytes());
    ZKP_CHECK(produce([&](base::ByteView piece) -> base::Status {
      ZKP_CHECK(append(upload, wanted.kind, *plain, base::as_text(piece)));
      return window.reserve(packing, plain->size_bytes());
    }));
    ZKP_TRY(content, file.emplace(*std::move(plain)).map());
    return content.bytes();
  };
  return files::unpack(content.bytes(), wanted, keep);
}

http::Response RegistrationHandler::reply_to(const Registration& registration) const {
  auto json = circuit_json(registration.circuit);
  if (!registration.key_warnings.empty()) json["key_warnings"] = registration.key_warnings;
  for (const auto& [pointer, detail] : registration.reference_warnings) {
    json["warnings"].push_back({{"pointer", pointer}, {"detail", detail}});
  }
  if (!plan_work(registration.circuit.timing).is_uniform) {
    json["warnings"].push_back(
        {{"pointer", "/timing"}, {"detail", statement::kFastestTimingNotice}});
  }
  json["input_schema"] = input_schema(registration.circuit.inputs);
  if (registration.trial && registration.trial->ok()) {
    json["trial_task"] = registration.trial->value().id.to_string();
  } else if (registration.trial) {
    const Error& problem = registration.trial->error();
    json["trial_problem"] = problem.for_clients.empty() ? problem.message : problem.for_clients;
  }
  auto reply = json_reply(registration.is_new_version ? 201 : 200, json);
  reply.headers.emplace_back("Location",
                             "/api/v1/circuits/" + registration.circuit.id.id_in_project());
  return reply;
}

}  // namespace zkp::cluster::gateway
