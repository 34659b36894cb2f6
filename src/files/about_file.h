#pragma once

#include <string>

#include "base/result.h"

namespace zkp::files {

// Puts the path before the message, unless that already names a file. "zkey: has 3 bytes" about vote.zkey
// becomes "vote.zkey: has 3 bytes".
base::Error about_file(const std::string& path, base::Error error);

}  // namespace zkp::files

// ZKP_TRY for a result that depends on a file. Errors name the file.
#define ZKP_TRY_FILE(declaration, path, expression) \
  ZKP_TRY_FILE_INNER(ZKP_CONCAT(zkp_result_, __LINE__), declaration, path, expression)
#define ZKP_TRY_FILE_INNER(result, declaration, path, expression)                     \
  auto result = (expression);                                                         \
  if (!result.ok()) return ::zkp::files::about_file(path, std::move(result).error()); \
  declaration = std::move(result).value()
