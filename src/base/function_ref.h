#pragma once

#include <utility>

namespace zkp::base {

template <class Signature>
class FunctionRef;

// A reference to a lambda, like std::function_ref of C++26. It is for parameters, because it must
// not outlive the lambda. Unlike std::function, it allocates nothing and is quick to compile.
template <class Return, class... Arguments>
class FunctionRef<Return(Arguments...)> {
 public:
  template <class Function>
  FunctionRef(const Function& function)
      : function_(&function), call_([](const void* erased, Arguments... arguments) -> Return {
          return (*static_cast<const Function*>(erased))(std::forward<Arguments>(arguments)...);
        }) {}

  Return operator()(Arguments... arguments) const {
    return call_(function_, std::forward<Arguments>(arguments)...);
  }

 private:
  const void* function_;
  Return (*call_)(const void*, Arguments...);
};

}  // namespace zkp::base
