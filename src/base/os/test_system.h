#pragma once

#include <cstdlib>
#include <filesystem>
#include <string>

#include "base/assert.h"

#if defined(_WIN32)
#include "base/os/for_windows.h"
#else
#include <sys/mman.h>
#endif

// Gives tests what differs between systems. Those for Windows run under Wine, which has a shell.
namespace zkp::base {

#if defined(_WIN32)
inline constexpr bool kIsWindows = true;

template <class Function>
Function* function_of_wine(const wchar_t* library, const char* name) {
  const FARPROC function = ::GetProcAddress(::GetModuleHandleW(library), name);
  ZKP_ASSERT(function != nullptr);
  return reinterpret_cast<Function*>(function);
}

// Runs a command of the shell in this folder, and returns whether it has succeeded.
inline bool run_in_shell(const std::filesystem::path& folder, const std::string& command) {
  const auto unix_name =
      function_of_wine<char*(const wchar_t*)>(L"kernel32", "wine_get_unix_file_name");
  const std::string line = "cd '" + std::string(unix_name(folder.c_str())) + "' && " + command;
  const char* const words[] = {"/bin/sh", "-c", line.c_str(), nullptr};
  return function_of_wine<long(const char* const*, int)>(L"ntdll", "__wine_unix_spawnvp")(words,
                                                                                          1) == 0;
}

// This is what programs in other languages do, and getenv() would not see it.
inline void set_variable(const char* name, const char* value) {
  ::SetEnvironmentVariableA(name, value);
}

// Makes whole pages read-only, or unreadable.
inline bool protect_pages(void* pages, std::size_t size_bytes, bool is_readable) {
  DWORD earlier = 0;
  return ::VirtualProtect(pages, size_bytes, is_readable ? PAGE_READONLY : PAGE_NOACCESS, &earlier);
}
#else
inline constexpr bool kIsWindows = false;

inline bool run_in_shell(const std::filesystem::path& folder, const std::string& command) {
  return std::system(("cd '" + folder.string() + "' && " + command).c_str()) == 0;
}

inline void set_variable(const char* name, const char* value) { ::setenv(name, value, 1); }

inline bool protect_pages(void* pages, std::size_t size_bytes, bool is_readable) {
  return ::mprotect(pages, size_bytes, is_readable ? PROT_READ : PROT_NONE) == 0;
}
#endif

}  // namespace zkp::base
