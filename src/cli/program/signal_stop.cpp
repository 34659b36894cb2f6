// Implements SignalStop (program.h) with POSIX signals.
#include <cstdlib>
#include <string_view>
#include <unistd.h>

#include "cli/program/program.h"

namespace zkp::cli {
namespace {

// The system sends SIGBUS with BUS_ADRERR if a mapped file was truncated or its disk fails. Other
// causes are bugs or broken memory, and end the process as if there were no handler.
void explain_lost_file(int signal, siginfo_t* info, void* /*context*/) {
  if (info->si_code != BUS_ADRERR) {
    std::signal(signal, SIG_DFL);
    std::raise(signal);  // The signal takes effect when the handler returns.
    return;
  }
  constexpr std::string_view kMessage =
      "a file cannot be read any more: it was truncated while it was in use, or its disk fails\n";
  [[maybe_unused]] const ssize_t written = ::write(STDERR_FILENO, kMessage.data(), kMessage.size());
  std::_Exit(EXIT_FAILURE);
}

}  // namespace

SignalStop::SignalStop() {
  struct sigaction lost_file{};
  lost_file.sa_sigaction = explain_lost_file;
  lost_file.sa_flags = SA_SIGINFO;
  sigaction(SIGBUS, &lost_file, nullptr);
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGINT);
  sigaddset(&signals, SIGTERM);
  sigaddset(&signals, SIGUSR1);  // The destructor sends it to end the thread.
  pthread_sigmask(SIG_BLOCK, &signals, nullptr);
  thread_ = std::thread([this, signals] {
    int signal = 0;
    sigwait(&signals, &signal);
    stop_.request_stop();
    if (!is_ending_) sigwait(&signals, &signal);
    if (!is_ending_) std::_Exit(128 + signal);
  });
}

SignalStop::~SignalStop() {
  is_ending_ = true;
  pthread_kill(thread_.native_handle(), SIGUSR1);
  thread_.join();
}

}  // namespace zkp::cli
