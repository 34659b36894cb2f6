#include "cluster/gateway/requests/request_parameters.h"

#include <algorithm>
#include <charconv>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/input_errors.h"
#include "base/similar_name.h"
#include "base/text/rfc3339.h"
#include "base/text/strings.h"
#include "cluster/gateway/requests/caller.h"
#include "cluster/gateway/requests/replies.h"
#include "cluster/store/search.h"

namespace zkp::cluster::gateway {
namespace {

using std::chrono::milliseconds;

constexpr milliseconds kMaxWait{60'000};
constexpr std::size_t kDefaultListed = 50, kMaxListed = 200;
constexpr std::size_t kMaxKeyCharacters = 255;

template <class Number>
std::optional<Number> number_of(std::string_view digits) {
  Number number{};
  const char* const end = digits.data() + digits.size();
  const auto [stopped, error] = std::from_chars(digits.data(), end, number);
  if (error != std::errc() || stopped != end) return std::nullopt;
  return number;
}

// Returns whether a database can take the text: it is UTF-8, and has no control characters.
bool is_plain_text(const std::string& text) {
  return task::is_label_value(text) && base::is_utf8(text);
}

base::Result<std::string> text_parameter(const http::Request& request, const char* name) {
  std::string text(request.query_value(name).value_or(""));
  if (is_plain_text(text)) return text;
  return Error{ErrorCode::invalid_argument,
               fmt::format("{}: want at most {} bytes of UTF-8, without control characters", name,
                           task::kMaxLabelValueBytes)};
}

base::Result<std::vector<std::string>> label_parameters(const http::Request& request) {
  std::vector<std::string> labels;
  for (const auto& [name, label] : request.query) {
    if (name != "label") continue;
    const std::size_t equals = label.find('=');
    if (equals == std::string::npos || !task::is_label_key(label.substr(0, equals)) ||
        !is_plain_text(label.substr(equals + 1)) || labels.size() == task::kMaxLabels) {
      return Error{ErrorCode::invalid_argument,
                   fmt::format("label: want at most {} labels as KEY=VALUE, such as order=42",
                               task::kMaxLabels)};
    }
    labels.push_back(label);
  }
  return labels;
}

base::Result<std::optional<base::Time>> time_parameter(const http::Request& request,
                                                       const char* name) {
  const std::string_view text = request.query_value(name).value_or("");
  const std::optional<base::Time> time = base::parse_any_rfc3339(text);
  if (time || text.empty()) return time;
  return Error{ErrorCode::invalid_argument,
               fmt::format("{}: want a time of RFC 3339, such as 2027-01-31T09:00:00Z", name)};
}

base::Result<std::string> id_suffix_parameter(const http::Request& request) {
  constexpr std::size_t kMaxDigits = 12;  // The last group of a UUID has this many.
  const std::string_view text = request.query_value("id_suffix").value_or("");
  if (text.size() <= kMaxDigits &&
      text.find_first_not_of("0123456789abcdef") == std::string_view::npos) {
    return std::string(text);
  }
  return Error{
      ErrorCode::invalid_argument,
      fmt::format("id_suffix: want up to {} hexadecimal digits in lower case", kMaxDigits)};
}

constexpr std::size_t kMaxShownNameBytes = 64;

std::string advice_for_parameter(const std::string& name, const std::vector<std::string>& known) {
  if (known.empty()) return "this list has no parameters";
  std::string similar = base::similar_name(name, known);
  for (const std::string& other : known) {
    const bool is_part = name.size() > 2 && (other.starts_with(name) || other.ends_with(name));
    if (similar.empty() && (is_part || name.starts_with(other))) similar = other;
  }
  return similar.empty() ? fmt::format("this list has {}", fmt::join(known, ", "))
                         : fmt::format("did you mean {}?", similar);
}

}  // namespace

base::Result<task::TaskId> task_id(const http::Request& request) {
  auto id = task::TaskId::parse(request.parameter("id"));
  if (!id.ok()) return Error{ErrorCode::not_found, "there is no such task: the id is not a UUID"};
  return id;
}

base::Result<milliseconds> wait_of(const http::Request& request) {
  const auto text = request.query_value("wait");
  if (!text) return milliseconds{0};
  const bool in_ms = text->ends_with("ms");
  const std::size_t unit = in_ms ? 2 : 1;
  if (in_ms || text->ends_with('s')) {
    const auto count = number_of<std::uint32_t>(text->substr(0, text->size() - unit));
    const milliseconds wait = milliseconds(in_ms ? 1 : 1000) * std::uint64_t{count.value_or(0)};
    if (count && wait <= kMaxWait) return wait;
  }
  return Error{ErrorCode::invalid_argument, "wait: want a time from 0s to 60s, such as 30s"};
}

base::Result<std::size_t> limit_of(const http::Request& request) {
  const auto text = request.query_value("limit");
  if (!text || text->empty()) return kDefaultListed;
  const auto limit = number_of<std::size_t>(*text);
  if (limit && *limit > 0 && *limit <= kMaxListed) return *limit;
  return Error{ErrorCode::invalid_argument, fmt::format("limit: want 1 to {}", kMaxListed)};
}

std::string cursor_of(const http::Request& request) {
  return std::string(request.query_value("cursor").value_or(""));
}

base::Result<store::TaskFilter> filter_of(const http::Request& request) {
  store::TaskFilter filter{.project = project_of(request)};
  ZKP_TRY(const std::string circuit, text_parameter(request, "circuit_type"));
  filter.circuit_type = circuit;
  if (const std::size_t end = circuit.find_first_of("@/"); end != std::string::npos) {
    filter.circuit_type.resize(end);
    filter.circuit_id = circuit[end] == '@' ? filter.project.value + ":" + circuit : circuit;
  }
  ZKP_TRY(filter.id_suffix, id_suffix_parameter(request));
  if (const auto text = request.query_value("status"); text && !text->empty()) {
    ZKP_TRY(filter.status, task::parse_status(*text));
  }
  ZKP_TRY(filter.labels, label_parameters(request));
  ZKP_TRY(filter.worker.value, text_parameter(request, "worker_id"));
  ZKP_TRY(filter.created_from, time_parameter(request, "created_after"));
  ZKP_TRY(filter.created_until, time_parameter(request, "created_before"));
  ZKP_TRY(filter.limit, limit_of(request));
  // An index serves each combination of the other filters, so their pages can be full.
  if (filter.labels.empty() && filter.worker.value.empty() && !filter.created_from &&
      !filter.created_until && filter.circuit_id.empty() && filter.id_suffix.empty()) {
    filter.max_skipped = store::kSkipAll;
  }
  if (const std::string text = cursor_of(request); !text.empty()) {
    auto before = task::TaskId::parse(text);
    if (!before.ok()) {
      return Error{ErrorCode::invalid_argument, "cursor: want the next_cursor of a response"};
    }
    filter.before = *before;
  }
  return filter;
}

base::Result<store::ResultFilter> result_filter_of(const http::Request& request) {
  store::ResultFilter filter;
  filter.circuit_type = request.query_value("circuit_type").value_or("");
  // A reader would otherwise wait without end for results that cannot come.
  if (filter.circuit_type.find_first_of("@/:") != std::string::npos) {
    return Error{ErrorCode::invalid_argument,
                 "circuit_type: want the name of a circuit, without a version or a size"};
  }
  ZKP_TRY(filter.labels, label_parameters(request));
  const std::string_view text = request.query_value("status").value_or("");
  if (text.empty()) return filter;
  const auto status = task::parse_status(text);
  if (!status.ok() || !is_terminal(*status))
    return Error{ErrorCode::invalid_argument, "status: want completed, failed or cancelled"};
  filter.statuses = {*status};
  return filter;
}

base::Result<std::string> idempotency_key(const http::Request& request) {
  const auto key = request.header("Idempotency-Key");
  if (!key) return std::string();
  const bool fits = !key->empty() && key->size() <= kMaxKeyCharacters &&
                    std::ranges::all_of(*key, [](char c) { return c > ' ' && c <= '~'; });
  const Caller& caller = caller_of(request);
  if (fits && caller.is_visitor()) return fmt::format("visitor {} {}", caller.visitor, *key);
  if (fits) return std::string(*key);
  return Error{ErrorCode::invalid_argument,
               fmt::format("Idempotency-Key: want 1 to {} visible ASCII characters without spaces",
                           kMaxKeyCharacters)};
}

nlohmann::ordered_json query_warnings(const http::Request& request,
                                      const std::vector<std::string>& known) {
  auto warnings = nlohmann::ordered_json::array();
  std::map<std::string_view, int> counts;
  for (const auto& [name, value] : request.query) {
    const int count = ++counts[name];
    const bool is_known = std::ranges::find(known, name) != known.end();
    const std::string shown = name.substr(0, kMaxShownNameBytes);
    std::string detail;
    if (!is_known && count == 1) {
      detail = fmt::format("the unknown parameter {} was ignored; {}", shown,
                           advice_for_parameter(name, known));
    } else if (is_known && count == 2 && name != "label") {
      detail = fmt::format("only the first value of {} was used", shown);
    }
    if (!detail.empty()) warnings.push_back({{"parameter", shown}, {"detail", detail}});
    if (warnings.size() == base::InputErrors::kMaxDetails) break;
  }
  return warnings;
}

base::Result<http::Response> with_query_warnings(base::Result<http::Response> reply,
                                                 const http::Request& request,
                                                 const std::vector<std::string>& known) {
  if (!reply.ok() || reply->status != 200) return reply;
  const auto warnings = query_warnings(request, known);
  if (warnings.empty()) return reply;
  ZKP_ASSERT(reply->body.size() > 2 && reply->body.back() == '}');
  reply->body.insert(reply->body.size() - 1, R"(,"warnings":)" + json_text(warnings));
  return reply;
}

}  // namespace zkp::cluster::gateway
