// The static library for Linux has its own unwinder, which finds its tables by the program's header
// PT_GNU_EH_FRAME. `gcc -static` and musl-gcc write none. In such a program, this file registers the
// tables, or else the library could not catch its exceptions.
#define _GNU_SOURCE
#include <link.h>
#include <stddef.h>
#include <stdint.h>

// cmake/combine renames this empty section to .eh_frame, just before our tables. A label in the tables
// themselves would get lost, because linkers rewrite them.
__asm__(".pushsection .marker, \"a\"\n.p2align 2\nunwind_tables:\n.popsection");
extern const uint32_t unwind_tables[] __attribute__((visibility("hidden")));
void __unw_add_dynamic_fde(uintptr_t record);

// Returns 1 for the module that has our tables and that header, which ends the search.
static int has_header(struct dl_phdr_info* module, size_t size, void* unused) {
  int has_tables = 0, has_index = 0;
  for (int i = 0; i < module->dlpi_phnum; ++i) {
    const ElfW(Phdr)* const header = &module->dlpi_phdr[i];
    const uintptr_t offset = (uintptr_t)unwind_tables - module->dlpi_addr - header->p_vaddr;
    has_tables |= header->p_type == PT_LOAD && offset < header->p_memsz;
    has_index |= header->p_type == PT_GNU_EH_FRAME;
  }
  return has_tables && has_index;
}

// A record begins with its size in bytes, and the last one has the size 0. If its second word is 0,
// it describes no function (Linux Standard Base, Core Specification, section 10.6).
__attribute__((constructor)) static void register_tables(void) {
  if (dl_iterate_phdr(has_header, NULL) != 0) return;
  for (const uint32_t* record = unwind_tables; record[0] != 0; record += 1 + record[0] / 4) {
    if (record[1] != 0) __unw_add_dynamic_fde((uintptr_t)record);
  }
}
