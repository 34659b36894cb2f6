#pragma once

// Includes the interface of Windows, for the files x_windows.cpp of this folder.
#define WIN32_LEAN_AND_MEAN
#include <algorithm>
#include <filesystem>
#include <string>
#include <windows.h>

namespace zkp::base::windows {

// Returns the handle of an open descriptor, which keeps owning it.
HANDLE handle_of(int descriptor);

// Sets errno to the value that is closest to GetLastError(), and returns false.
bool fail_with_last_error();

// Returns the name by which Windows finds the file, even if it has more than MAX_PATH characters.
inline std::wstring full_name(const std::filesystem::path& path) {
  constexpr std::size_t kMaxShortName = MAX_PATH - 13;  // The limit for the names of folders.
  const DWORD room = ::GetFullPathNameW(path.c_str(), 0, nullptr, nullptr);
  if (room <= kMaxShortName) return path.native();
  std::wstring full(room, L'\0');
  full.resize(std::min(room, ::GetFullPathNameW(path.c_str(), room, full.data(), nullptr)));
  if (full.starts_with(LR"(\\?\)") || full.starts_with(LR"(\\.\)")) return full;
  return full.starts_with(LR"(\\)") ? LR"(\\?\UNC)" + full.substr(1) : LR"(\\?\)" + full;
}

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

  // Returns null, and sets the last error, if the attributes could not be made.
  SECURITY_ATTRIBUTES* get() {
    return attributes_.lpSecurityDescriptor == nullptr ? nullptr : &attributes_;
  }

 private:
  SECURITY_ATTRIBUTES attributes_{sizeof attributes_, nullptr, FALSE};
};

}  // namespace zkp::base::windows
