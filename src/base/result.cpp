#include "base/result.h"

#include <algorithm>

namespace zkp::base {
namespace {

std::string prefix_of(Subject subject) {
  std::string prefix = name_of(subject);
  std::ranges::replace(prefix, '_', ' ');
  return prefix + ": ";
}

}  // namespace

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

Error Error::with(Reason new_reason, Subject new_subject) const {
  Error error = *this;
  error.reason = new_reason;
  if (new_subject != Subject::none) error.subject = new_subject;
  return error;
}

Error fault_in(Subject subject, Reason reason, std::string_view text, ErrorCode code) {
  return Error{code, prefix_of(subject).append(text)}.with(reason, subject);
}

std::string_view text_after_subject(const Error& error) {
  // By text: this only avoids printing the subject twice.
  const std::string prefix = prefix_of(error.subject);
  const std::string_view text = error.message;
  return text.starts_with(prefix) ? text.substr(prefix.size()) : text;
}

Error about(Subject subject, Error error) {
  if (error.code == ErrorCode::cancelled) return error;
  if (error.subject == Subject::none) error.subject = subject;
  const bool is_of_content =
      error.code == ErrorCode::invalid_argument || error.code == ErrorCode::data_loss;
  if (error.reason == Reason::none && is_of_content) error.reason = Reason::malformed;
  return error;
}

std::vector<std::string> lines_of(const Error& error) {
  // By text: this only avoids printing a line twice.
  std::vector<std::string> lines = {error.message};
  for (const auto& [pointer, detail] : error.details) {
    // "/zkey" and "zkey: has 3 bytes" name the same place.
    const bool names_place = pointer.empty() || detail.starts_with(pointer.substr(1) + ":");
    const std::string line = names_place ? detail : pointer + ": " + detail;
    if (lines.front().find(line) != std::string::npos) continue;
    if (line.find(lines.front()) != std::string::npos) {
      lines.front() = line;  // The line contains the message, and adds the place.
    } else {
      lines.push_back("  " + line);
    }
  }
  return lines;
}

}  // namespace zkp::base
