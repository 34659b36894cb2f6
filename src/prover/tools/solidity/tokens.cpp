#include "prover/tools/solidity/tokens.h"

#include <algorithm>
#include <cctype>
#include <optional>
#include <span>

namespace zkp::prover::tools::solidity {
namespace {

using Words = std::vector<std::string_view>;

bool is_word_character(unsigned char letter) {
  return std::isalnum(letter) != 0 || letter == '_' || letter == '$';
}

bool is_number(std::string_view token) { return token[0] >= '0' && token[0] <= '9'; }

// Returns the size of the space, comment or string with which the text begins, or 0.
std::size_t ignored_size(std::string_view text) {
  const auto through = [&](std::string_view end, std::size_t from) {
    const std::size_t at = text.find(end, from);
    return at == std::string_view::npos ? text.size() : at + end.size();
  };
  if (text.starts_with("//")) return std::min(text.find_first_of("\r\n"), text.size());
  if (text.starts_with("/*")) return through("*/", 2);
  if (text[0] != '"' && text[0] != '\'') {
    return std::isspace(static_cast<unsigned char>(text[0])) != 0 ? 1 : 0;
  }
  std::size_t at = 1;
  while (at < text.size() && text[at] != text[0]) at += text[at] == '\\' ? 2U : 1U;
  return std::min(at + 1, text.size());
}

Words split(std::string_view text) {
  Words tokens;
  while (!text.empty()) {
    std::size_t size = ignored_size(text);
    if (size == 0) {
      size = std::max<std::size_t>(
          1, static_cast<std::size_t>(std::ranges::find_if_not(text, is_word_character) -
                                      text.begin()));
      tokens.push_back(text.substr(0, size));
    } else if (!tokens.empty() && tokens.back() == "hex" && (text[0] == '"' || text[0] == '\'')) {
      tokens.push_back(text.substr(0, size));
    }
    text.remove_prefix(size);
    const std::size_t count = tokens.size();
    if (count >= 4 && tokens[count - 4] == "uint256" && tokens[count - 3] == "(" &&
        is_number(tokens[count - 2]) && tokens[count - 1] == ")") {
      tokens[count - 4] = tokens[count - 2];
      tokens.resize(count - 3);
    }
  }
  return tokens;
}

std::optional<SourceTokens::Match> match(std::span<const std::string_view> tokens,
                                         const Words& pattern) {
  if (tokens.size() < pattern.size()) return {};
  SourceTokens::Match found;
  for (std::size_t i = 0; i < pattern.size(); ++i) {
    if (pattern[i] == "@" || (pattern[i] == "#" && is_number(tokens[i]))) {
      found.push_back(tokens[i]);
    } else if (pattern[i] != tokens[i] || pattern[i] == "#") {
      return {};
    }
  }
  return found;
}

// Returns the number of tokens with which the text begins that contract_for() adds for its options.
std::size_t size_of_addition(std::span<const std::string_view> tokens) {
  static const Words kImport = split("import { @ } from ;"), kParent = split("is @ {"),
                     kLibrary = split("library @ {"),
                     kPlace = split("uint256 internal constant @ = # ;");
  if (match(tokens, kImport)) return kImport.size();
  if (match(tokens, kParent)) return kParent.size() - 1;
  if (!match(tokens, kLibrary)) return 0;
  std::size_t size = kLibrary.size();
  while (match(tokens.subspan(size), kPlace)) size += kPlace.size();
  return size < tokens.size() && tokens[size] == "}" ? size + 1 : 0;
}

// Removes pragmas, the names of contracts, and those additions. In assembly, `pragma` and `contract`
// are ordinary names, so they count as keywords only outside of all braces.
Words code_in(const Words& tokens) {
  Words code;
  std::ptrdiff_t depth = 0;
  for (auto token = tokens.begin(); token != tokens.end(); ++token) {
    const bool is_name = depth == 0 && token != tokens.begin() && token[-1] == "contract";
    if (const std::size_t added = depth == 0 ? size_of_addition({token, tokens.end()}) : 0) {
      token += static_cast<std::ptrdiff_t>(added) - 1;
    } else if (depth == 0 && *token == "pragma") {
      token = std::find(token, tokens.end() - 1, ";");
    } else if (!code.empty() && code.back() == "assembly" && *token == "(" &&
               token + 1 != tokens.end() && token[1] == ")") {
      ++token;  // These parentheses held the mark "memory-safe".
    } else if (!is_name && !(depth == 1 && *token == "override")) {
      code.push_back(*token);
      depth += (*token == "{" ? 1 : 0) - (*token == "}" ? 1 : 0);
    }
  }
  return code;
}

}  // namespace

SourceTokens::SourceTokens(std::string_view source) : tokens_(split(source)) {}

std::vector<SourceTokens::Match> SourceTokens::find_all(std::string_view pattern) const {
  return find_all_of({pattern});
}

std::vector<SourceTokens::Match> SourceTokens::find_all_of(const Words& patterns) const {
  std::vector<Words> split_patterns;
  std::ranges::transform(patterns, std::back_inserter(split_patterns), split);
  std::vector<Match> matches;
  for (std::size_t at = 0; at < tokens_.size(); ++at) {
    for (const Words& pattern : split_patterns) {
      if (auto found = match(std::span(tokens_).subspan(at), pattern)) {
        matches.push_back(*std::move(found));
      }
    }
  }
  return matches;
}

Words SourceTokens::hex_literals_after(std::string_view pattern) const {
  const Words words = split(pattern);
  std::span<const std::string_view> rest = tokens_;
  while (!rest.empty() && !match(rest, words)) rest = rest.subspan(1);
  Words digits;
  for (std::size_t at = words.size(); at + 1 < rest.size() && rest[at] == "hex"; at += 2) {
    digits.push_back(rest[at + 1].substr(1, rest[at + 1].size() - 2));
  }
  return digits;
}

std::string_view SourceTokens::imported_path() const {
  const auto imports = find_all("import { @ } @ @");
  if (imports.empty() || imports[0][1] != "from") return {};
  // Strings are no tokens, but the source has this one between the last two.
  const std::string_view text(imports[0][1].data() + imports[0][1].size(), imports[0][2].data());
  const bool is_plain = text.size() > 3 && text.starts_with(" \"") &&
                        text.find_first_of("\"\\", 2) == text.size() - 1;
  return is_plain ? text.substr(2, text.size() - 3) : std::string_view();
}

bool SourceTokens::has_code_of(const SourceTokens& other) const {
  return code_in(tokens_) == code_in(other.tokens_);
}

}  // namespace zkp::prover::tools::solidity
