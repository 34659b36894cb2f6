#include "base/text/rfc3339.h"

#include <algorithm>
#include <string>

#include <absl/time/time.h>

namespace zkp::base {

std::optional<Time> parse_any_rfc3339(std::string_view text) {
  constexpr std::size_t kDateSize = std::string_view("2027-01-31").size();
  std::string usual(text);
  if (usual.find(' ') == kDateSize) usual[kDateSize] = 'T';
  std::ranges::replace(usual, ' ', '+');
  absl::Time time;
  if (!absl::ParseTime("%E4Y-%m-%d%ET%H:%M:%E*S%Ez", usual, &time, nullptr) ||
      time == absl::InfiniteFuture() || time == absl::InfinitePast()) {
    return std::nullopt;
  }
  const absl::Duration since_epoch = absl::Ceil(time - absl::UnixEpoch(), absl::Milliseconds(1));
  return from_unix_ms(absl::ToInt64Milliseconds(since_epoch));
}

Result<Time> parse_rfc3339(const std::string& text) {
  const std::optional<Time> time = parse_any_rfc3339(text);
  if (time && to_rfc3339(*time) == text) return *time;
  return Error{ErrorCode::invalid_argument, "want a time such as 2026-11-23T20:21:20.123Z"};
}

}  // namespace zkp::base
