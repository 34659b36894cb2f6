#pragma once

#include <string>

#include "cli/output/answer.h"

namespace zkp::apps {

// The texts in a list: "a, b".
inline std::string joined(const Json& list) {
  std::string text;
  for (const Json& one : list) {
    if (one.is_string()) text += (text.empty() ? "" : ", ") + one.get<std::string>();
  }
  return text;
}

}  // namespace zkp::apps
