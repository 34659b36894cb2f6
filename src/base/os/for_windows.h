#pragma once

// Includes the interface of Windows, for the files x_windows.cpp of this folder.
#define WIN32_LEAN_AND_MEAN
#include <filesystem>
#include <string>
#include <windows.h>

namespace zkp::base::windows {

// Returns the handle of an open descriptor, which keeps owning it.
HANDLE handle_of(int descriptor);

// Sets errno to the value that is closest to GetLastError(), and returns false.
bool fail_with_last_error();

// Returns the name by which Windows finds the file, even if it has more than MAX_PATH characters.
std::wstring full_name(const std::filesystem::path& path);

// Returns a function that the program around this library exports, or null.
inline FARPROC function_of_host(const char* name) {
  return ::GetProcAddress(::GetModuleHandleW(nullptr), name);
}

// Holds security attributes that give access only to the user of this process.
class OwnerOnly {
 public:
  OwnerOnly();
  OwnerOnly(const OwnerOnly&) = delete;
  OwnerOnly& operator=(const OwnerOnly&) = delete;
  ~OwnerOnly() { ::LocalFree(attributes_.lpSecurityDescriptor); }

  // Returns null, and sets the last error, if Windows has not named the user.
  SECURITY_ATTRIBUTES* get() {
    return attributes_.lpSecurityDescriptor == nullptr ? nullptr : &attributes_;
  }

 private:
  SECURITY_ATTRIBUTES attributes_{sizeof attributes_, nullptr, FALSE};
};

}  // namespace zkp::base::windows
