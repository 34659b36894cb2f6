#pragma once

#include <CLI/CLI.hpp>

#include "statement/timing.h"

// The option --timing, which says how much the time of a proof may reveal about its witness.
namespace zkp::cli {

// Adds the option. Without it, `timing` gets the value of ZKP_TIMING, or keeps its own.
CLI::Option* add_timing_option(CLI::App& command, statement::Timing& timing,
                               const std::string& description);
// Adds it for a program that has a worker.
void add_timing_setting(CLI::App& app, statement::Timing& timing);

// Reads ZKP_TIMING, and fails with invalid_argument if it names no timing.
base::Result<statement::Timing> timing_of_environment(statement::Timing if_unset);

}  // namespace zkp::cli
