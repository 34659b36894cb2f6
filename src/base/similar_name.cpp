#include "base/similar_name.h"

#include <algorithm>
#include <numeric>
#include <utility>
#include <vector>

namespace zkp::base {
namespace {

// Returns how many letters must be inserted, removed or replaced to turn one word into the other
// (Wagner and Fischer 1974). Only one row of the table is kept in memory.
std::size_t edit_distance(std::string_view a, std::string_view b) {
  std::vector<std::size_t> row(b.size() + 1);
  std::iota(row.begin(), row.end(), std::size_t{0});
  for (std::size_t i = 0; i < a.size(); ++i) {
    std::size_t diagonal = std::exchange(row[0], i + 1);
    for (std::size_t j = 0; j < b.size(); ++j) {
      const std::size_t replaced = diagonal + (a[i] == b[j] ? 0 : 1);
      diagonal = row[j + 1];
      row[j + 1] = std::min({replaced, row[j] + 1, row[j + 1] + 1});
    }
  }
  return row.back();
}

}  // namespace

std::string similar_name(std::string_view word, std::span<const std::string> names) {
  // Longer words and names are ignored, because computing their distance takes quadratic time.
  constexpr std::size_t kMaxLetters = 64;
  if (word.empty() || word.size() > kMaxLetters) return {};
  // A similar name needs fewer edits than this. Swapping two letters counts as two edits.
  std::size_t min = 2 + word.size() / 4;
  std::string best_name;
  for (const std::string& name : names) {
    if (name.size() > kMaxLetters) continue;
    const std::size_t distance = edit_distance(word, name);
    if (distance >= min || distance >= name.size()) continue;
    min = distance;
    best_name = name;
  }
  return best_name;
}

}  // namespace zkp::base
