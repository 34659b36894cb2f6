#include "bindings/node/exit.h"

#include <utility>

namespace zkp::bindings::node {
namespace {

struct ExitActions {
  std::list<std::function<void()>> actions;

  ~ExitActions() {
    for (const auto& action : actions) action();
  }
};

// exit() destroys the thread-local objects of its caller first. A function of atexit() would run
// only after the statics that were made later than it was registered.
ExitActions& exit_actions() {
  thread_local ExitActions actions;
  return actions;
}

}  // namespace

BeforeExit::BeforeExit(std::function<void()> action)
    : position_(exit_actions().actions.insert(exit_actions().actions.end(), std::move(action))) {}

BeforeExit::~BeforeExit() { exit_actions().actions.erase(position_); }

}  // namespace zkp::bindings::node
