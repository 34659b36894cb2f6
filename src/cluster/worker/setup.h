#pragma once

#include "cluster/worker/machine/state_machine.h"
#include "cluster/worker/workbench.h"

namespace zkp::cluster::worker {

// Makes the key of a built-in circuit, and uploads its files to the leader.
base::Result<machine::KeyDigests> run_setup(const Workbench& bench,
                                            const statement::CircuitId& circuit,
                                            const std::stop_token& stop);

}  // namespace zkp::cluster::worker
