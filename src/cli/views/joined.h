#pragma once

#include <string>

#include "cli/output/answer.h"

namespace zkp::apps {

// Joins the strings in a JSON list with commas, as in "a, b".
inline std::string joined(const Json& list) {
  std::string text;
  for (const Json& one : list) {
    if (one.is_string()) text += (text.empty() ? "" : ", ") + one.get<std::string>();
  }
  return text;
}

}  // namespace zkp::apps
