// Go and Rust get random numbers from bcryptprimitives.dll, which Wine 8 lacks. This stands in for it.
#include <windows.h>
// This header needs the one above.
#include <ntsecapi.h>

__declspec(dllexport) BOOL WINAPI ProcessPrng(BYTE* bytes, SIZE_T size) {
  return RtlGenRandom(bytes, (ULONG)size);
}
