#pragma once

#include <cstring>
#include <optional>
#include <unordered_map>
#include <variant>
#include <vector>

#include "base/os/pages.h"
#include "prover/witness/machine/element.h"
#include "prover/witness/unrolled/paths.h"

// What registers and memory contain while a program is unrolled. A place can have different contents
// on different paths.
namespace zkp::prover::witness {

// An integer in a register or in memory.
struct Integer {
  enum class Kind : std::uint8_t {
    known,
    truth,      // whether a node is not 0
    falsehood,  // whether a node is 0
    choice,     // see Choice
    unknown,
  };
  Kind kind = Kind::known;
  std::uint64_t value = 0;  // or the node, or the number of the choice

  friend bool operator==(const Integer&, const Integer&) = default;
};

// An integer that is `a` on a path, and `b` on the rest of `within`. For `c ? x : y`, circom 0.5
// chooses between the addresses of x and y.
struct Choice {
  PathId path, within;
  Integer a, b;        // known, or choices
  std::uint32_t size;  // number of known integers in both
};

// What a place contains on some path, and what it contains on others.
template <class Value>
struct Version {
  PathId path;
  Value value;
  std::uint32_t older;  // another version, or 0: what the place contained first
};

// The versions of all places of one kind. A place has the number of its newest version.
template <class Value>
class Versions {
 public:
  explicit Versions(const Paths& paths) : paths_(paths), versions_(1) {}

  // Drops versions that `path` overwrites, and adds a new one.
  std::uint32_t add(std::uint32_t newest, PathId path, const Value& value) {
    while (newest != 0 && paths_.implies(versions_[newest].path, path)) {
      newest = versions_[newest].older;
    }
    versions_.push_back({path, value, newest});
    return static_cast<std::uint32_t>(versions_.size() - 1);
  }

  // The content on `path`. `first` returns what the place contained first, and `choose(path, a, b)`
  // the choice of a on this path and b elsewhere.
  template <class First, class Choose>
  Value read(std::uint32_t newest, PathId path, const First& first, const Choose& choose) const {
    std::vector<std::pair<PathId, Value>> choices;
    std::vector<PathId> covered;
    const auto certain = [&]() -> Value {
      for (; newest != 0 && !paths_.is_exhausted(); newest = versions_[newest].older) {
        const Version<Value>& version = versions_[newest];
        if (paths_.implies(path, version.path)) return version.value;
        if (paths_.are_disjoint(path, version.path)) continue;
        if (paths_.is_covered(version.path, covered)) continue;  // overwritten
        paths_.add(covered, version.path);
        if (paths_.is_covered(path, covered)) return version.value;
        choices.emplace_back(version.path, version.value);
      }
      return first();
    };
    Value value = certain();
    for (; !choices.empty(); choices.pop_back()) {
      value = choose(choices.back().first, choices.back().second, value);
    }
    return value;
  }

  [[nodiscard]] std::size_t count() const { return versions_.size(); }

 private:
  const Paths& paths_;
  std::vector<Version<Value>> versions_;
};

}  // namespace zkp::prover::witness
