#include "base/version/version.h"

#include "revision.h"  // written by cmake/revision.cmake

namespace zkp::base {
namespace {

// test/deploy replaces this section with `objcopy --update-section`, to get another version of
// the programs without a build. `volatile` prevents the compiler from copying the text elsewhere.
#if defined(__ELF__)
[[gnu::section(".zkp_version"), gnu::used]]
#endif
const volatile char kVersion[32] = ZKP_VERSION;

}  // namespace

std::string version() {
  std::string text;
  for (const volatile char* letter = kVersion; *letter != '\0'; ++letter) text += *letter;
  return text;
}

std::string version_line(const std::string& program) {
  const std::string revision = ZKP_REVISION;
  return program + " " + version() + (revision.empty() ? "" : " (" + revision + ")");
}

}  // namespace zkp::base
