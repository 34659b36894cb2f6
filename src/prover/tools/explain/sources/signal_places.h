#pragma once

#include "prover/tools/explain/sources/source_file.h"

namespace zkp::prover::tools::explain {

struct SignalPlace {
  std::string path;
  std::uint32_t line = 0;
  bool is_hint = false;  // Whether the line has a <-- for the signal.
};

// Follows a name such as "main.step[2].out" from `component main` through the templates. Returns the
// line that assigns the signal with <--, in its template or in the one that uses it. Otherwise returns the line
// that makes its component, or for a signal of main the first that names it.
std::optional<SignalPlace> find_signal(std::span<const SourceFile> sources, std::string_view name);

// Finds the file in which a template or a function has this line.
std::optional<SignalPlace> find_line(std::span<const SourceFile> sources,
                                     std::string_view definition, std::uint32_t line);

}  // namespace zkp::prover::tools::explain
