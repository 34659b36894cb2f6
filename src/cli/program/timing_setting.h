#pragma once

#include <CLI/CLI.hpp>

#include "statement/timing.h"

// The option --timing, which says how much the time of a proof may reveal about its witness.
namespace zkp::cli {

// Adds the option. Without it, `timing` gets the value of ZKP_TIMING, or keeps its own.
CLI::Option* add_timing_option(CLI::App& command, statement::Timing& timing,
                               const std::string& description =
                                   "uniform (default): do the same work for all inputs. fastest: "
                                   "the time can reveal private inputs");
// Adds it for a program that has a worker.
void add_timing_setting(CLI::App& app, statement::Timing& timing);

// Returns whether the user has said "uniform", which is more than leaving the default.
bool demands_uniform(const CLI::Option& option);

}  // namespace zkp::cli
