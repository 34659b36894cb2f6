#include "services/gateway/circuits/registration_handler.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "services/gateway/access/access.h"
#include "services/gateway/circuits/circuit_json.h"
#include "services/gateway/circuits/input_schema.h"
#include "services/gateway/requests/body_reader.h"
#include "services/gateway/requests/plain_content.h"
#include "services/gateway/requests/replies.h"

namespace zkp::services::gateway {
namespace {

namespace http = network::http;
using base::Error;
using base::ErrorCode;

Error unexpected_part(const std::string& name) {
  return below("/" + name, {ErrorCode::invalid_argument,
                            fmt::format("there is no part {}: want wasm, zkey, and perhaps r1cs, "
                                        "sym and input",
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
constexpr std::size_t kMostIdBytes = 64;

// "zkey" for the part zkey_upload.
std::string kind_in(const std::string& name) {
  return name.substr(0, name.size() - kUploadSuffix.size());
}

base::Status append_example(base::GrowingSecret<std::uint8_t>& example, std::string_view bytes,
                            std::size_t most_bytes, http::MultipartReader& parts) {
  if (bytes.size() > most_bytes - example.size()) {
    return below("/input", {ErrorCode::too_large,
                            fmt::format("the example is larger than {} bytes", most_bytes)});
  }
  ZKP_CHECK(parts.keep(bytes.size() * http::kMemoryPerJsonByte));
  example.append(base::as_bytes(bytes));
  return {};
}

// Names the part, unless the fault is the gateway's.
base::Status in_part(std::string_view name, base::Status status) {
  if (status.ok() || status.error().code == ErrorCode::unavailable) return status;
  Error error = below(base::pointer_to("", name), std::move(status).error());
  error.message = fmt::format("{}: {}", name, error.message);
  return error;
}

// Clients cannot repair the gateway's disk, and do not learn the name of its folder.
Error not_stored(const Error& error) {
  return {.code = ErrorCode::unavailable,
          .message = error.message,
          .for_clients = "the gateway cannot store the files; its disk may be full"};
}

}  // namespace

http::Task<RegistrationHandler::Reply> RegistrationHandler::put(const Request& request,
                                                                http::BodySource& body) {
  CircuitUpload upload{
      .caller = caller_of(request), .trace = request.trace, .name = request.parameter("type")};
  const base::Status named = ports_.directory.check_new_name(upload.name);
  if (!named.ok()) co_return named.error();
  upload.allow_insecure_setup = request.query_value("allow_insecure_setup") == "true";
  upload.has_unsafe_powers = request.query_value("unsafe_powers") == "true";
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
  const base::Status allowed = co_await ports_.access.check_again(upload.caller);
  if (!allowed.ok()) co_return allowed.error();
  co_return co_await ports_.pool.run([&]() -> Reply {
    ZKP_CHECK(collect(ids, upload));
    ZKP_CHECK(unpack(upload, body));
    ZKP_TRY(auto reply, registered(upload));
    // After a refusal they stay, so that the client sends only the wrong file again.
    for (const Uploads::Upload& used : upload.uploads) (void)ports_.uploads.remove(used);
    return reply;
  });
}

// Writes the files on the threads of the pool, because the disk can be slow.
http::Task<base::Status> RegistrationHandler::receive(http::MultipartReader& parts,
                                                      CircuitUpload& upload, UploadIds& ids) {
  using Parser = http::MultipartParser;
  std::string name;  // of the current part
  while (true) {
    auto event = co_await parts.next();
    if (!event.ok()) co_return event.error();
    if (std::holds_alternative<http::MultipartReader::End>(*event)) co_return base::Status{};
    base::Status status;
    if (const auto* part = std::get_if<Parser::PartBegin>(&*event)) {
      name = part->name;
      if (name.ends_with(kUploadSuffix) && file_of(upload, kind_in(name)) != nullptr) {
        if (!ids.try_emplace(kind_in(name)).second) status = unexpected_part(name);
      } else {
        status = begin_file(name, upload);
      }
    } else if (const auto* data = std::get_if<Parser::Data>(&*event)) {
      if (auto* file = file_of(upload, name)) {
        status = co_await ports_.pool.run([&] { return (*file)->append(data->bytes); });
        if (!status.ok()) status = not_stored(status.error());
      } else if (name == "input") {
        status = append_example(*upload.example, data->bytes, options_.most_example_bytes, parts);
      } else if (std::string& id = ids[kind_in(name)]; id.size() < kMostIdBytes) {
        id += data->bytes.substr(0, kMostIdBytes);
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
  std::optional<TemporaryFile>* const file = file_of(upload, name);
  if (file == nullptr || *file) return unexpected_part(name);
  auto made = TemporaryFile::make(options_.upload_folder);
  if (!made.ok()) return not_stored(made.error());
  file->emplace(*std::move(made));
  return {};
}

base::Status RegistrationHandler::collect(const UploadIds& ids, CircuitUpload& upload) const {
  std::uint64_t total_bytes = bytes_of_files(upload);
  for (const auto& [kind, id] : ids) {
    const std::string part = kind + std::string(kUploadSuffix);
    auto found =
        ports_.uploads.find_complete(upload.caller, id.substr(0, id.find_first_of("\r\n")));
    if (!found.ok()) return in_part(part, found.error());
    if (found->kind != kind || *file_of(upload, kind)) {
      return in_part(part,
                     Error{ErrorCode::invalid_argument,
                           fmt::format("want an upload of the kind {0}, and no part {0}", kind)});
    }
    total_bytes += found->parts.size_bytes;
    upload.uploads.push_back(*std::move(found));
  }
  if (total_bytes > options_.most_circuit_bytes) {
    return Error{ErrorCode::too_large,
                 fmt::format("the files have {} bytes together, want at most {}", total_bytes,
                             options_.most_circuit_bytes)};
  }
  for (const Uploads::Upload& sent : upload.uploads) {
    ZKP_CHECK(begin_file(sent.kind, upload));
    ZKP_CHECK(
        in_part(sent.kind, ports_.uploads.read(sent, writer_of(**file_of(upload, sent.kind)))));
  }
  return {};
}

files::Sink RegistrationHandler::writer_of(TemporaryFile& file) const {
  return [this, &file](base::ByteView piece) -> base::Status {
    if (stop_.stop_requested()) return Error{ErrorCode::cancelled, "the gateway stops"};
    const base::Status written = file.append(base::as_text(piece));
    return written.ok() ? written : not_stored(written.error());
  };
}

base::Status RegistrationHandler::unpack(CircuitUpload& upload, http::BodySource& body) const {
  std::uint64_t total_bytes = bytes_of_files(upload);
  for (const FilePart& part : kFileParts) {
    std::optional<TemporaryFile>& file = upload.*part.file;
    if (!file) continue;
    total_bytes -= file->size_bytes();
    const files::Wanted wanted{part.kind, options_.most_circuit_bytes - total_bytes};
    ZKP_CHECK(in_part(part.name, unpack_file(file, wanted)));
    total_bytes += file->size_bytes();
  }
  if (!upload.example) return {};
  const files::Wanted wanted{files::Kind::json, options_.most_example_bytes};
  return in_part("input", make_plain(*upload.example, wanted, body));
}

base::Status RegistrationHandler::unpack_file(std::optional<TemporaryFile>& file,
                                              const files::Wanted& wanted) const {
  ZKP_TRY(base::MappedFile content, file->map());
  const auto keep = [&](const files::Producer& produce) -> base::Result<base::ByteView> {
    auto plain = TemporaryFile::make(options_.upload_folder);
    if (!plain.ok()) return not_stored(plain.error());
    ZKP_CHECK(produce(writer_of(*plain)));
    ZKP_TRY(content, file.emplace(*std::move(plain)).map());
    return content.bytes();
  };
  return files::unpack(content.bytes(), wanted, keep);
}

RegistrationHandler::Reply RegistrationHandler::registered(const CircuitUpload& upload) {
  std::mutex& of_project = [&]() -> std::mutex& {
    const std::lock_guard lock(mutex_);
    return checks_[upload.caller.project];
  }();
  const std::lock_guard one_at_a_time(of_project);
  ZKP_CHECK(ports_.registry.check_quota(upload));
  ZKP_TRY(const Registration registration, ports_.registry.add(upload, stop_.get_token()));
  auto json = circuit_json(registration.circuit, options_.compatibility);
  if (!registration.key_warnings.empty()) json["key_warnings"] = registration.key_warnings;
  json["input_schema"] = input_schema(registration.circuit.inputs);
  if (registration.trial && registration.trial->ok()) {
    json["trial_task"] = registration.trial->value().id.to_string();
  } else if (registration.trial) {
    const base::Error& problem = registration.trial->error();
    json["trial_problem"] = problem.for_clients.empty() ? problem.message : problem.for_clients;
  }
  auto reply = json_reply(registration.is_new ? 201 : 200, json);
  reply.headers.emplace_back("Location",
                             "/api/v1/circuits/" + registration.circuit.id.id_in_project());
  return reply;
}

}  // namespace zkp::services::gateway
