#include "base/rfc3339.h"

#include <algorithm>

namespace zkp::base {
namespace {

// Returns whether the text has this form, in which '0' stands for any digit.
bool has_digit_form(std::string_view text, std::string_view form) {
  return std::ranges::equal(text, form, [](char actual, char wanted) {
    return wanted == '0' ? actual >= '0' && actual <= '9' : actual == wanted;
  });
}

int digits_at(std::string_view text, std::size_t place, std::size_t count = 2) {
  int number = 0;
  for (const char digit : text.substr(place, count)) number = 10 * number + (digit - '0');
  return number;
}

std::optional<std::chrono::minutes> parse_utc_offset(std::string_view text) {
  if (text == "Z" || text == "z") return std::chrono::minutes(0);
  if (text.find_first_of("+- ") != 0 || !has_digit_form(text.substr(1), "00:00")) return {};
  const int hours = digits_at(text, 1), minutes = digits_at(text, 4);
  if (hours > 23 || minutes > 59) return {};
  return std::chrono::minutes((text.front() == '-' ? -1 : 1) * (60 * hours + minutes));
}

}  // namespace

std::optional<Time> parse_any_rfc3339(std::string_view text) {
  using namespace std::chrono;
  if (text.size() < 20 || !has_digit_form(text.substr(0, 10), "0000-00-00") ||
      text.find_first_of("Tt ") != 10 || !has_digit_form(text.substr(11, 8), "00:00:00")) {
    return {};
  }
  const year_month_day date = year(digits_at(text, 0, 4)) / digits_at(text, 5) / digits_at(text, 8);
  const int hour = digits_at(text, 11), minute = digits_at(text, 14), second = digits_at(text, 17);
  if (!date.ok() || hour > 23 || minute > 59 || second > 60) return {};  // 60 is a leap second.
  Time time = sys_days(date) + hours(hour) + minutes(minute) + seconds(second);

  text.remove_prefix(19);
  if (text.front() == '.') {
    const std::size_t end = text.find_first_not_of("0123456789", 1);
    if (end == 1 || end == std::string_view::npos) return {};
    const std::string fraction = std::string(text.substr(1, end - 1)) + "00";
    const bool has_rest = fraction.find_first_not_of('0', 3) != std::string::npos;
    time += milliseconds(digits_at(fraction, 0, 3) + (has_rest ? 1 : 0));
    text.remove_prefix(end);
  }
  const auto offset = parse_utc_offset(text);
  if (!offset) return {};
  return time - *offset;
}

}  // namespace zkp::base
