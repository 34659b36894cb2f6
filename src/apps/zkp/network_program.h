#pragma once

// Passes commands on to the program zkp-network.
namespace zkp::apps {

// Returns whether zkp-network carries out the command that `argv` selects.
bool is_network_command(int argc, char** argv);

// Replaces this process by zkp-network, the program next to this one, with the same arguments. If
// that fails, it prints an error and returns the exit status.
int become_network_program(char** argv);

}  // namespace zkp::apps
