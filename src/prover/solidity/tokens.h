#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace zkp::prover::solidity {

// The words, numbers and signs of a contract, without comments, strings and layout. A number in
// `uint256(...)` stands alone. Holds views into the text.
class Tokens {
 public:
  explicit Tokens(std::string_view source);

  // What the placeholders of a pattern stand for, in their order.
  using Match = std::vector<std::string_view>;

  // The pattern is a list of tokens between spaces. `#` stands for a number, and `@` for any token.
  [[nodiscard]] std::vector<Match> find_all(std::string_view pattern) const;
  // The matches of any of these patterns, in the order of the text.
  [[nodiscard]] std::vector<Match> find_all_of(const std::vector<std::string_view>& patterns) const;
  [[nodiscard]] bool has(std::string_view pattern) const { return !find_all(pattern).empty(); }

  // Whether both have the same code, apart from their pragmas and the names of their contracts.
  [[nodiscard]] bool has_code_of(const Tokens& other) const;

 private:
  std::vector<std::string_view> tokens_;
};

}  // namespace zkp::prover::solidity
