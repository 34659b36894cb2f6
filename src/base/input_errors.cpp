#include "base/input_errors.h"

#include <fmt/format.h>

#include "base/shortened.h"

namespace zkp::base {

std::string pointer_to(std::string_view parent, std::string_view member) {
  constexpr std::size_t kMaxMemberBytes = 200;
  std::string pointer(parent);
  pointer += '/';
  for (const char c : shortened(member, kMaxMemberBytes)) {
    if (c == '~') {
      pointer += "~0";
    } else if (c == '/') {
      pointer += "~1";
    } else {
      pointer += c;
    }
  }
  return pointer;
}

std::string pointer_to(std::string_view parent, std::size_t index) {
  return fmt::format("{}/{}", parent, index);
}

void InputErrors::add(std::string pointer, std::string detail) {
  ++count_;
  if (details_.size() < kMaxDetails) details_.push_back({std::move(pointer), std::move(detail)});
}

Status InputErrors::status(std::string_view subject) const {
  if (count_ == 0) return {};
  std::string message;
  for (const std::string_view place : {subject, std::string_view(details_[0].pointer)}) {
    if (!place.empty()) message += fmt::format("{}: ", place);
  }
  message += details_[0].detail;
  if (count_ > 1) message += fmt::format(" (the first of {} errors)", count_);
  return Error{ErrorCode::invalid_argument, message, details_};
}

Status as_wrong_input(const Status& status) {
  return status.ok() ? status : status.error().with(Reason::wrong_input, Subject::inputs);
}

}  // namespace zkp::base
