#include "cluster/gateway/requests/witness_upload.h"

#include <fmt/format.h>

#include "cluster/gateway/requests/body_reader.h"

namespace zkp::cluster::gateway {
namespace {

namespace http = io::http;
using base::ErrorCode;

struct PartBuffer {
  base::GrowingSecret<std::uint8_t>* bytes = nullptr;
  std::size_t max_bytes = 0;
  std::size_t memory_per_byte = 1;
  std::string pointer;
  std::size_t received_bytes = 0, reserved_bytes = 0;
};

base::Status append_to(PartBuffer& part, std::string_view bytes, http::MultipartReader& parts) {
  part.received_bytes += bytes.size();
  if (part.received_bytes > part.max_bytes) {
    return in_member(part.pointer,
                     {ErrorCode::too_large, fmt::format("want at most {} bytes", part.max_bytes)});
  }
  const std::size_t held_bytes = part.bytes->size() + bytes.size();
  if (held_bytes > part.reserved_bytes) {
    ZKP_CHECK(parts.keep((held_bytes - part.reserved_bytes) * part.memory_per_byte));
    part.reserved_bytes = held_bytes;
  }
  part.bytes->append(base::as_bytes(bytes));
  return {};
}

}  // namespace

http::Awaitable<base::Result<WitnessUpload>> receive_witness(http::MultipartReader& parts,
                                                             WitnessUploadLimits limits,
                                                             const DrainWitness& drain) {
  using Parser = http::MultipartParser;
  WitnessUpload upload;
  PartBuffer part;
  while (true) {
    auto event = co_await parts.next();
    if (!event.ok()) co_return event.error();
    if (std::holds_alternative<http::MultipartReader::End>(*event)) break;
    if (const auto* begin = std::get_if<Parser::PartBegin>(&*event)) {
      part = begin->name == "task" ? PartBuffer{&upload.task, limits.task_bytes, 1, "/task"}
                                   : PartBuffer{&upload.witness, limits.witness_bytes,
                                                kMemoryPerWitnessByte, "/" + begin->name};
      const bool is_share = begin->name == "share";
      const bool is_known = begin->name == "task" || begin->name == "witness" || is_share;
      if (is_share) upload.kind = statement::InputKind::share;
      if (!is_known || part.bytes->size() > 0) {
        co_return in_member(
            "/" + begin->name,
            {ErrorCode::invalid_argument,
             fmt::format("want a part task and a part witness or share, got {}", begin->name)});
      }
    }
    const auto* data = std::get_if<Parser::Data>(&*event);
    if (data == nullptr) continue;
    base::Status status = append_to(part, data->bytes, parts);
    if (status.ok() && part.bytes == &upload.witness) status = co_await drain(upload);
    if (!status.ok()) co_return status.error();
    if (upload.witness.size() > kMaxHeldWitnessBytes) {
      co_return in_member(
          part.pointer, {ErrorCode::too_large,
                         fmt::format("above {} bytes, want a .wtns file without compression, or a "
                                     "share, after the part task",
                                     kMaxHeldWitnessBytes)});
    }
  }
  if (upload.task.size() > 0 && upload.witness.size() > 0) co_return upload;
  co_return base::Error{
      ErrorCode::invalid_argument,
      "want a part task (JSON: circuit_type, options) and a part witness (.wtns) or share"};
}

}  // namespace zkp::cluster::gateway
