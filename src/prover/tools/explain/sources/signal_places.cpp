#include "prover/tools/explain/sources/signal_places.h"

#include <algorithm>
#include <ranges>

namespace zkp::prover::tools::explain {

std::optional<SignalPlace> find_signal(std::span<const SourceFile> sources, std::string_view name) {
  std::string wanted;
  for (const SourceFile& file : sources) {
    if (wanted.empty()) wanted = file.main_template();
  }
  std::vector<std::string_view> parts;
  for (const auto piece : std::views::split(name, '.') | std::views::drop(1))
    parts.emplace_back(piece.begin(), std::ranges::find(piece, '['));
  std::optional<SignalPlace> place;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const auto defines_it = [&](const SourceFile& file) {
      return std::ranges::count(file.definitions(), wanted, &SourceFile::Definition::name) > 0;
    };
    const auto file = std::ranges::find_if(sources, defines_it);
    if (file == sources.end()) break;
    const auto& definition =
        *std::ranges::find(file->definitions(), wanted, &SourceFile::Definition::name);
    if (i + 2 >= parts.size()) {
      const std::uint32_t hint =
          file->line_of_hint(definition, i + 2 == parts.size() ? parts[i] : "", parts.back());
      if (hint != 0) return SignalPlace{file->path(), hint, true};
    }
    const auto component = file->instantiation(definition, parts[i]);
    const std::uint32_t line =
        component && component->line != 0 ? component->line : file->line_of(definition, parts[i]);
    if (line != 0 && (component || !place)) place = {file->path(), line};
    if (!component) break;
    wanted = component->template_name;
  }
  return place;
}

std::optional<SignalPlace> find_line(std::span<const SourceFile> sources,
                                     std::string_view definition, std::uint32_t line) {
  for (const SourceFile& file : sources) {
    for (const SourceFile::Definition& each : file.definitions()) {
      if (each.name == definition && file.contains(each, line))
        return SignalPlace{file.path(), line};
    }
  }
  return std::nullopt;
}

}  // namespace zkp::prover::tools::explain
