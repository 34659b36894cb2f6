#pragma once

namespace zkp::cluster::worker {

struct SystemCalls {
  bool udp = false;  // Queries to name servers need UDP.
};

// Limits this thread, and the threads that it starts, to the system calls that a prover needs. It
// can no longer start a process or a program, make memory executable, inspect or signal other
// processes, or open sockets other than TCP and, if allowed, UDP. Forbidden calls fail with ENOSYS,
// so that libraries fall back to older calls. Returns false if the kernel has no seccomp.
// REQUIRES: no_new_privs is set.
bool restrict_system_calls(const SystemCalls& allowed);

}  // namespace zkp::cluster::worker
