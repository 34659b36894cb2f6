#include "ceremony/record/hashes_in_text.h"

#include <algorithm>
#include <array>
#include <cctype>

#include <fmt/format.h>

namespace zkp::ceremony {
namespace {

constexpr std::size_t kHashDigits = 128, kMinGroupDigits = 8, kMinNumberDigits = 32;
constexpr std::size_t kMaxLostDigits = 16;
constexpr std::size_t kNone = std::string_view::npos;
constexpr std::string_view kLetters = "0123456789abcdefghijklmnopqrstuvwxyz";
constexpr std::string_view kDigits = kLetters.substr(0, 16);
// Mail programs begin quoted lines with '>', and end wrapped ones with '='.
constexpr std::string_view kBetweenGroups = " \t\r\n>=";

// Removes the word at the start of the text if it is a number, and returns its digits.
std::string_view take_digits(std::string_view& text) {
  const std::string_view word = text.substr(0, text.find_first_not_of(kLetters));
  const std::string_view digits = word.substr(word.starts_with("0x") ? 2 : 0);
  if (digits.find_first_not_of(kDigits) != kNone) return {};
  text.remove_prefix(word.size());
  return digits;
}

// Does the same for a number with all its groups. A short word counts only if it completes a hash.
std::string take_number(std::string_view& text) {
  std::string number(take_digits(text));
  const bool has_groups = number.size() >= kMinGroupDigits && number.size() != kHashDigits;
  while (has_groups) {
    std::string_view rest =
        text.substr(std::min(text.size(), text.find_first_not_of(kBetweenGroups)));
    const std::string_view group = take_digits(rest);
    const bool completes = !group.empty() && (number.size() + group.size()) % kHashDigits == 0;
    if (group.size() == kHashDigits || (group.size() < kMinGroupDigits && !completes)) break;
    number += group;
    text = rest;
  }
  return number;
}

// snarkjs prints the first titles while it contributes to powers of tau. People name an algorithm
// for the digest of a file.
bool follows_other_title(std::string_view before) {
  static constexpr auto kTitles = std::to_array<std::string_view>(
      {"previous response hash", "challenge hash", "next challenge"});
  static constexpr auto kAlgorithms = std::to_array<std::string_view>(
      {"blake2", "b2sum", "sha256", "sha-256", "sha512", "sha-512", "sha3", "checksum"});
  constexpr std::size_t kMaxTitleLetters = 100;
  before = before.substr(0, before.find_last_not_of(": \t\r\n") + 1);
  before.remove_prefix(before.size() - std::min(before.size(), kMaxTitleLetters));
  const std::string_view line = before.substr(before.find_last_of("\r\n") + 1);
  return std::ranges::any_of(kTitles, [&](auto title) { return line.ends_with(title); }) ||
         (!line.contains("contribution") &&
          std::ranges::any_of(kAlgorithms, [&](auto name) { return line.contains(name); }));
}

// b2sum writes two spaces, or a space and a star, and then the name of the file.
bool precedes_file_name(std::string_view after) {
  if (!after.starts_with("  ") && !after.starts_with(" *")) return false;
  const std::string_view name = after.substr(2, after.find_first_of(" \t\r\n", 2) - 2);
  return name.find_first_of("./") != kNone || name.contains("challenge") ||
         name.contains("response");
}

}  // namespace

base::Result<HashesInText> find_hashes(std::string_view given) {
  std::string text(given);
  for (char& letter : text)
    letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
  HashesInText found;
  for (std::size_t at = text.find_first_of(kLetters); at != kNone;) {
    std::string_view rest = std::string_view(text).substr(at);
    const std::string number = take_number(rest);
    const std::size_t size = number.size();
    if (size > 0 && size % kHashDigits == 0) {
      const bool is_other =
          follows_other_title(std::string_view(text).substr(0, at)) || precedes_file_name(rest);
      for (std::size_t first = 0; first < size; first += kHashDigits) {
        (is_other && first == 0 ? found.others : found.hashes)
            .push_back(number.substr(first, kHashDigits));
      }
    } else if (size + kMaxLostDigits >= kHashDigits) {
      return base::Error{base::ErrorCode::invalid_argument,
                         fmt::format("the number {:.16}... has {} digits, but the hash of a "
                                     "contribution has {}. Was it copied whole?",
                                     number, size, kHashDigits),
                         base::Reason::malformed};
    } else if (size >= kMinNumberDigits) {
      found.others.push_back(number);
    }
    at = text.find_first_of(kLetters, text.find_first_not_of(kLetters, text.size() - rest.size()));
  }
  return found;
}

}  // namespace zkp::ceremony
