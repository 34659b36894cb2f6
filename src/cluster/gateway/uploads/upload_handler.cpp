#include "cluster/gateway/uploads/upload_handler.h"

#include <charconv>

#include <fmt/format.h>

#include "base/crypto/sha256.h"
#include "base/json/json_text.h"
#include "cluster/gateway/requests/body_reader.h"
#include "cluster/gateway/requests/replies.h"

namespace zkp::cluster::gateway {
namespace {

// Memory is needed for the buffer of a part, for its growth, and for the encrypted copy.
constexpr std::size_t kMemoryPerPartByte = 3;

// Reads the member `sha256`. Returns an empty string after an error.
std::string read_digest(const nlohmann::json& body, BodyReader& reader) {
  const nlohmann::json digits = body.value("sha256", nlohmann::json());
  const auto digest =
      base::parse_digest_name("sha256:" + (digits.is_string() ? digits.get<std::string>() : ""));
  if (digest.ok()) return base::digest_name(*digest);
  reader.refuse("/sha256", "want the SHA-256 of the file as 64 hexadecimal digits");
  return "";
}

nlohmann::ordered_json upload_json(const Uploads::Upload& upload) {
  nlohmann::ordered_json json{{"upload_id", upload.id.to_string()}, {"kind", upload.kind}};
  if (upload.circuit) json["circuit"] = upload.circuit->id_in_project();
  json["size_bytes"] = upload.parts.size_bytes;
  json["part_bytes"] = upload.parts.part_bytes;
  json["expires_at"] = base::to_rfc3339(upload.expires_at);
  return json;
}

base::Result<std::size_t> part_number(const http::Request& request) {
  const std::string& text = request.parameter("number");
  std::size_t number = 0;
  const auto [end, fault] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (fault == std::errc() && end == text.data() + text.size()) return number;
  return Error{ErrorCode::invalid_argument, "want the number of a part: 0, 1, 2, ..."};
}

}  // namespace

base::Result<Uploads::File> UploadHandler::read_file(const Request& request) const {
  ZKP_TRY(const nlohmann::json body, base::parse_json(request.body));
  BodyReader reader;
  Uploads::File file;
  std::string circuit;
  if (reader.is_object(body, "", {"kind", "size_bytes", "sha256", "circuit_type"})) {
    file.kind = reader.name(body, "kind");
    if (!file.kind.empty() && !Uploads::is_kind(file.kind)) {
      reader.refuse("/kind", "want witness, share, zkey, r1cs, wasm or sym");
    }
    if (!body.contains("size_bytes")) reader.refuse("/size_bytes", "want the size of the file");
    file.size_bytes =
        static_cast<std::uint64_t>(reader.number(body, "", "size_bytes", 1, INT64_MAX).value_or(0));
    file.digest = read_digest(body, reader);
    if (Uploads::is_input(file.kind)) {
      circuit = reader.name(body, "circuit_type");
    } else if (body.contains("circuit_type") && Uploads::is_kind(file.kind)) {
      reader.refuse("/circuit_type", "only a witness or a share is for a circuit");
    }
  }
  ZKP_CHECK(std::move(reader).status());
  if (!Uploads::is_input(file.kind)) return file;
  ZKP_TRY(const auto kind, statement::parse_input_kind(file.kind));
  ZKP_TRY(file.circuit, deps_.find_circuit(request, circuit, kind));
  return file;
}

UploadHandler::Reply UploadHandler::describe(int status, const Uploads::Upload& upload) {
  ZKP_TRY(const auto missing, deps_.uploads.missing_parts(upload));
  nlohmann::ordered_json json = upload_json(upload);
  json["missing_parts"] = missing;
  return json_reply(status, json);
}

UploadHandler::Reply UploadHandler::list(const Request& request) {
  ZKP_TRY(const auto open, deps_.uploads.list(caller_of(request)));
  nlohmann::ordered_json body{{"uploads", nlohmann::ordered_json::array()}};
  for (const Uploads::Upload& upload : open) body["uploads"].push_back(upload_json(upload));
  return json_reply(200, body);
}

UploadHandler::Reply UploadHandler::begin(const Request& request) {
  if (!has_json_body(request)) return unsupported_media_type(request);
  ZKP_TRY(const Uploads::File file, read_file(request));
  ZKP_TRY(const auto begun, deps_.uploads.begin(caller_of(request), file));
  ZKP_TRY(auto reply, describe(begun.is_resumed ? 200 : 201, begun.upload));
  reply.headers.emplace_back("Location", "/api/v1/uploads/" + begun.upload.id.to_string());
  return reply;
}

UploadHandler::Reply UploadHandler::get(const Request& request) {
  ZKP_TRY(const auto upload, deps_.uploads.find(caller_of(request), request.parameter("id")));
  return describe(200, upload);
}

UploadHandler::Reply UploadHandler::remove(const Request& request) {
  ZKP_TRY(const auto upload, deps_.uploads.find(caller_of(request), request.parameter("id")));
  ZKP_CHECK(deps_.uploads.remove(upload));
  return json_reply(200, {{"upload_id", upload.id.to_string()}});
}

http::Awaitable<UploadHandler::Reply> UploadHandler::put_part(const Request& request,
                                                              http::BodySource& body) {
  const auto number = part_number(request);
  if (!number.ok()) co_return number.error();
  const auto upload = co_await deps_.lanes.run(Lane::quick, request.owner, [&] {
    return deps_.uploads.find(caller_of(request), request.parameter("id"));
  });
  if (!upload.ok()) co_return upload.error();
  // No part is larger than the first. A visitor's parts are small, because the file is limited.
  const std::uint64_t max_bytes = upload->parts.bytes_of(0);
  base::GrowingSecret<std::uint8_t> part;
  while (true) {
    const auto piece = co_await body.next();
    if (!piece.ok()) co_return piece.error();
    if (piece->empty()) break;
    if (piece->size() > max_bytes - part.size()) {
      co_return Error{ErrorCode::too_large,
                      fmt::format("want a part of at most {} bytes", max_bytes)};
    }
    const base::Status kept = body.keep(piece->size() * kMemoryPerPartByte);
    if (!kept.ok()) co_return kept.error();
    part.append(base::as_bytes(*piece));
  }
  const base::Status stored = co_await deps_.lanes.run(Lane::transfer, request.owner, [&] {
    return deps_.uploads.put(*upload, *number, part.reveal());
  });
  if (!stored.ok()) co_return stored.error();
  co_return json_reply(200, {{"upload_id", upload->id.to_string()}, {"part", *number}});
}

}  // namespace zkp::cluster::gateway
