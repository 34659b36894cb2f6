// Without stdio, bzip2 calls this function if one of its assertions fails.
#include <stdlib.h>

void bz_internal_error(int code) {
  (void)code;
  abort();
}
