#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace zkp::prover::tools::explain {

// A .circom file, parsed just enough to find includes, definitions and statements. Any text parses.
class SourceFile {
 public:
  struct Token {
    std::uint32_t start = 0, size = 0, line = 0;
  };
  // A template or a function. Its tokens are those in the range [first, end).
  struct Definition {
    std::string name;
    bool is_function = false;
    std::size_t first = 0, end = 0;
  };
  // The statement that assigns a template to a component.
  struct Instantiation {
    std::string template_name;
    std::uint32_t line = 0;
  };
  // A statement with `===`, `<==` or `==>`.
  struct Constraint {
    std::uint32_t line = 0;
    std::set<std::string_view> words;  // The distinct tokens.
    std::vector<std::string_view> tokens;
  };

  static constexpr std::size_t kMaxBytes = 64 << 20;

  // Reads at most kMaxBytes of the text. `is_newer` is set if the file postdates circom's output.
  SourceFile(std::string path, std::string text, bool is_newer = false);

  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] bool is_newer() const { return is_newer_; }
  [[nodiscard]] std::span<const std::string> includes() const { return includes_; }
  [[nodiscard]] std::span<const Definition> definitions() const { return definitions_; }
  // Returns the template of `component main`, or an empty name.
  [[nodiscard]] const std::string& main_template() const { return main_template_; }

  [[nodiscard]] bool contains(const Definition& definition, std::uint32_t line) const;
  // Returns whether a statement that begins on this line contains the token, such as "===".
  [[nodiscard]] bool has_token(std::uint32_t line, std::string_view wanted) const;
  // Finds the template of a component, which is named without indices. Returns nothing unless the
  // component gets exactly one template.
  [[nodiscard]] std::optional<Instantiation> instantiation(const Definition& parent,
                                                           std::string_view component) const;
  // Returns the first line with the signal's name, or 0.
  [[nodiscard]] std::uint32_t line_of(const Definition& definition, std::string_view signal) const;
  // Returns the line on which <-- assigns the signal, or 0. Unless `component` is empty, it has the signal.
  [[nodiscard]] std::uint32_t line_of_hint(const Definition& definition, std::string_view component,
                                           std::string_view signal) const;
  [[nodiscard]] std::vector<Constraint> constraints(const Definition& definition) const;
  // Returns the line in printable ASCII, without surrounding spaces. A very long line is truncated.
  [[nodiscard]] std::string text_of_line(std::uint32_t line) const;
  // Works like text_of_line(), but includes the rest of a statement that spans several lines.
  [[nodiscard]] std::string text_of_statement(std::uint32_t line) const;

 private:
  void split_into_tokens();
  void find_definitions();
  // Returns the text of a token, which is empty beyond the last token.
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

}  // namespace zkp::prover::tools::explain
