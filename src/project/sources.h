#pragma once

#include "project/manifest.h"

// Finds the files that circom will read for a circuit. It searches for them in each build, because a
// new file can take the place of one in a later folder.
namespace zkp::project {

struct Include {
  std::string name;
  std::size_t line;
  friend bool operator==(const Include&, const Include&) = default;
};

// circom allows includes only before the first definition, so the rest of the text is not read.
std::vector<Include> includes_in(std::string_view source);

struct CircuitSources {
  struct Source {
    std::filesystem::path path;  // It goes through the links that the includes name.
    std::filesystem::path real;  // It is absolute, and has no links.
  };
  // circom's npm package takes ".." in an include as a step back in the text of the path, while the
  // native compiler follows links first.
  enum class Links : std::uint8_t { followed, ignored };

  // Fails with not_found if a file is missing, and names the line that includes it.
  static base::Result<CircuitSources> find(const ProjectCircuit& circuit, Links links);

  std::vector<Source> files;                     // The first is the circuit's `source`.
  std::vector<std::filesystem::path> libraries;  // The folders that have some of them, absolute.
};

}  // namespace zkp::project
