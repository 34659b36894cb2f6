#pragma once

#include <CLI/CLI.hpp>

#include "statement/timing.h"

namespace zkp::cli {

// Declares the setting `timing` of the programs that have a worker.
void add_timing_setting(CLI::App& app, statement::Timing& timing);

}  // namespace zkp::cli
