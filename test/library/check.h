// What the programs of this folder share. They run in a folder with circuit.zkey, circuit.wasm and
// input.json.
#ifndef CHECK_H
#define CHECK_H

#include <stdio.h>
#include <stdlib.h>

// Ends the program unless the condition holds.
#define CHECK(condition)                                                  \
  do {                                                                    \
    if (!(condition)) {                                                   \
      fprintf(stderr, "%s:%d: not %s\n", __FILE__, __LINE__, #condition); \
      exit(1);                                                            \
    }                                                                     \
  } while (0)

typedef struct File {
  char* data;
  size_t size;
} File;

static inline File read_file(const char* path) {
  FILE* const stream = fopen(path, "rb");
  CHECK(stream != NULL && fseek(stream, 0, SEEK_END) == 0);
  File file = {NULL, (size_t)ftell(stream)};
  file.data = (char*)malloc(file.size);
  rewind(stream);
  CHECK(file.data != NULL && fread(file.data, 1, file.size, stream) == file.size);
  fclose(stream);
  return file;
}

#endif
