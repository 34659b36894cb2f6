#include "cluster/task/labels.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/control_characters.h"

namespace zkp::cluster::task {

bool is_label_key(std::string_view key) {
  constexpr std::string_view kAllowed =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./:";
  return !key.empty() && key.size() <= kMaxLabelKeyBytes &&
         key.find_first_not_of(kAllowed) == std::string_view::npos;
}

bool is_label_value(std::string_view value) {
  return value.size() <= kMaxLabelValueBytes && !base::has_control_characters(value);
}

std::vector<std::string> label_lines(const Labels& labels) {
  std::vector<std::string> lines;
  for (const auto& [key, value] : labels) lines.push_back(fmt::format("{}={}", key, value));
  return lines;
}

std::string labels_to_text(const Labels& labels) {
  return fmt::format("{}", fmt::join(label_lines(labels), "\n"));
}

Labels labels_from_text(std::string_view text) {
  Labels labels;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    const std::size_t equals = line.find('=');
    if (equals != std::string_view::npos)
      labels.emplace(line.substr(0, equals), line.substr(equals + 1));
  }
  return labels;
}

bool has_labels(const Labels& labels, const std::vector<std::string>& wanted) {
  return std::ranges::all_of(wanted, [&](const std::string& line) {
    const std::size_t equals = line.find('=');
    const auto found = labels.find(line.substr(0, equals));
    return found != labels.end() && found->second == line.substr(equals + 1);
  });
}

}  // namespace zkp::cluster::task
