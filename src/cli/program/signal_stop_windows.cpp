// Implements SignalStop (program.h) on Windows, which starts a thread for each Ctrl+C.
#include <csignal>
#include <cstdlib>

#include "cli/program/program.h"

namespace zkp::cli {
namespace {

std::stop_source& stop_of_process() {
  static auto& stop = *new std::stop_source;  // Never freed: a signal may come during exit.
  return stop;
}

// The runtime restores the default action before it calls this, so a second signal ends the process.
void on_signal(int /*signal*/) { stop_of_process().request_stop(); }

}  // namespace

SignalStop::SignalStop() : stop_(stop_of_process()) {
  for (const int signal : {SIGINT, SIGBREAK}) std::signal(signal, on_signal);
}
SignalStop::~SignalStop() = default;

}  // namespace zkp::cli
