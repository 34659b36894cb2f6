#pragma once

#include <CLI/CLI.hpp>

#include "prover/engine/witness_program.h"

// The option --timing, which says how much the time of a proof may reveal about its witness.
namespace zkp::apps {

using statement::Timing;

// Adds the option. Without it, `timing` gets the value of ZKP_TIMING, or keeps its own.
CLI::Option* add_timing_option(CLI::App& command, Timing& timing, const std::string& description);

// Unrolls the program for Timing::uniform, and warns if its time can still reveal its inputs. The
// only error is `cancelled`.
base::Status make_uniform_or_warn(const prover::engine::WitnessProgram& program,
                                  const std::string& path, const std::stop_token& stop);

}  // namespace zkp::apps
