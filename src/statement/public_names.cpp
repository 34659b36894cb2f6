#include "statement/public_names.h"

#include <algorithm>
#include <map>
#include <optional>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

namespace zkp::statement {
namespace {

std::string describe_move(std::string_view name, std::size_t from, std::optional<std::size_t> to) {
  return to ? fmt::format("{} moves from place {} to {}", name, from, *to)
            : fmt::format("{} is no longer at place {}", name, from);
}

std::string join_moves(std::span<const std::string> moves) {
  constexpr std::size_t kMaxShown = 6;
  const auto shown = moves.first(std::min(moves.size(), kMaxShown));
  return fmt::format(
      "{}{}", fmt::join(shown, ", "),
      shown.size() == moves.size() ? "" : fmt::format(", and {} more", moves.size() - kMaxShown));
}

}  // namespace

std::string write_public_names(const PublicNames& names) { return nlohmann::json(names).dump(); }

base::Result<PublicNames> parse_public_names(std::string_view json) {
  const auto list = nlohmann::json::parse(json, nullptr, false);
  if (list.is_array() && std::ranges::all_of(list, &nlohmann::json::is_string))
    return list.get<PublicNames>();
  return base::Error{base::ErrorCode::invalid_argument, "want the JSON of a list of names"};
}

std::string list_public_names(std::span<const std::string> names) {
  const auto array_of = [](std::string_view name) { return name.substr(0, name.find('[')); };
  std::string text;
  for (std::size_t first = 0, end = 0; first < names.size(); first = end) {
    while (end < names.size() && array_of(names[end]) == array_of(names[first])) ++end;
    text += (first == 0 ? "" : ", ") + names[first];
    if (end > first + 1) text += (end > first + 2 ? " to " : ", ") + names[end - 1];
  }
  return text;
}

std::string describe_moves(std::span<const std::string> before,
                           std::span<const std::string> after) {
  std::map<std::string_view, std::optional<std::size_t>> places;
  for (std::size_t place = 0; place < after.size(); ++place) places[after[place]] = place;
  std::vector<std::string> moves;
  for (std::size_t place = 0; place < before.size(); ++place) {
    if (const auto next = places[before[place]]; next != place)
      moves.push_back(describe_move(before[place], place, next));
  }
  return join_moves(moves);
}

std::string describe_moves(const InputSignals& before, std::size_t count_before,
                           const InputSignals& after, std::size_t count_after) {
  std::map<std::uint64_t, std::optional<std::size_t>> places;
  for (const InputSignal& input : after) {
    if (input.number == 0) return "";
    if (input.number <= count_after) places[input.name_hash] = input.number - 1;
  }
  std::vector<std::string> moves;
  for (const InputSignal& input : before) {
    if (after.empty() || input.number == 0 || input.number > count_before) continue;
    if (const auto next = places[input.name_hash]; next != input.number - 1)
      moves.push_back(
          describe_move(input.name.empty() ? "an input" : input.name, input.number - 1, next));
  }
  return join_moves(moves);
}

}  // namespace zkp::statement
