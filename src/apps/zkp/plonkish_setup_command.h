#pragma once

#include "cli/command/command.h"
#include "prover/systems/plonkish/system.h"

namespace zkp::apps {

// `zkp plonk setup` or `zkp fflonk setup`. REQUIRES: `system` and `chosen` outlive the command.
void add_plonkish_setup_command(CLI::App& group, Chosen& chosen,
                                const prover::plonkish::System& system);

}  // namespace zkp::apps
