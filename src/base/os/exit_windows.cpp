// Windows ends all other threads before it destroys a library's statics, so no action is needed.
#include "base/os/exit.h"

namespace zkp::base {

BeforeExit::BeforeExit(std::function<void()> /*action*/) {}
BeforeExit::~BeforeExit() = default;

}  // namespace zkp::base
