#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "prover/math/field/field.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {

// Joins the texts and numbers that a program logs into lines. Those of one call of log() are
// separated by spaces, and a line feed ends the line.
class LogLines {
 public:
  using Listener = std::function<void(std::string_view line)>;

  // REQUIRES: `listener` outlives this object.
  explicit LogLines(const Listener& listener) : listener_(&listener) {}

  void add_text(std::string_view text) {
    constexpr std::size_t kMaxLineLength = 65536;
    if (text == "\n") {
      (*listener_)(line_);
      line_.clear();
    } else if (line_.size() < kMaxLineLength) {
      if (!line_.empty()) line_ += ' ';
      line_ += text;
    }
  }
  void add_number(const math::Uint256& number) {
    add_text(math::Fr::from_standard(number).to_decimal());
  }

 private:
  const Listener* listener_;
  std::string line_;
};

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
