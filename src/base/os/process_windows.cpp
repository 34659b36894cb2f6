#include <algorithm>
#include <cstdlib>
#include <fcntl.h>
#include <io.h>

#include "base/os/descriptor.h"
#include "base/os/for_windows.h"
#include "base/os/process.h"

namespace zkp::base {

int process_id() { return static_cast<int>(::GetCurrentProcessId()); }

std::string environment_variable(const char* name) {
  constexpr DWORD kMaxSize = 32767;  // The limit of Windows.
  std::string value(kMaxSize, '\0');
  value.resize(std::min(kMaxSize, ::GetEnvironmentVariableA(name, value.data(), kMaxSize)));
  return value;
}

void forbid_core_dumps() { ::SetErrorMode(::GetErrorMode() | SEM_NOGPFAULTERRORBOX); }

// The console belongs to the shell too, so it gets its code page back.
void prepare_standard_streams() {
  for (const int stream : {kStandardInput, kStandardOutput, kStandardError})
    ::_setmode(stream, _O_BINARY);
  for (const int stream : {kStandardOutput, kStandardError}) {
    const HANDLE console = windows::handle_of(stream);
    if (DWORD mode = 0; ::GetConsoleMode(console, &mode) != 0)
      ::SetConsoleMode(console, mode | ENABLE_VIRTUAL_TERMINAL_PROCESSING);
  }
  static const UINT kEarlierCodePage = ::GetConsoleOutputCP();
  if (::SetConsoleOutputCP(CP_UTF8) != 0)
    std::atexit([] { ::SetConsoleOutputCP(kEarlierCodePage); });
}

// _isatty() would also accept the device NUL.
bool is_terminal(int descriptor) {
  DWORD mode = 0;
  return ::GetConsoleMode(windows::handle_of(descriptor), &mode) != 0;
}

std::size_t terminal_columns(int descriptor) {
  CONSOLE_SCREEN_BUFFER_INFO screen{};
  if (::GetConsoleScreenBufferInfo(windows::handle_of(descriptor), &screen) == 0) return 0;
  return static_cast<std::size_t>(screen.srWindow.Right - screen.srWindow.Left + 1);
}

}  // namespace zkp::base
