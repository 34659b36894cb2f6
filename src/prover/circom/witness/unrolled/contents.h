#pragma once

#include <vector>

#include "prover/circom/witness/machine/element.h"
#include "prover/circom/witness/unrolled/paths.h"

// The symbolic contents of registers and memory while a program is unrolled. A register or memory
// location can hold different values on different paths (see paths.h).
namespace zkp::prover::circom::witness::inline ZKP_CURVE {

// An integer in a register or in memory.
struct HeldInteger {
  enum class Kind : std::uint8_t {
    known,
    truth,      // The integer is 1 if a node of the graph is not 0, and otherwise 0.
    falsehood,  // The integer is 1 if a node of the graph is 0, and otherwise 0.
    choice,     // The integer is a Choice.
    unknown,
  };
  Kind kind = Kind::known;
  std::uint64_t value = 0;  // The known integer, the node, or the index of the Choice.

  friend bool operator==(const HeldInteger&, const HeldInteger&) = default;
};

// Merges the values of two paths. If they differ, the result depends on inputs and is unknown.
inline HeldInteger same_or_unknown(PathId /*path*/, const HeldInteger& a, const HeldInteger& b) {
  return a == b ? a : HeldInteger{.kind = HeldInteger::Kind::unknown};
}

// An integer that is `a` on `path`, and `b` on the rest of the path `within`. It is needed because
// circom 0.5 compiles `c ? x : y` into a choice between the addresses of x and y.
struct Choice {
  PathId path, within;
  HeldInteger a, b;    // Both are known integers or further choices.
  std::uint32_t size;  // The number of known integers in `a` and `b` together.
};

// A value that was written to a location on one path. A location's versions form a linked list.
template <class Value>
struct Version {
  PathId path;
  Value value;
  std::uint32_t older;  // The index of the previous version, or 0 for the location's initial value.
};

// The versions of all locations of one kind. A location stores the index of its newest version.
template <class Value>
class Versions {
 public:
  explicit Versions(const Paths& paths) : paths_(paths), versions_(1) {}

  // Adds a version, unlinks the latest versions that it overwrites, and returns its index.
  std::uint32_t add(std::uint32_t newest, PathId path, const Value& value) {
    while (newest != 0 && paths_.implies(versions_[newest].path, path)) {
      newest = versions_[newest].older;
    }
    versions_.push_back({path, value, newest});
    return static_cast<std::uint32_t>(versions_.size() - 1);
  }

  // Returns a location's value on `path`. The callback `first` returns the initial value, and
  // `choose(path, a, b)` returns a value that is `a` on that path and `b` elsewhere.
  template <class First, class Choose>
  Value read(std::uint32_t newest, PathId path, const First& first, const Choose& choose) const {
    std::vector<std::pair<PathId, Value>> choices;
    std::vector<PathId> covered;
    const auto certain = [&]() -> Value {
      for (; newest != 0 && !paths_.is_exhausted(); newest = versions_[newest].older) {
        const Version<Value>& version = versions_[newest];
        if (paths_.implies(path, version.path)) return version.value;
        if (paths_.is_impossible(version.path) || paths_.are_disjoint(path, version.path)) continue;
        // Newer versions overwrite this version.
        if (paths_.is_covered(version.path, covered)) continue;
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

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
