#include "prover/tools/explain/sources/source_file.h"

#include <algorithm>
#include <charconv>

namespace zkp::prover::tools::explain {
namespace {

constexpr std::size_t kMaxLineLength = 200;
constexpr std::string_view kSpaces = " \t\r\n";

bool is_word_character(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' ||
         c == '$';
}

bool is_constraint_operator(std::string_view text) {
  return text == "===" || text == "<==" || text == "==>";
}

bool ends_statement(std::string_view token) { return token == ";" || token == "{" || token == "}"; }

std::string printable(std::string_view line) {
  std::string text(line.substr(0, kMaxLineLength));
  std::ranges::replace(text, '\t', ' ');
  std::ranges::replace_if(text, [](char c) { return c < ' ' || c > '~'; }, '?');
  return line.size() > kMaxLineLength ? text + " ..." : text;
}

// Returns the size of the comment, string, word or operator with which the text begins.
std::size_t size_of_first(std::string_view text) {
  const auto through = [&](std::string_view close, std::size_t from) {
    const std::size_t at = text.find(close, from);
    return at == std::string_view::npos ? text.size() : at + close.size();
  };
  if (text.starts_with("//")) return through("\n", 2);
  if (text.starts_with("/*")) return through("*/", 2);
  if (text.starts_with('"')) return through("\"", 1);
  if (is_constraint_operator(text.substr(0, 3)) || text.starts_with("<--") ||
      text.starts_with("-->"))
    return 3;
  if (text.starts_with("==")) return 2;
  const auto word = std::ranges::find_if_not(text, is_word_character) - text.begin();
  return std::max<std::size_t>(static_cast<std::size_t>(word), 1);
}

// Parses the name of an anonymous component, which circom forms as TEMPLATE_LINE_POSITION.
std::optional<SourceFile::Instantiation> anonymous_instantiation(std::string_view name) {
  std::uint32_t number = 0;
  for (int i = 0; i < 2; ++i) {
    const std::size_t at = name.rfind('_');
    const char* const end = name.data() + name.size();
    if (at == std::string_view::npos ||
        std::from_chars(name.data() + at + 1, end, number).ptr != end) {
      return std::nullopt;
    }
    name = name.substr(0, at);
  }
  return SourceFile::Instantiation{std::string(name), number};
}

}  // namespace

SourceFile::SourceFile(std::string path, std::string text, bool is_newer)
    : path_(std::move(path)), text_(std::move(text)), is_newer_(is_newer) {
  text_.resize(std::min(text_.size(), kMaxBytes));
  split_into_tokens();
  find_definitions();
}

void SourceFile::split_into_tokens() {
  std::uint32_t line = 1;
  for (std::uint32_t start = 0; start < text_.size();) {
    const std::string_view rest = std::string_view(text_).substr(start);
    const auto size = static_cast<std::uint32_t>(size_of_first(rest));
    const bool is_comment = rest.starts_with("//") || rest.starts_with("/*");
    if (!is_comment && !kSpaces.contains(rest[0])) {
      tokens_.push_back({start, size, line});
    }
    line += static_cast<std::uint32_t>(std::ranges::count(rest.substr(0, size), '\n'));
    start += size;
  }
}

void SourceFile::find_definitions() {
  for (std::size_t i = 0; i < tokens_.size(); ++i) {
    const std::string_view word = token(i), next = token(i + 1);
    if (word == "include" && next.size() > 2 && next.starts_with('"')) {
      includes_.emplace_back(next.substr(1, next.size() - 2));
    } else if (word == "component" && next == "main") {
      while (i < tokens_.size() && token(i) != "=") ++i;
      main_template_ = token(token(i + 1) == "parallel" ? i + 2 : i + 1);
    } else if (word == "template" || word == "function") {
      // Words such as `parallel` and `custom` can precede the name.
      std::size_t open = i + 1;
      while (open < tokens_.size() && token(open) != "(" && token(open) != "{") ++open;
      const std::string_view name = token(open - 1);
      while (open < tokens_.size() && token(open) != "{") ++open;
      definitions_.push_back({std::string(name), word == "function", i, after_brackets(open, "}")});
      i = definitions_.back().end - 1;
    }
  }
}

std::string_view SourceFile::token(std::size_t index) const {
  if (index >= tokens_.size()) return {};
  return std::string_view(text_).substr(tokens_[index].start, tokens_[index].size);
}

std::size_t SourceFile::after_brackets(std::size_t index, std::string_view close) const {
  const std::string_view open = token(index);
  for (std::size_t depth = 0; index < tokens_.size(); ++index) {
    if (token(index) == open) ++depth;
    if (token(index) == close && --depth == 0) return index + 1;
  }
  return tokens_.size();
}

bool SourceFile::contains(const Definition& definition, std::uint32_t line) const {
  return tokens_[definition.first].line <= line && line <= tokens_[definition.end - 1].line;
}

bool SourceFile::has_token(std::uint32_t line, std::string_view wanted) const {
  const auto first = std::ranges::lower_bound(tokens_, line, {}, &Token::line) - tokens_.begin();
  bool is_open = false;  // An open statement continues on the next line.
  for (auto i = static_cast<std::size_t>(first);
       i < tokens_.size() && (is_open || tokens_[i].line == line); ++i) {
    if (token(i) == wanted) return true;
    is_open = !ends_statement(token(i));
  }
  return false;
}

std::optional<SourceFile::Instantiation> SourceFile::instantiation(
    const Definition& parent, std::string_view component) const {
  std::optional<Instantiation> found;
  for (std::size_t i = parent.first; i < parent.end;) {
    const std::size_t start = i++;
    if (token(start) != component) continue;
    while (token(i) == "[") i = after_brackets(i, "]");
    if (token(i) != "=") continue;
    const std::string_view name = token(token(i + 1) == "parallel" ? i + 2 : i + 1);
    if (found && found->template_name != name) return std::nullopt;
    found = {std::string(name), found ? 0 : tokens_[start].line};
  }
  return found ? found : anonymous_instantiation(component);
}

std::uint32_t SourceFile::line_of(const Definition& definition, std::string_view signal) const {
  for (std::size_t i = definition.first; i < definition.end; ++i) {
    if (token(i) == signal && token(i - 1) != ".") return tokens_[i].line;
  }
  return 0;
}

std::uint32_t SourceFile::line_of_hint(const Definition& definition, std::string_view component,
                                       std::string_view signal) const {
  const auto take = [&](std::size_t& i, std::string_view name) {
    if (token(i) != name) return false;
    for (++i; token(i) == "[";) i = after_brackets(i, "]");
    return true;
  };
  for (std::size_t start = definition.first; start < definition.end; ++start) {
    std::size_t i = start;
    if (token(start - 1) == "." || (!component.empty() && !(take(i, component) && take(i, "."))))
      continue;
    if (take(i, signal) && (token(i) == "<--" || token(start - 1) == "-->"))
      return tokens_[start].line;
  }
  return 0;
}

std::vector<SourceFile::Constraint> SourceFile::constraints(const Definition& definition) const {
  std::vector<Constraint> found;
  Constraint statement;
  bool is_constraint = false;
  for (std::size_t i = definition.first; i < definition.end; ++i) {
    const std::string_view word = token(i);
    if (ends_statement(word)) {
      if (is_constraint) found.push_back(std::move(statement));
      statement = {};
      is_constraint = false;
    } else if ((word == "for" || word == "if" || word == "while") && token(i + 1) == "(") {
      i = after_brackets(i + 1, ")") - 1;
    } else if (word != "else") {
      if (statement.line == 0) statement.line = tokens_[i].line;
      is_constraint |= is_constraint_operator(word);
      statement.words.insert(word);
      statement.tokens.push_back(word);
    }
  }
  return found;
}

std::string SourceFile::text_of_line(std::uint32_t line) const {
  std::string_view rest = text_;
  for (; line > 1 && !rest.empty(); --line) {
    rest.remove_prefix(std::min(rest.find('\n'), rest.size() - 1) + 1);
  }
  rest = rest.substr(0, rest.find('\n'));
  rest.remove_prefix(std::min(rest.find_first_not_of(kSpaces), rest.size()));
  return printable(rest.substr(0, rest.find_last_not_of(kSpaces) + 1));
}

// Several lines are joined without their comments.
std::string SourceFile::text_of_statement(std::uint32_t line) const {
  const auto first = std::ranges::lower_bound(tokens_, line, {}, &Token::line) - tokens_.begin();
  std::string text;
  bool is_open = false, has_more_lines = false;
  for (auto i = static_cast<std::size_t>(first);
       i < tokens_.size() && (is_open || tokens_[i].line == line) && text.size() <= kMaxLineLength;
       ++i) {
    if (!text.empty() && tokens_[i - 1].start + tokens_[i - 1].size < tokens_[i].start) text += ' ';
    text += token(i);
    is_open = !ends_statement(token(i));
    has_more_lines = tokens_[i].line != line;
  }
  return has_more_lines ? printable(text) : text_of_line(line);
}

}  // namespace zkp::prover::tools::explain
