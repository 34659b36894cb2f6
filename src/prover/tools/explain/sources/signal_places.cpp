#include "prover/tools/explain/sources/signal_places.h"

#include <algorithm>
#include <ranges>

namespace zkp::prover::tools::explain {

std::optional<SignalPlace> find_signal(std::span<const SourceFile> sources, std::string_view name) {
  std::string wanted;
  for (const SourceFile& file : sources) {
    if (wanted.empty()) wanted = file.main_template();
  }
  std::optional<SignalPlace> place;
  for (const auto piece : std::views::split(name, '.') | std::views::drop(1)) {
    const std::string_view part(piece.begin(), std::ranges::find(piece, '['));
    std::optional<SourceFile::Instantiation> component;
    for (const SourceFile& file : sources) {
      const auto found =
          std::ranges::find(file.definitions(), wanted, &SourceFile::Definition::name);
      if (found == file.definitions().end()) continue;
      component = file.instantiation(*found, part);
      const std::uint32_t line =
          component && component->line != 0 ? component->line : file.line_of(*found, part);
      if (line != 0) place = {file.path(), line};
      break;
    }
    if (!component) break;
    wanted = component->template_name;
  }
  return place;
}

}  // namespace zkp::prover::tools::explain
