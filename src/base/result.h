#pragma once

#include <new>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "base/assert.h"
#include "base/reason.h"

namespace zkp::base {

// Says why an operation failed. There are few codes, and each maps to one HTTP and one gRPC status.
enum class ErrorCode {
  invalid_argument,     // The input is wrong, and a retry does not help.
  not_found,            // There is nothing with this name.
  conflict,             // The current state does not allow the operation.
  too_large,            // Something exceeds a documented limit.
  resource_exhausted,   // A bounded queue or budget is full. Retry later.
  unavailable,          // A required service or disk does not work. Retry later.
  failed_precondition,  // A requirement, such as a circuit's constraints, is not met.
  permission_denied,
  deadline_exceeded,
  cancelled,
  data_loss,  // Stored bytes are damaged.
  internal,   // The program has a bug.
};

// Returns the code's name for logs and responses, such as "invalid_argument".
const char* name_of(ErrorCode code);

// Describes one error in a structured input, with the JSON pointer (RFC 6901) of the wrong value.
struct ErrorDetail {
  std::string pointer;
  std::string detail;
};

// Describes an expected failure. `message` tells a person what was expected and what was received,
// and never contains a secret. Programs decide by `code`, `reason` and `subject`, not by `message`.
struct Error {
  // Thousands of places make errors or pass them on. If these functions were inline, compiling
  // them there would take a sixth of the build.
  Error();
  Error(ErrorCode, const char* text);
  Error(ErrorCode, const std::string& text, Reason = Reason::none, Subject = Subject::none);
  Error(ErrorCode, const std::string& text, std::vector<ErrorDetail>);
  Error(const Error&);
  Error(Error&&) noexcept;
  Error& operator=(const Error&);
  Error& operator=(Error&&) noexcept;
  ~Error();

  ErrorCode code = ErrorCode::internal;
  std::string message;
  std::vector<ErrorDetail> details;
  // If set, clients get this text instead of `message`, which then names something internal.
  std::string for_clients;
  Reason reason = Reason::none;
  Subject subject = Subject::none;
  // Whether the message begins with the path of a file.
  bool names_file = false;

  // Returns a copy with this reason, and with this subject unless that is `none`.
  [[nodiscard]] Error with(Reason new_reason, Subject new_subject = Subject::none) const;
  [[nodiscard]] Error with_text_for_clients(std::string_view text) const;
  [[nodiscard]] const std::string& text_for_clients() const {
    return for_clients.empty() ? message : for_clients;
  }
};

// Returns an error about a file's content, with a message such as "zkey: has 3 bytes".
Error fault_in(Subject subject, Reason reason, std::string_view text,
               ErrorCode code = ErrorCode::invalid_argument);
// Returns the message without the subject that fault_in() has put before it.
std::string_view text_after_subject(const Error& error);

// Attributes an error to the file `subject`, unless it has a subject or is a cancellation. If it
// has no reason, invalid_argument and data_loss get the reason `malformed`.
Error about(Subject subject, Error error);

// Returns the message, followed by the details that it does not already contain.
std::vector<std::string> lines_of(const Error& error);

// Holds either a value or an Error. Reading the absent one is a bug, and fails an assertion.
// It is a plain union, because std::variant takes several times as long to compile.
template <class T>
class [[nodiscard]] Result {
 public:
  Result(T value) : value_(std::move(value)), ok_(true) {}
  Result(const Error& error) : error_(error), ok_(false) {}
  Result(Error&& error) : error_(std::move(error)), ok_(false) {}

  Result(const Result& other)
    requires std::is_copy_constructible_v<T>
  {
    construct_from(other);
  }
  Result(Result&& other) noexcept(std::is_nothrow_move_constructible_v<T>) {
    construct_from(std::move(other));
  }
  Result& operator=(Result other) {
    static_assert(std::is_nothrow_move_constructible_v<T>, "an exception would leave it empty");
    destroy();
    construct_from(std::move(other));
    return *this;
  }
  ~Result() { destroy(); }

  [[nodiscard]] bool ok() const { return ok_; }
  explicit operator bool() const { return ok_; }

  T& value() & {
    ZKP_ASSERT(ok_);
    return value_;
  }
  const T& value() const& {
    ZKP_ASSERT(ok_);
    return value_;
  }
  T&& value() && {
    ZKP_ASSERT(ok_);
    return std::move(value_);
  }
  T& operator*() & { return value(); }
  const T& operator*() const& { return value(); }
  T&& operator*() && { return std::move(*this).value(); }
  T* operator->() { return &value(); }
  const T* operator->() const { return &value(); }

  const Error& error() const& {
    ZKP_ASSERT(!ok_);
    return error_;
  }
  Error&& error() && {
    ZKP_ASSERT(!ok_);
    return std::move(error_);
  }

 private:
  template <class Other>
  void construct_from(Other&& other) {
    ok_ = other.ok_;
    if (ok_) {
      new (static_cast<void*>(&value_)) T(std::forward<Other>(other).value_);
    } else {
      new (&error_) Error(std::forward<Other>(other).error_);
    }
  }
  void destroy() { ok_ ? value_.~T() : error_.~Error(); }

  union {
    std::remove_const_t<T> value_;
    Error error_;
  };
  bool ok_;
};

// Holds either success without a value, or an Error.
template <>
class [[nodiscard]] Result<void> {
 public:
  Result() : error_(std::nullopt) {}
  Result(const Error& error) : error_(error) {}
  Result(Error&& error) : error_(std::move(error)) {}

  [[nodiscard]] bool ok() const { return !error_.has_value(); }
  explicit operator bool() const { return ok(); }

  const Error& error() const& {
    ZKP_ASSERT(!ok());
    return *error_;
  }
  Error&& error() && {
    ZKP_ASSERT(!ok());
    return *std::move(error_);
  }

 private:
  std::optional<Error> error_;
};

using Status = Result<void>;

template <class T>
Result<T> about(Subject subject, Result<T> result) {
  if (result.ok()) return result;
  return about(subject, std::move(result).error());
}

}  // namespace zkp::base

#define ZKP_CONCAT_INNER(a, b) a##b
#define ZKP_CONCAT(a, b) ZKP_CONCAT_INNER(a, b)

// ZKP_TRY(auto value, expression) declares the value of a Result, or returns its Error.
#define ZKP_TRY(declaration, expression) \
  ZKP_TRY_INNER(ZKP_CONCAT(zkp_result_, __LINE__), declaration, expression)
#define ZKP_TRY_INNER(result, declaration, expression) \
  auto result = (expression);                          \
  if (!result.ok()) return std::move(result).error();  \
  declaration = std::move(result).value()

// ZKP_CHECK(expression) returns the Error of a Result, if it has one. Its value is not used.
#define ZKP_CHECK(expression)                                                                \
  do {                                                                                       \
    if (auto zkp_check = (expression); !zkp_check.ok()) return std::move(zkp_check).error(); \
  } while (false)
