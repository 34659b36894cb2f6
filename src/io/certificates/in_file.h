#pragma once

#include <filesystem>
#include <utility>

#include "base/result.h"

namespace zkp::io::certificates {

// Puts the name of a file before the message of an error.
template <class T>
base::Result<T> in_file(const std::filesystem::path& file, base::Result<T> result) {
  if (result.ok()) return result;
  base::Error error = std::move(result).error();
  error.message.insert(0, file.native() + ": ");
  return error;
}

}  // namespace zkp::io::certificates
