#include "base/os/exit.h"

#include <utility>

namespace zkp::base {
namespace {

struct ExitActions {
  std::list<std::function<void()>> actions;

  ~ExitActions() {
    for (const auto& action : actions) action();
  }
};

// The list is thread-local because exit() destroys its caller's thread-local objects first. An
// atexit() handler would run too late for statics that were created after its registration.
ExitActions& exit_actions() {
  thread_local ExitActions actions;
  return actions;
}

}  // namespace

BeforeExit::BeforeExit(std::function<void()> action)
    : position_(exit_actions().actions.insert(exit_actions().actions.end(), std::move(action))) {}

BeforeExit::~BeforeExit() { exit_actions().actions.erase(position_); }

}  // namespace zkp::base
