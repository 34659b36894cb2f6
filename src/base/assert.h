#pragma once

// ZKP_ASSERT(condition) aborts the process if the condition is false, in every build. Use it only
// to detect bugs. For invalid input from outside, return an Error.
#define ZKP_ASSERT(condition)                                        \
  do {                                                               \
    if (!(condition)) [[unlikely]]                                   \
      ::zkp::base::assertion_failed(#condition, __FILE__, __LINE__); \
  } while (false)

namespace zkp::base {

[[noreturn]] void assertion_failed(const char* condition, const char* file, int line);

}  // namespace zkp::base
