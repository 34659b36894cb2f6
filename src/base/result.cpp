#include "base/result.h"

namespace zkp::base {

const char* name_of(ErrorCode code) {
  switch (code) {
    case ErrorCode::invalid_argument:
      return "invalid_argument";
    case ErrorCode::not_found:
      return "not_found";
    case ErrorCode::conflict:
      return "conflict";
    case ErrorCode::too_large:
      return "too_large";
    case ErrorCode::resource_exhausted:
      return "resource_exhausted";
    case ErrorCode::unavailable:
      return "unavailable";
    case ErrorCode::failed_precondition:
      return "failed_precondition";
    case ErrorCode::permission_denied:
      return "permission_denied";
    case ErrorCode::deadline_exceeded:
      return "deadline_exceeded";
    case ErrorCode::cancelled:
      return "cancelled";
    case ErrorCode::data_loss:
      return "data_loss";
    case ErrorCode::internal:
      return "internal";
  }
  return "internal";
}

std::vector<std::string> lines_of(const Error& error) {
  std::vector<std::string> lines = {error.message};
  for (const auto& [pointer, detail] : error.details) {
    // "/zkey" and "zkey: has 3 bytes" name the same place.
    const bool names_place = pointer.empty() || detail.starts_with(pointer.substr(1) + ":");
    const std::string line = names_place ? detail : pointer + ": " + detail;
    if (lines.front().find(line) != std::string::npos) continue;
    if (line.find(lines.front()) != std::string::npos) {
      lines.front() = line;  // says the same, and where
    } else {
      lines.push_back("  " + line);
    }
  }
  return lines;
}

}  // namespace zkp::base
