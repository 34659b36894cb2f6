#pragma once

#include "cli/program/timing_setting.h"
#include "prover/engine/witness_program.h"

// What the commands with the option --timing share.
namespace zkp::apps {

using statement::plan_work;
using statement::Timing;

// Takes the result of WitnessProgram::make_uniform(), and turns any error but `cancelled` into a warning.
base::Status warn_unless_uniform(base::Status made, const std::string& path);

// Unrolls the program of `wasm`, or finds it in the user's cache, if the timing needs that, and warns if its time can still reveal its inputs. The
// only errors are `cancelled` and a wrong limit of the cache. REQUIRES: `wasm` is mapped, as a UserFile of that kind is.
base::Status make_uniform_or_warn(const prover::engine::WitnessProgram& program,
                                  base::ByteView wasm, const std::string& path, Timing timing,
                                  const std::stop_token& stop);

}  // namespace zkp::apps
