#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace zkp::base {

// The JSON pointer (RFC 6901) of a member or an element of the value at `parent`. Escapes the name:
// member "a/b" of "/inputs" is "/inputs/a~1b".
std::string pointer_to(std::string_view parent, std::string_view member);
std::string pointer_to(std::string_view parent, std::size_t index);

// The errors of one structured input. A reader adds each error and goes on, so that the caller
// learns of all of them at once. Neither details nor subjects contain input values.
class InputErrors {
 public:
  // Only the first errors are kept, so that the answer stays short. All are counted.
  static constexpr std::size_t kMaxDetails = 20;

  void add(std::string pointer, std::string detail);
  [[nodiscard]] std::size_t count() const { return count_; }

  // Success if there are no errors, otherwise invalid_argument with the errors as its details. The
  // message shows the first one, after the subject: "proof: /pi_a/0: want decimal digits".
  [[nodiscard]] Status status(std::string_view subject = {}) const;

 private:
  std::vector<ErrorDetail> details_;
  std::size_t count_ = 0;
};

// Says that an error is in the inputs of a circuit.
Status as_wrong_input(const Status& status);

}  // namespace zkp::base
