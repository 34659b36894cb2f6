#pragma once

#include <string>
#include <string_view>
#include <vector>

// Text that people read, on a terminal or in a file.
namespace zkp::apps {

// Replaces control characters, which a terminal would interpret. For everything that others have written.
std::string printable(std::string_view text);

// The lines of a text, broken at spaces after at most `width` letters. Longer words remain whole.
std::vector<std::string> wrap(std::string_view text, std::size_t width);

inline constexpr std::size_t kAnyWidth = 0;
// The columns of the terminal that standard output is. kAnyWidth if it is none.
std::size_t output_width();

// Rows of texts, in aligned columns. Ids remain whole: only the last column is broken into several
// lines, if a row is longer than the terminal is wide. Columns without values are left out.
class Table {
 public:
  // Without titles, there is no first line for them.
  explicit Table(std::vector<std::string> titles = {}) : titles_(std::move(titles)) {}

  void add(std::vector<std::string> row);
  // Adds a row with a name and a value, unless the value is empty.
  void add_value(std::string name, const std::string& value);

  [[nodiscard]] bool empty() const { return rows_.empty(); }
  [[nodiscard]] std::string text(std::size_t width) const;

 private:
  std::vector<std::string> titles_;
  std::vector<std::vector<std::string>> rows_;
};

}  // namespace zkp::apps
