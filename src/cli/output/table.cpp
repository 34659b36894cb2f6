#include "cli/output/table.h"

#include <algorithm>

#include "base/control_characters.h"
#include "base/os/descriptor.h"
#include "base/os/process.h"

namespace zkp::cli {
namespace {

constexpr std::size_t kMinWidth = 24;  // A narrower last column is not wrapped.
constexpr std::string_view kGap = "  ";

// Counts the characters of a UTF-8 text, which are all bytes except continuation bytes.
std::size_t count_characters(std::string_view text) {
  return static_cast<std::size_t>(
      std::ranges::count_if(text, [](char c) { return (c & 0xc0) != 0x80; }));
}

// Returns the size of the character at the start of the text if it changes the direction or the
// line of what follows: U+061C, U+200E, U+200F, U+2028 to U+202E and U+2066 to U+2069. Otherwise 0.
std::size_t layout_character_bytes(std::string_view text) {
  if (text.starts_with("\xd8\x9c")) return 2;
  const std::string_view first = text.substr(0, 3);
  const auto is_in = [&](std::string_view low, std::string_view high) {
    return first.size() == 3 && first >= low && first <= high;
  };
  return is_in("\xe2\x80\x8e", "\xe2\x80\x8f") || is_in("\xe2\x80\xa8", "\xe2\x80\xae") ||
                 is_in("\xe2\x81\xa6", "\xe2\x81\xa9")
             ? 3
             : 0;
}

}  // namespace

std::string printable(std::string_view text) {
  std::string shown;
  while (!text.empty()) {
    const std::size_t control = base::control_character_bytes(text) + layout_character_bytes(text);
    const bool is_space = text[0] == '\n' || text[0] == '\t';
    shown += is_space ? ' ' : control > 0 ? '?' : text[0];
    text.remove_prefix(std::max<std::size_t>(control, 1));
  }
  return shown;
}

std::vector<std::string> wrap(std::string_view text, std::size_t width) {
  std::vector<std::string> lines(1);
  while (!text.empty()) {
    const std::size_t end = std::min(text.find_first_of(" \n"), text.size());
    const std::string_view word = text.substr(0, end);
    std::string& line = lines.back();
    const bool fits =
        width == kAnyWidth || count_characters(line) + 1 + count_characters(word) <= width;
    if (line.empty())
      line = word;
    else if (fits)
      line.append(" ").append(word);
    else
      lines.emplace_back(word);
    if (end < text.size() && text[end] == '\n') lines.emplace_back();
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return lines;
}

std::size_t output_width() { return base::terminal_columns(base::kStandardOutput); }

void Table::add(std::vector<std::string> row) {
  for (std::string& cell : row) cell = printable(cell);
  rows_.push_back(std::move(row));
}

void Table::add_value(std::string name, const std::string& value) {
  if (!value.empty()) add({std::move(name), value});
}

std::string Table::text(std::size_t width) const {
  // The width of each column, or 0 if the column has no values.
  std::vector<std::size_t> widths;
  for (const auto& row : rows_) {
    widths.resize(std::max(widths.size(), row.size()));
    for (std::size_t i = 0; i < row.size(); ++i)
      widths[i] = std::max(widths[i], count_characters(row[i]));
  }
  std::size_t last = 0, before_last = 0;
  for (std::size_t i = 0; i < widths.size(); ++i) {
    if (widths[i] == 0) continue;
    if (i < titles_.size()) widths[i] = std::max(widths[i], count_characters(titles_[i]));
    last = i;
  }
  for (std::size_t i = 0; i < last; ++i)
    before_last += widths[i] == 0 ? 0 : widths[i] + kGap.size();
  const std::size_t left = width >= before_last + kMinWidth ? width - before_last : kAnyWidth;

  std::string text;
  const auto write = [&](const std::vector<std::string>& row) {
    std::string line;
    for (std::size_t i = 0; i < last; ++i) {
      if (widths[i] == 0) continue;
      const std::string& cell = i < row.size() ? row[i] : std::string();
      line.append(cell).append(widths[i] - count_characters(cell), ' ').append(kGap);
    }
    for (const std::string& part : wrap(last < row.size() ? row[last] : "", left)) {
      line.append(part);
      line.erase(line.find_last_not_of(' ') + 1);
      text.append(line).append("\n");
      line.assign(before_last, ' ');
    }
  };
  if (!titles_.empty() && !rows_.empty()) write(titles_);
  for (const auto& row : rows_) write(row);
  return text;
}

}  // namespace zkp::cli
