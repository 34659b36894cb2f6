// Loads the library that the argument names, proves on a thread, and unloads it. Then the thread
// and the process must end normally, although their destructors may be in the library.
#define _POSIX_C_SOURCE 200809L
#include <dlfcn.h>
#include <pthread.h>
#include <zkp.h>

#include "check.h"

#define CALL(function) ((__typeof__(&function))dlsym(library, #function))

static void* prove_and_unload(void* path) {
  void* const library = dlopen(path, RTLD_NOW | RTLD_LOCAL);
  CHECK(library != NULL);
  const File inputs = read_file("input.json");
  zkp_key* key;
  zkp_program* program;
  CHECK(!CALL(zkp_key_open)("circuit.zkey", NULL, &key));
  CHECK(!CALL(zkp_program_open)("circuit.wasm", NULL, &program));
  for (int i = 0; i < 2; ++i) {  // the second one starts a translation
    zkp_buffer *proof, *signals;
    CHECK(!CALL(zkp_full_prove)(key, program, inputs.data, inputs.size, NULL, &proof, &signals));
    CALL(zkp_buffer_free)(proof);
    CALL(zkp_buffer_free)(signals);
  }
  CALL(zkp_program_free)(program);
  CALL(zkp_key_free)(key);
  CHECK(dlclose(library) == 0);
  return NULL;
}

int main(int argc, char** argv) {
  CHECK(argc == 2);
  for (int i = 0; i < 2; ++i) {
    pthread_t thread;
    CHECK(pthread_create(&thread, NULL, prove_and_unload, argv[1]) == 0);
    CHECK(pthread_join(thread, NULL) == 0);
  }
  prove_and_unload(argv[1]);
  return 0;
}
