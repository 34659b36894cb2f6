// The hashes of libsodium call these functions. Its own versions would link all of that library.
#include <stdlib.h>
#include <string.h>

void sodium_memzero(void* memory, size_t size) {
  memset(memory, 0, size);
  // The compiler must assume that this reads the memory, and so cannot leave out the zeros.
  __asm__ volatile("" : : "r"(memory) : "memory");
}

void sodium_misuse(void) { abort(); }
