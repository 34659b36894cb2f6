#pragma once

#include <cstdint>
#include <span>
#include <stop_token>
#include <unordered_map>
#include <utility>
#include <vector>

#include "prover/circom/witness/unrolled/graph.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {

using PathId = std::uint32_t;

// Tracks the control flow of a program whose conditions depend on inputs. A path is the set of
// inputs for which execution reaches some point. A condition splits a path into two halves, and
// paths are joined where the branches meet again.
class Paths {
 public:
  static constexpr PathId kAlways = 0;  // This path contains all inputs.

  // `scale` multiplies the limits of paths and of work.
  Paths(Graph& graph, std::stop_token stop, std::size_t scale = 1);

  // Returns whether comparisons took too long, there are too many paths, or a stop was requested.
  // After that, paths are no longer compared and the results are meaningless.
  [[nodiscard]] bool is_exhausted() const { return exhausted_; }

  // Returns the half of `path` on which the condition is not 0, and the other half. If `path` has
  // already decided the condition, one half is `path` itself and the other is impossible.
  std::pair<PathId, PathId> split(PathId path, NodeId condition);
  PathId join(PathId a, PathId b);

  // Marks the path as impossible.
  void exclude(PathId path);
  [[nodiscard]] bool is_impossible(PathId path) const;
  // Returns the same path without the conditions whose other half is impossible.
  [[nodiscard]] PathId simplified(PathId path) const;

  // Returns whether `path` is a subset of `other`. This function, are_disjoint() and is_covered()
  // are conservative: they return false if they cannot prove the relation.
  [[nodiscard]] bool implies(PathId path, PathId other) const;
  [[nodiscard]] bool are_disjoint(PathId a, PathId b) const;
  // Adds a path to a list, and replaces any two matching halves with their parent.
  void add(std::vector<PathId>& parts, PathId path) const;
  // Returns whether `path` is a subset of the union of the parts.
  [[nodiscard]] bool is_covered(PathId path, std::span<const PathId> parts) const;
  // Returns a node that is 1 if the inputs are in `path`, given that they are in `known`.
  NodeId condition(PathId path, PathId known);

 private:
  // The halves of a split have the ids 2 n (the condition holds) and 2 n + 1.
  struct Path {
    PathId parent = kAlways;
    NodeId condition = 0;       // The condition that splits the parent.
    std::vector<PathId> parts;  // If join() made this path, it is the union of these.
    bool impossible = false;
    std::uint32_t depth = 0;  // The number of nested conditions.
  };
  // Counts steps of work, such as comparisons. Returns false once is_exhausted() is true.
  [[nodiscard]] bool count_work(std::uint64_t steps = 1) const;
  static PathId other_half(PathId path) { return path ^ 1; }
  [[nodiscard]] bool is_half(PathId path) const { return path > 1 && paths_[path].parts.empty(); }

  static constexpr PathId kNever = 1;  // This path contains no inputs.

  Graph& graph_;
  const std::stop_token stop_;
  const std::size_t scale_;
  std::vector<Path> paths_;
  // Cached results for joined paths. Without them, nested joins would take exponential time.
  using Answers = std::unordered_map<std::uint64_t, bool>;
  template <class Test>
  bool all_parts(Answers& answers, PathId joined, PathId other, const Test& test) const;
  mutable Answers implied_, disjoint_;
  bool is_covered(PathId path, std::span<const PathId> parts,
                  std::unordered_map<PathId, bool>& answers) const;
  std::unordered_map<std::uint64_t, NodeId> conditions_;  // The cached results of condition().
  std::uint64_t part_count_ = 0;  // The number of parts of all joined paths.
  mutable std::uint64_t steps_ = 0, next_check_ = 0;
  mutable bool exhausted_ = false;
};

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
