#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace zkp::ceremony {

// All long hexadecimal numbers in what a program has printed or a person has written, in lower case.
struct HashesInText {
  std::vector<std::string> hashes;  // They have the 128 digits of a contribution's hash.
  // These have another length, or the text says that they are the hashes of other things.
  std::vector<std::string> others;
};

// A number may be split into groups or lines. Fails with invalid_argument if one is nearly a hash, or
// if it is not clear where a hash begins.
base::Result<HashesInText> find_hashes(std::string_view text);

}  // namespace zkp::ceremony
