#include "prover/tools/explain/source_lines.h"

#include <algorithm>

#include "prover/tools/explain/statement_match.h"

namespace zkp::prover::tools::explain::inline ZKP_CURVE {
namespace {

using Words = std::set<std::string_view>;

struct SourcePlace {
  const SourceFile* file = nullptr;
  const SourceFile::Definition* definition = nullptr;
};

// Returns the only definition that the callback accepts. Several count as one if their files have
// the same text on `line`, as copies of a file do.
template <class Accept>
std::optional<SourcePlace> find_definition(std::span<const SourceFile> files, std::uint32_t line,
                                           const Accept& accept) {
  std::optional<SourcePlace> found;
  for (const SourceFile& file : files) {
    for (const SourceFile::Definition& definition : file.definitions()) {
      if (!accept(file, definition)) continue;
      if (found && (line == 0 || found->file->text_of_line(line) != file.text_of_line(line))) {
        return std::nullopt;
      }
      if (!found) found = {&file, &definition};
    }
  }
  return found;
}

void show_line(Location& location, const SourcePlace& place, std::uint32_t line) {
  location.name = place.definition->name;
  location.is_function = place.definition->is_function;
  location.file = place.file->path();
  location.line = line;
  if (line == 0) return;
  location.source = place.file->text_of_statement(line);
  location.is_file_newer = place.file->is_newer();
}

std::string_view file_name_of(std::string_view path) {
  return path.substr(path.find_last_of("/\\") + 1);
}

// Completes a location whose line the program has reported. Returns its file, or null.
const SourceFile* complete_known_line(Location& location, bool is_assertion,
                                      std::span<const SourceFile> files) {
  const auto place = find_definition(
      files, location.line, [&](const SourceFile& file, const SourceFile::Definition& definition) {
        const bool is_named = location.name.empty()
                                  ? file_name_of(file.path()) == file_name_of(location.file)
                                  : definition.name == location.name;
        return is_named && (location.line == 0 || file.contains(definition, location.line)) &&
               (!is_assertion || file.has_token(location.line, "===") ||
                file.has_token(location.line, "assert"));
      });
  if (!place) return nullptr;
  show_line(location, *place, location.line);
  return place->file;
}

// Adds the words by which a template refers to a signal: "step" and "out" for "step[2].out".
void add_words(std::string_view local_name, Words& words) {
  while (!local_name.empty()) {
    words.insert(local_name.substr(0, local_name.find_first_of("[.")));
    local_name.remove_prefix(std::min(local_name.find('.'), local_name.size() - 1) + 1);
  }
}

// Returns the line of the only statement that can have produced the constraint, or 0.
std::uint32_t line_of_constraint(const Explanation& explanation, Symbols symbols,
                                 const SourcePlace& place) {
  if (!explanation.constraint) return 0;
  const std::string& instance = explanation.stack.front().instance;
  Words wanted, own;
  for (const SignalValue& signal : explanation.signals.items) {
    if (is_below(signal.name, instance)) {
      add_words(std::string_view(signal.name).substr(instance.size() + 1), wanted);
    }
  }
  for (const Label label : signals_of_instance(symbols, instance)) {
    add_words(symbols[label].name.substr(instance.size() + 1), own);
  }
  std::vector<std::uint32_t> matching, possible;
  for (const SourceFile::Constraint& statement : place.file->constraints(*place.definition)) {
    if (wanted.empty() || !std::ranges::includes(statement.words, wanted)) continue;
    const bool has_others = std::ranges::any_of(statement.words, [&](std::string_view word) {
      return own.contains(word) && !wanted.contains(word);
    });
    const Match match = match_statement(statement.tokens, own, instance, *explanation.constraint);
    if (match == Match::same) matching.push_back(statement.line);
    if (match == Match::unknown && !has_others) possible.push_back(statement.line);
  }
  // Matching names prove nothing if the constraint may belong to another instance.
  if (matching.empty() && !explanation.is_instance_inferred) matching = possible;
  return matching.size() == 1 ? matching[0] : 0;
}

// Follows the components from `main` down to the failing instance.
void follow_instantiations(Explanation& explanation, Symbols symbols,
                           std::span<const SourceFile> files) {
  std::string name = files.empty() ? "" : files.front().main_template();
  for (std::size_t i = explanation.stack.size(); i-- > 0;) {
    const auto place =
        find_definition(files, 0, [&](const SourceFile&, const SourceFile::Definition& definition) {
          return definition.name == name && !definition.is_function;
        });
    if (!place) return;
    Location& location = explanation.stack[i];
    if (i == 0)
      return show_line(location, *place, line_of_constraint(explanation, symbols, *place));
    std::string_view component = explanation.stack[i - 1].instance;
    // The middle of a very deep stack is left out.
    if (parent_of(component) != location.instance) return show_line(location, *place, 0);
    component.remove_prefix(location.instance.size() + 1);
    const auto child =
        place->file->instantiation(*place->definition, component.substr(0, component.find('[')));
    const bool has_line = child && place->file->contains(*place->definition, child->line);
    show_line(location, *place, has_line ? child->line : 0);
    if (!child) return;
    name = child->template_name;
  }
}

}  // namespace

void add_source_lines(Explanation& explanation, Symbols symbols,
                      std::span<const SourceFile> files) {
  if (explanation.failure == Failure::constraint) {
    follow_instantiations(explanation, symbols, files);
    // If no statement confirms an inferred instance, its callers' lines may be irrelevant.
    if (explanation.is_instance_inferred && explanation.stack[0].line == 0) {
      for (Location& location : explanation.stack) {
        location.line = 0;
        location.source.clear();
        location.is_file_newer = false;
      }
    }
    return;
  }
  bool is_assertion = explanation.failure == Failure::assertion;
  for (Location& location : explanation.stack) {
    const SourceFile* const file = complete_known_line(location, is_assertion, files);
    // `assert(a == b)` and `a === b` look alike in a program, but only the latter has a constraint.
    if (is_assertion && file != nullptr && !file->is_newer() &&
        !file->has_token(location.line, "===")) {
      explanation.constraint.reset();
    }
    is_assertion = false;
  }
}

}  // namespace zkp::prover::tools::explain::inline ZKP_CURVE
