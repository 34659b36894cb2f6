#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace zkp::base {

// Returns the JSON pointer (RFC 6901) of a member or an element of the value at `parent`. The name
// is escaped: the member "a/b" of "/inputs" is "/inputs/a~1b".
std::string pointer_to(std::string_view parent, std::string_view member);
std::string pointer_to(std::string_view parent, std::size_t index);

// Collects the errors in one structured input. A parser adds each error and continues, so that the
// caller learns of all errors at once. The texts must not contain input values.
class InputErrors {
 public:
  // Only the first errors are kept, so that the answer stays short. All are counted.
  static constexpr std::size_t kMaxDetails = 20;

  void add(std::string pointer, std::string detail);
  [[nodiscard]] std::size_t count() const { return count_; }

  // Returns success if there are no errors, and otherwise invalid_argument with the errors as
  // details. Its message is `subject`, which names the input, and then the first error:
  // "proof: /pi_a/0: want decimal digits".
  [[nodiscard]] Status status(std::string_view subject = {}) const;

 private:
  std::vector<ErrorDetail> details_;
  std::size_t count_ = 0;
};

// Gives an error the reason `wrong_input` and the subject `inputs`. Success is returned unchanged.
Status as_wrong_input(const Status& status);

}  // namespace zkp::base
