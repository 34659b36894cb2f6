#pragma once

#include <filesystem>
#include <string>

#include "base/os/new_file.h"
#include "files/kind.h"

// Which files a command may replace. Arguments in the wrong order must not destroy a ceremony.
namespace zkp::apps {

// A file that a command writes.
struct Output {
  std::string path;  // "-": standard output
  files::Kind kind = files::Kind::unknown;
  unsigned mode = base::kPublicFileMode;
  bool is_verification_key = false;
};

// The file of a circom project that this name promises: ptau for "pot.ptau.gz". Otherwise unknown.
files::Kind kind_by_name(const std::filesystem::path& path);

// conflict if the regular file at the output's path is hard to get back, and of another kind.
base::Status check_replaceable(const Output& output);

}  // namespace zkp::apps
