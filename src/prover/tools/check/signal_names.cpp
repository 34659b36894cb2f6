#include "prover/tools/check/signal_names.h"

#include <algorithm>
#include <ranges>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace zkp::prover::tools::check {
namespace {

// circom names an anonymous component TEMPLATE_LINE_OFFSET, which changes with each edit above it.
std::string_view without_position(std::string_view component) {
  std::string_view rest = component;
  for (int number = 0; number < 2; ++number) {
    const std::size_t last = rest.find_last_not_of("0123456789");
    if (last == std::string_view::npos || last + 1 == rest.size() || rest[last] != '_')
      return component;
    rest = rest.substr(0, last);
  }
  return rest;
}

std::string without_numbers(std::string_view name) {
  std::vector<std::string_view> parts;
  for (const auto piece : std::views::split(name, '.')) {
    const std::string_view part(piece.begin(), piece.end());
    if (!parts.empty()) parts.back() = without_position(parts.back());
    parts.push_back(part.substr(0, part.find('[')));
  }
  return fmt::to_string(fmt::join(parts, "."));
}

}  // namespace

std::string SignalNames::name_of(std::uint64_t label) const {
  if (label == kWholeCircuit) return "main";
  if (label >= symbols_.size()) return fmt::format("signal {}", label);
  return std::string(symbols_[static_cast<std::size_t>(label)].name);
}

std::string SignalNames::instance_of(std::uint64_t label) const {
  if (label >= symbols_.size()) return {};
  if (label == kWholeCircuit) return name_of(label);
  return std::string(owners_.owner_of(symbols_[static_cast<std::size_t>(label)]));
}

std::string SignalNames::path_of(std::uint64_t label) const {
  return label < symbols_.size() ? without_numbers(name_of(label)) : std::to_string(label);
}

std::uint32_t SignalNames::place_of(std::uint64_t label) {
  const auto key =
      label < symbols_.size()
          ? std::pair(symbols_[static_cast<std::size_t>(label)].component,
                      without_numbers(name_of(label).substr(instance_of(label).size())))
          : std::pair(0U, std::to_string(label));
  return places_.try_emplace(key, static_cast<std::uint32_t>(places_.size())).first->second;
}

std::string SignalNames::use_of(std::uint64_t label) const {
  const std::string instance = instance_of(label);
  const std::string_view parent = explain::parent_of(instance);
  return fmt::format("{}{}", owners_.component_of(parent).value_or(0),
                     without_numbers(name_of(label).substr(parent.size())));
}

std::size_t SignalNames::count_with_use_of(std::uint64_t label) const {
  if (label >= symbols_.size()) return 1;
  const std::string use = use_of(label);
  const std::uint32_t component = symbols_[static_cast<std::size_t>(label)].component;
  std::size_t count = 0;
  for (std::size_t other = 1; other < symbols_.size(); ++other) {
    if (symbols_[other].component == component && use_of(other) == use) ++count;
  }
  return count;
}

std::string SignalNames::subject(std::span<const std::uint64_t> labels) const {
  const std::string first = name_of(labels[0]);
  return labels.size() == 1 ? first
                            : fmt::format("{} (likewise {})", first, list(labels.subspan(1), 1));
}

std::string SignalNames::list(std::span<const std::uint64_t> labels,
                              std::size_t named_before) const {
  constexpr std::size_t kMaxListed = 2;
  std::vector<std::string> names;
  for (const std::uint64_t label : labels) names.push_back(name_of(label));
  const std::vector<std::string_view> views(names.begin(), names.end());
  std::vector<std::string> shown = explain::as_ranges(views).items;
  const bool has_more = shown.size() > kMaxListed;
  shown.resize(std::min(shown.size(), kMaxListed));
  return fmt::format(
      "{}{}", fmt::join(shown, ", "),
      has_more ? fmt::format(" and others, {} in all", labels.size() + named_before) : "");
}

}  // namespace zkp::prover::tools::check
