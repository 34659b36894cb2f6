#pragma once

#include <string>

#include "base/result.h"

namespace zkp::files {

// Puts the path before the error's message, unless the message already names a file. For vote.zkey,
// "zkey: has 3 bytes" becomes "vote.zkey: has 3 bytes".
base::Error about_file(const std::string& path, base::Error error);

}  // namespace zkp::files

// Works like ZKP_TRY, and also puts the file's path into the error.
#define ZKP_TRY_FILE(declaration, path, expression) \
  ZKP_TRY_FILE_INNER(ZKP_CONCAT(zkp_result_, __LINE__), declaration, path, expression)
#define ZKP_TRY_FILE_INNER(result, declaration, path, expression)                     \
  auto result = (expression);                                                         \
  if (!result.ok()) return ::zkp::files::about_file(path, std::move(result).error()); \
  declaration = std::move(result).value()
