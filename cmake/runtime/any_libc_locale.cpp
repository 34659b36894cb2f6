// Compiles the locales of libc++ so that they work with musl too. They would take their tables of
// characters from fields that only glibc's locales have, as in `return locale->__ctype_b;`. With
// these macros, that reads no field, and calls a function that both libraries have.
#include <ctype.h>
#include <locale.h>

#define __ctype_b __locales, *__ctype_b_loc()
#define __ctype_tolower __locales, *__ctype_tolower_loc()
#define __ctype_toupper __locales, *__ctype_toupper_loc()

#include <locale.cpp>
