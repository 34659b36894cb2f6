// One library for Linux links with glibc and with musl. It is compiled with the headers of glibc, and
// these are the functions of libc++ that musl lacks, or defines differently.
#include <stddef.h>

long long strtoll(const char* text, char** end, int base);
unsigned long long strtoull(const char* text, char** end, int base);
int __xpg_strerror_r(int number, char* text, size_t size);

// libc++ passes only the locale "C", in which these read the same digits as in any other.
long long strtoll_l(const char* text, char** end, int base, void* locale) {
  return strtoll(text, end, base);
}
unsigned long long strtoull_l(const char* text, char** end, int base, void* locale) {
  return strtoull(text, end, base);
}

// glibc's version returns the text, as libc++ expects here, but musl's returns an error's number.
char* strerror_r(int number, char* text, size_t size) {
  text[0] = '\0';
  __xpg_strerror_r(number, text, size);
  return text;
}
