// Calls the destructors of thread_local objects on Windows, except while the process ends. Windows
// has killed the other threads by then, and oneTBB's destructor could wait for a lock of theirs.
#include <stdlib.h>
#include <windows.h>

typedef struct Destructor {
  void (*function)(void*);
  void* object;
  struct Destructor* earlier;
} Destructor;

static DWORD slot;  // It holds each thread's latest destructor.
static BOOLEAN (*is_process_ending)(void);

static void WINAPI on_thread_exit(void* latest) {
  if (is_process_ending()) return;
  for (Destructor *next, *destructor = latest; destructor != NULL; destructor = next) {
    next = destructor->earlier;
    destructor->function(destructor->object);
    free(destructor);
  }
}

__attribute__((constructor(102))) static void prepare_thread_exit(void) {
  is_process_ending = (void*)GetProcAddress(GetModuleHandleW(L"ntdll"), "RtlDllShutdownInProgress");
  slot = FlsAlloc(on_thread_exit);
}

int __cxa_thread_atexit(void (*function)(void*), void* object, void* library) {
  Destructor* const destructor = malloc(sizeof *destructor);
  if (destructor == NULL) return -1;
  *destructor = (Destructor){function, object, FlsGetValue(slot)};
  return FlsSetValue(slot, destructor) ? 0 : -1;
}
