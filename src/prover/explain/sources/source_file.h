#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace zkp::prover::explain {

// A .circom file, read just far enough to find its includes, templates, functions and statements. Any
// text is accepted.
class SourceFile {
 public:
  struct Token {
    std::uint32_t start = 0, size = 0, line = 0;
  };
  // A template or a function. Its tokens are those from `first` to before `end`.
  struct Definition {
    std::string name;
    bool is_function = false;
    std::size_t first = 0, end = 0;
  };
  // Where a component gets its template.
  struct Instantiation {
    std::string template_name;
    std::uint32_t line = 0;
  };
  // A statement with `===`, `<==` or `==>`.
  struct Constraint {
    std::uint32_t line = 0;
    std::set<std::string_view> words;
    std::vector<std::string_view> tokens;
  };

  static constexpr std::size_t kMaxBytes = 64 << 20;

  // Reads no more than kMaxBytes of the text. `is_newer` tells that the file was written after
  // circom's files.
  SourceFile(std::string path, std::string text, bool is_newer = false);

  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] bool is_newer() const { return is_newer_; }
  [[nodiscard]] std::span<const std::string> includes() const { return includes_; }
  [[nodiscard]] std::span<const Definition> definitions() const { return definitions_; }
  // Returns the template of `component main`, or nothing.
  [[nodiscard]] const std::string& main_template() const { return main_template_; }

  [[nodiscard]] bool contains(const Definition& definition, std::uint32_t line) const;
  // Tells whether a statement that begins in this line has the token, such as "===".
  [[nodiscard]] bool has_token(std::uint32_t line, std::string_view wanted) const;
  // `component` has no indices. There is no result unless the component gets exactly one template.
  [[nodiscard]] std::optional<Instantiation> instantiation(const Definition& parent,
                                                           std::string_view component) const;
  [[nodiscard]] std::vector<Constraint> constraints(const Definition& definition) const;
  // Returns the line in printable ASCII, without the spaces around it. A very long one is shortened.
  [[nodiscard]] std::string text_of_line(std::uint32_t line) const;
  // The same, but if a statement goes on in the next lines, its rest is added.
  [[nodiscard]] std::string text_of_statement(std::uint32_t line) const;

 private:
  void split_into_tokens();
  void find_definitions();
  // The result is empty beyond the last token.
  [[nodiscard]] std::string_view token(std::size_t index) const;
  // Returns the index after the bracket that closes the one at `index`.
  [[nodiscard]] std::size_t after_brackets(std::size_t index, std::string_view close) const;

  std::string path_, text_;
  bool is_newer_;
  std::vector<Token> tokens_;
  std::vector<std::string> includes_;
  std::vector<Definition> definitions_;
  std::string main_template_;
};

}  // namespace zkp::prover::explain
