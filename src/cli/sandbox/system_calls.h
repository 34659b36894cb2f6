#pragma once

namespace zkp::apps {

struct SystemCalls {
  bool udp = false;  // for name servers
};

// Leaves this thread, and threads that it starts, only the system calls that a prover needs. It can
// no longer start a process or a program, make memory executable, inspect or signal other processes,
// or open a socket that is neither TCP nor, if allowed, UDP. All other calls fail as if the kernel did
// not have them (ENOSYS), because libraries then use older ones. False if there is no seccomp.
// REQUIRES: no_new_privs is set.
bool restrict_system_calls(const SystemCalls& allowed);

}  // namespace zkp::apps
