// Compiles libc++'s operations on files for Windows so that they find long paths, as our own calls
// do. Otherwise such a file would seem to be missing, and zkp would replace it without its checks.
#include "base/os/for_windows.h"

#define FULL_NAME(path) zkp::base::windows::full_name(path).c_str()
#define CreateDirectoryW(path, ...) CreateDirectoryW(FULL_NAME(path), __VA_ARGS__)
#define CreateFileW(path, ...) CreateFileW(FULL_NAME(path), __VA_ARGS__)
#define FindFirstFileW(path, ...) FindFirstFileW(FULL_NAME(path), __VA_ARGS__)

#include <filesystem/directory_iterator.cpp>
#include <filesystem/operations.cpp>
