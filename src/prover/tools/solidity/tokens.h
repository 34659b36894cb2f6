#pragma once

#include <string_view>
#include <vector>

namespace zkp::prover::tools::solidity {

// The tokens of a Solidity source: its words, numbers and punctuation, without comments and
// strings. The string of a literal hex"..." is a token, with its quotes. `uint256(NUMBER)` counts
// as the number alone. The source must outlive this object.
class SourceTokens {
 public:
  explicit SourceTokens(std::string_view source);

  // The tokens that the placeholders of a pattern have captured, in order.
  using Match = std::vector<std::string_view>;

  // Returns all matches of a pattern of tokens, in which `#` matches a number and `@` any token.
  [[nodiscard]] std::vector<Match> find_all(std::string_view pattern) const;
  // Returns the matches of any of these patterns, in the order of the text.
  [[nodiscard]] std::vector<Match> find_all_of(const std::vector<std::string_view>& patterns) const;
  [[nodiscard]] bool has(std::string_view pattern) const { return !find_all(pattern).empty(); }

  // Returns the digits of the literals hex"..." that directly follow the first match of a pattern.
  [[nodiscard]] std::vector<std::string_view> hex_literals_after(std::string_view pattern) const;

  // Returns the path in the first `import ... from "PATH"`, or an empty text.
  [[nodiscard]] std::string_view imported_path() const;

  // Returns whether both sources have the same code, apart from pragmas and what ContractOptions change.
  [[nodiscard]] bool has_code_of(const SourceTokens& other) const;

 private:
  std::vector<std::string_view> tokens_;
};

}  // namespace zkp::prover::tools::solidity
