#include "base/result.h"

#include <algorithm>
#include <array>

namespace zkp::base {
namespace {

std::string prefix_of(Subject subject) {
  std::string prefix = name_of(subject);
  std::ranges::replace(prefix, '_', ' ');
  return prefix + ": ";
}

}  // namespace

const char* name_of(ErrorCode code) {
  static constexpr std::array kNames = {
      "invalid_argument",    "not_found",          "conflict",
      "too_large",           "resource_exhausted", "unavailable",
      "failed_precondition", "permission_denied",  "deadline_exceeded",
      "cancelled",           "data_loss",          "internal"};
  static_assert(kNames.size() == static_cast<std::size_t>(ErrorCode::internal) + 1);
  return kNames.at(static_cast<std::size_t>(code));
}

Error::Error() = default;
Error::Error(ErrorCode new_code, const char* text) : code(new_code), message(text) {}
Error::Error(ErrorCode new_code, const std::string& text, Reason new_reason, Subject new_subject)
    : code(new_code), message(text), reason(new_reason), subject(new_subject) {}
Error::Error(ErrorCode new_code, const std::string& text, std::vector<ErrorDetail> new_details)
    : code(new_code), message(text), details(std::move(new_details)) {}
Error::Error(const Error&) = default;
Error::Error(Error&&) noexcept = default;
Error& Error::operator=(const Error&) = default;
Error& Error::operator=(Error&&) noexcept = default;
Error::~Error() = default;

Error Error::with_text_for_clients(std::string_view text) const {
  Error error = *this;
  error.for_clients = text;
  return error;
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
  const bool is_about_content =
      error.code == ErrorCode::invalid_argument || error.code == ErrorCode::data_loss;
  if (error.reason == Reason::none && is_about_content) error.reason = Reason::malformed;
  return error;
}

std::vector<std::string> lines_of(const Error& error) {
  // By text: this only avoids printing a line twice.
  std::vector<std::string> lines = {error.message};
  for (const auto& [pointer, detail] : error.details) {
    // "/zkey" and "zkey: has 3 bytes" name the same place.
    const bool names_place = pointer.empty() || detail.starts_with(pointer.substr(1) + ":");
    const std::string line = names_place ? detail : pointer + ": " + detail;
    const bool is_named_file =
        error.names_file && pointer == std::string("/") + name_of(error.subject);
    if (lines.front().contains(is_named_file ? detail : line)) continue;
    if (line.contains(lines.front())) {
      lines.front() = line;  // The line contains the message, and adds the place.
    } else {
      lines.push_back("  " + line);
    }
  }
  return lines;
}

}  // namespace zkp::base
