#include "services/gateway/requests/witness_upload.h"

#include <fmt/format.h>

#include "services/gateway/requests/body_reader.h"

namespace zkp::services::gateway {
namespace {

namespace http = network::http;
using base::Error;
using base::ErrorCode;

struct Part {
  base::GrowingSecret<std::uint8_t>* bytes = nullptr;
  std::size_t most_bytes = 0;
  std::size_t memory_per_byte = 1;
  std::string pointer;
};

}  // namespace

http::Task<base::Result<WitnessUpload>> receive_witness(http::MultipartReader& parts,
                                                        WitnessUploadLimits limits) {
  using Parser = http::MultipartParser;
  WitnessUpload upload;
  Part part;
  while (true) {
    auto event = co_await parts.next();
    if (!event.ok()) co_return event.error();
    if (std::holds_alternative<http::MultipartReader::End>(*event)) break;
    if (const auto* begin = std::get_if<Parser::PartBegin>(&*event)) {
      part = begin->name == "task"
                 ? Part{&upload.task, limits.task, http::kMemoryPerJsonByte, "/task"}
                 : Part{&upload.witness, limits.witness, kMemoryPerWitnessByte, "/" + begin->name};
      const bool is_share = begin->name == "share";
      const bool is_known = begin->name == "task" || begin->name == "witness" || is_share;
      if (is_share) upload.kind = statement::InputKind::share;
      if (!is_known || part.bytes->size() > 0) {
        co_return below(
            "/" + begin->name,
            {ErrorCode::invalid_argument,
             fmt::format("want a part task and a part witness or share, got {}", begin->name)});
      }
    }
    const auto* data = std::get_if<Parser::Data>(&*event);
    if (data == nullptr) continue;
    if (data->bytes.size() > part.most_bytes - part.bytes->size()) {
      co_return below(part.pointer, {ErrorCode::too_large,
                                     fmt::format("want at most {} bytes", part.most_bytes)});
    }
    const base::Status kept = parts.keep(data->bytes.size() * part.memory_per_byte);
    if (!kept.ok()) co_return kept.error();
    part.bytes->append(base::as_bytes(data->bytes));
  }
  if (upload.task.size() > 0 && upload.witness.size() > 0) co_return upload;
  co_return Error{
      ErrorCode::invalid_argument,
      "want a part task (JSON: circuit_type, options) and a part witness (.wtns) or share"};
}

}  // namespace zkp::services::gateway
