#include "io/http/message.h"

#include <algorithm>

#include "base/text/percent.h"
#include "base/text/strings.h"

namespace zkp::io::http {

std::optional<std::string_view> Request::header(std::string_view name) const {
  for (const auto& [key, value] : headers) {
    if (base::equal_without_case(key, name)) return value;
  }
  return std::nullopt;
}

std::optional<std::string_view> Request::query_value(std::string_view name) const {
  for (const auto& [key, value] : query) {
    if (key == name) return value;
  }
  return std::nullopt;
}

const std::string& Request::parameter(std::string_view name) const {
  const auto found = parameters.find(name);
  ZKP_ASSERT(found != parameters.end());
  return found->second;
}

Awaitable<base::Result<BufferedBody>> read_buffered_body(BodySource& body, std::size_t max_bytes) {
  BufferedBody buffer;
  while (true) {
    const auto piece = co_await body.next();
    if (!piece.ok()) co_return piece.error();
    if (piece->empty()) break;
    if (piece->size() > max_bytes - buffer.size()) {
      co_return base::Error{base::ErrorCode::too_large,
                            "the body is larger than " + std::to_string(max_bytes) + " bytes"};
    }
    if (auto kept = body.keep(piece->size()); !kept.ok()) co_return kept.error();
    buffer.append(base::as_bytes(*piece));
  }
  co_return std::move(buffer);
}

base::Result<std::vector<std::pair<std::string, std::string>>> parse_query(std::string_view query) {
  std::vector<std::pair<std::string, std::string>> pairs;
  for (const std::string_view part : base::split(query, '&')) {
    if (part.empty()) continue;
    std::string pair(part);
    std::ranges::replace(pair, '+', ' ');
    const std::size_t equals = std::min(pair.find('='), pair.size());
    const std::size_t value_at = std::min(equals + 1, pair.size());
    ZKP_TRY(auto name, base::percent_decoded(std::string_view(pair).substr(0, equals)));
    ZKP_TRY(auto value, base::percent_decoded(std::string_view(pair).substr(value_at)));
    pairs.emplace_back(std::move(name), std::move(value));
  }
  return pairs;
}

}  // namespace zkp::io::http
