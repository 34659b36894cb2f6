#pragma once

#include <cstdint>
#include <span>
#include <stop_token>
#include <unordered_map>
#include <utility>
#include <vector>

#include "prover/witness/unrolled/graph.h"

namespace zkp::prover::witness {

using PathId = std::uint32_t;

// The ways through a program, if some of its conditions depend on inputs. A path is the set of inputs
// for which the program gets to a place. A condition splits a path into two halves, and where ways
// meet again, their paths are joined.
class Paths {
 public:
  static constexpr PathId kAlways = 0;  // all inputs

  Paths(Graph& graph, std::stop_token stop);

  // True if comparing paths took too long, there are too many, or `stop` was requested. Paths are not
  // compared any more then.
  [[nodiscard]] bool is_exhausted() const { return exhausted_; }

  // The inputs of `path` for which the node is not 0, and the others. Both halves are new, unless
  // the path has already decided the condition; then one half is the path itself, and the other one
  // is impossible.
  std::pair<PathId, PathId> split(PathId path, NodeId condition);
  PathId join(PathId a, PathId b);

  // From now on, nobody takes this path.
  void exclude(PathId path);
  [[nodiscard]] bool is_impossible(PathId path) const;
  // The same path, without conditions that always hold because the other half is impossible.
  [[nodiscard]] PathId simplified(PathId path) const;

  // Whether all inputs of `path` are inputs of `other`. May be false although they are.
  [[nodiscard]] bool implies(PathId path, PathId other) const;
  // Whether there are no common inputs. May be false although there are none.
  [[nodiscard]] bool are_disjoint(PathId a, PathId b) const;
  // Adds a path to a list, and replaces halves by their whole.
  void add(std::vector<PathId>& parts, PathId path) const;
  // Whether all inputs of `path` are in one of the parts. May be false although they are.
  [[nodiscard]] bool is_covered(PathId path, std::span<const PathId> parts) const;
  // A node that says whether the inputs are in `path`. REQUIRES: they are in `known`.
  NodeId condition(PathId path, PathId known);

 private:
  // Halves are neighbours: 2 n and 2 n + 1.
  struct Path {
    PathId parent = kAlways;
    NodeId condition = 0;       // that splits the parent
    std::vector<PathId> parts;  // of a joined path; else empty
    bool impossible = false;
    std::uint32_t depth = 0;  // number of conditions
  };
  // Counts steps of work, such as comparisons. Returns false if there were too many.
  [[nodiscard]] bool count_work(std::uint64_t steps = 1) const;
  static PathId other_half(PathId path) { return path ^ 1; }
  [[nodiscard]] bool is_half(PathId path) const { return path > 1 && paths_[path].parts.empty(); }

  static constexpr PathId kNever = 1;

  Graph& graph_;
  const std::stop_token stop_;
  std::vector<Path> paths_;
  // Results for joined paths. Without them, nested ones would take exponential time.
  using Answers = std::unordered_map<std::uint64_t, bool>;
  template <class Test>
  bool all_parts(Answers& answers, PathId joined, PathId other, const Test& test) const;
  mutable Answers implied_, disjoint_;
  bool is_covered(PathId path, std::span<const PathId> parts,
                  std::unordered_map<PathId, bool>& answers) const;
  std::unordered_map<std::uint64_t, NodeId> conditions_;  // results of condition()
  std::uint64_t part_count_ = 0;                          // of all joined paths
  mutable std::uint64_t steps_ = 0, next_check_ = 0;
  mutable bool exhausted_ = false;
};

}  // namespace zkp::prover::witness
