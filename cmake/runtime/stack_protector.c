// What -fstack-protector needs on Windows. Older versions of MinGW lack it, and zig's canary is a constant.
#define _CRT_RAND_S
#include <stdint.h>
#include <stdlib.h>

uintptr_t __stack_chk_guard;

// This runs before the other constructors, when no protected function is on the stack.
__attribute__((constructor(101), no_stack_protector)) static void choose_canary(void) {
  unsigned low = 0, high = 0;
  rand_s(&low);
  rand_s(&high);
  __stack_chk_guard = (uintptr_t)high << 32 | low;
}

__attribute__((noreturn)) void __stack_chk_fail(void) { __builtin_trap(); }
