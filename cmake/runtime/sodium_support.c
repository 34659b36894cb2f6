// The hashes of libsodium call these functions. Its own versions would link all of that library.
#include <stdlib.h>
#include <string.h>

void sodium_memzero(void* memory, size_t size) {
  memset(memory, 0, size);
  __asm__ volatile(""
                   :
                   : "r"(memory)
                   : "memory");  // The compiler must assume that this reads them.
}

void sodium_misuse(void) { abort(); }
