#pragma once

#include "cli/program/timing_setting.h"
#include "prover/engine/witness_program.h"

// What the commands with the option --timing share.
namespace zkp::apps {

using statement::Timing;

// Unrolls the program for Timing::uniform, and warns if its time can still reveal its inputs. The
// only error is `cancelled`.
base::Status make_uniform_or_warn(const prover::engine::WitnessProgram& program,
                                  const std::string& path, const std::stop_token& stop);

}  // namespace zkp::apps
