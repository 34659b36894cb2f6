#pragma once

#include "prover/tools/explain/sources/source_file.h"

namespace zkp::prover::tools::explain {

struct SignalPlace {
  std::string path;
  std::uint32_t line = 0;
};

// Follows a name such as "main.step[2].out" from `component main` through the templates. Returns the
// line that assigns the signal with <--, or else the first that names it. If a template is missing,
// returns the line of its component.
std::optional<SignalPlace> find_signal(std::span<const SourceFile> sources, std::string_view name);

}  // namespace zkp::prover::tools::explain
