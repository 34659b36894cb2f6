// Compiles the paths of libc++ for Windows so that their text is UTF-8, as it is on other systems.
// libc++ would use the code page of the program around the library, which may lack the letters.
// Text that is not valid gets replacement characters, and so names a missing file.
#include <windows.h>

#define MultiByteToWideChar(page, flags, ...) MultiByteToWideChar(CP_UTF8, 0, __VA_ARGS__)
#define WideCharToMultiByte(page, flags, from, from_size, to, to_size, ...) \
  WideCharToMultiByte(CP_UTF8, 0, from, from_size, to, to_size, nullptr, nullptr)

#include <filesystem/path.cpp>
