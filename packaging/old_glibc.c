// Defines what the headers of a newer glibc refer to, and glibc 2.28 lacks. See packaging/link.
#include <stdlib.h>

#pragma GCC visibility push(hidden)

// libstdc++ uses atomic instructions for shared pointers unless this variable is set.
char __libc_single_threaded = 0;

// The functions of glibc 2.38 also take the prefix 0b, which no caller of ours passes.
long __isoc23_strtol(const char* text, char** end, int base) { return strtol(text, end, base); }
long long __isoc23_strtoll(const char* text, char** end, int base) {
  return strtoll(text, end, base);
}
unsigned long __isoc23_strtoul(const char* text, char** end, int base) {
  return strtoul(text, end, base);
}
unsigned long long __isoc23_strtoull(const char* text, char** end, int base) {
  return strtoull(text, end, base);
}

#pragma GCC visibility pop
