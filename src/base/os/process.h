#pragma once

#include <algorithm>
#include <cstddef>
#include <string>

// What a process asks of the system about itself. A library must not call the functions that
// change the process.
namespace zkp::base {

int process_id();

// Returns an empty text if the variable is not set. On Windows, getenv() would miss what a program
// in another language has set.
std::string environment_variable(const char* name);

// Keeps the memory of this process out of core dumps. On Linux, it also keeps it from debuggers of
// users other than root. On Windows, a crash no longer starts the error reporting.
void forbid_core_dumps();

// Calls forbid_core_dumps() unless ZKP_CORE_DUMPS=true. REQUIRES: the process has one thread.
inline void forbid_core_dumps_by_default() {
  if (environment_variable("ZKP_CORE_DUMPS") != "true") forbid_core_dumps();
}

// Makes the standard streams behave as in POSIX: they pass bytes unchanged, and a terminal
// understands UTF-8 and escape sequences. Call it before the first output.
void prepare_standard_streams();

bool is_terminal(int descriptor);
// Returns the columns of the terminal, or 0 if the stream is no terminal or does not say.
std::size_t terminal_columns(int descriptor);

// Returns whether the variable is true, 1, yes or on, in any case.
inline bool is_switched_on(const char* variable) {
  std::string value(environment_variable(variable));
  std::ranges::transform(value, value.begin(), [](char c) {
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  });
  return value == "true" || value == "1" || value == "yes" || value == "on";
}

}  // namespace zkp::base
