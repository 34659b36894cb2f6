// Starts the program that has the launcher's own name, with the C library and the other libraries
// that it was built with. So the program runs on any Linux distribution. packaging/tree describes
// the folders, and defines LOADER, the loader's name. Linked statically.
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

// Distributions keep their certificate authorities in different places. This OpenSSL knows only
// Debian's.
static void find_authorities(void) {
  static const char* const files[] = {
      "/etc/ssl/certs/ca-certificates.crt",  // Debian, Ubuntu, Arch
      "/etc/pki/tls/certs/ca-bundle.crt",    // Fedora, Red Hat
      "/etc/ssl/ca-bundle.pem",              // openSUSE
      "/etc/ssl/cert.pem",                   // Alpine
  };
  if (getenv("SSL_CERT_FILE") != NULL || getenv("SSL_CERT_DIR") != NULL) return;
  for (size_t i = 0; i < sizeof files / sizeof *files; ++i) {
    if (access(files[i], R_OK) != 0) continue;
    setenv("SSL_CERT_FILE", files[i], 0);
    return;
  }
}

int main(int argc, char** argv) {
  char self[PATH_MAX], folder[2 * PATH_MAX], loader[3 * PATH_MAX], program[3 * PATH_MAX];
  const ssize_t length = readlink("/proc/self/exe", self, sizeof self - 1);
  if (length < 0) {
    fprintf(stderr, "%s: cannot read /proc/self/exe: %s\n", argv[0], strerror(errno));
    return 1;
  }
  self[length] = '\0';
  char* const name = strrchr(self, '/') + 1;
  name[-1] = '\0';

  // In bin/, or beside the loader.
  snprintf(folder, sizeof folder, "%s", self);
  snprintf(loader, sizeof loader, "%s/" LOADER, folder);
  if (access(loader, X_OK) != 0) {
    snprintf(folder, sizeof folder, "%s/../lib/zkp", self);
    snprintf(loader, sizeof loader, "%s/" LOADER, folder);
  }
  snprintf(program, sizeof program, "%s/programs/%s", folder, name);
  find_authorities();

  char** const arguments = calloc((size_t)argc + 6, sizeof *arguments);
  if (arguments == NULL) return 1;
  arguments[0] = argv[0];
  arguments[1] = "--library-path";
  arguments[2] = folder;
  arguments[3] = "--argv0";  // Under the name snarkjs, zkp behaves differently.
  arguments[4] = argv[0];
  arguments[5] = program;
  memcpy(arguments + 6, argv + 1, (size_t)argc * sizeof *arguments);
  execv(loader, arguments);
  fprintf(stderr, "%s: %s: %s\n", argv[0], loader, strerror(errno));
  return 1;
}
