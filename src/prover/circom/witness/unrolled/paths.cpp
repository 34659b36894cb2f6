#include "prover/circom/witness/unrolled/paths.h"

#include <algorithm>

namespace zkp::prover::circom::witness::inline ZKP_CURVE {

namespace {

// Beyond these limits, is_exhausted() is true. The largest program that we know, which checks an
// email header, needs 40,000 paths of at most 120 conditions, and 20 million steps of work.
constexpr std::size_t kMaxPaths = 4'000'000;
constexpr std::uint64_t kMaxParts = 20'000'000;  // The limit for all joined paths together.
constexpr std::uint32_t kMaxConditions = 5000;   // The limit also bounds the depth of recursion.
constexpr std::uint64_t kMaxSteps = 10'000'000'000;
constexpr std::size_t kMaxAnswers = 10'000'000;  // A cached answer takes about 50 bytes.
constexpr std::uint64_t kStepsBetweenChecks = 1 << 16;

}  // namespace

Paths::Paths(Graph& graph, std::stop_token stop, std::size_t scale)
    : graph_(graph), stop_(std::move(stop)), scale_(scale), paths_(2) {
  paths_[kNever].impossible = true;
}

bool Paths::count_work(std::uint64_t steps) const {
  steps_ += steps;
  if (steps_ >= next_check_) {
    next_check_ = steps_ + kStepsBetweenChecks;
    exhausted_ |= steps_ > scale_ * kMaxSteps ||
                  implied_.size() + disjoint_.size() > scale_ * kMaxAnswers ||
                  stop_.stop_requested();
  }
  return !exhausted_;
}

std::pair<PathId, PathId> Paths::split(PathId path, NodeId condition) {
  for (PathId at = path; is_half(at); at = paths_[at].parent) {
    if (paths_[at].condition != condition) continue;
    if (at % 2 == 0) return {path, kNever};
    return {kNever, path};
  }
  const auto half = static_cast<PathId>(paths_.size());
  const std::uint32_t depth = paths_[path].depth + 1;
  exhausted_ |= depth > kMaxConditions || paths_.size() > scale_ * kMaxPaths;
  paths_.push_back({.parent = path, .condition = condition, .parts = {}, .depth = depth});
  paths_.push_back({.parent = path, .condition = condition, .parts = {}, .depth = depth});
  return {half, half + 1};
}

void Paths::exclude(PathId path) {
  paths_[path].impossible = true;
  for (const PathId part : paths_[path].parts) paths_[part].impossible = true;
  implied_.clear();
  disjoint_.clear();
}

bool Paths::is_impossible(PathId path) const { return paths_[path].impossible; }

PathId Paths::simplified(PathId path) const {
  while (is_half(path) && paths_[other_half(path)].impossible) path = paths_[path].parent;
  return path;
}

void Paths::add(std::vector<PathId>& parts, PathId path) const {
  if (!count_work(1 + parts.size()) || paths_[path].impossible) return;
  if (!paths_[path].parts.empty()) {
    for (const PathId part : paths_[path].parts) add(parts, part);
    return;
  }
  path = simplified(path);
  // Two matching halves are replaced with their parent.
  while (is_half(path)) {
    const auto half = std::ranges::find(parts, other_half(path));
    if (half == parts.end()) break;
    parts.erase(half);
    path = simplified(paths_[path].parent);
    if (!paths_[path].parts.empty()) return add(parts, path);
  }
  parts.push_back(path);
}

PathId Paths::join(PathId a, PathId b) {
  std::vector<PathId> parts;
  add(parts, a);
  add(parts, b);
  if (parts.empty()) return kNever;
  if (parts.size() == 1) return parts[0];
  std::ranges::sort(parts);
  for (const PathId path : {a, b}) {
    if (paths_[path].parts == parts) return path;
  }
  std::uint32_t depth = 0;
  for (const PathId part : parts) depth = std::max(depth, paths_[part].depth);
  part_count_ += parts.size();
  exhausted_ |= part_count_ > scale_ * kMaxParts || paths_.size() > scale_ * kMaxPaths;
  const auto joined = static_cast<PathId>(paths_.size());
  paths_.push_back({.parts = std::move(parts), .depth = depth + 1});
  paths_.emplace_back();  // This padding keeps the first half of each split at an even id.
  return joined;
}

template <class Test>
bool Paths::all_parts(Answers& answers, PathId joined, PathId other, const Test& test) const {
  const std::uint64_t key = std::uint64_t{joined} << 32 | other;
  if (const auto found = answers.find(key); found != answers.end()) return found->second;
  const bool answer = std::ranges::all_of(paths_[joined].parts, test);
  answers.emplace(key, answer);
  return answer;
}

bool Paths::implies(PathId path, PathId other) const {
  other = simplified(other);
  // A path has a higher id than the paths from which it was split.
  for (PathId at = path; count_work(); at = paths_[at].parent) {
    if (at == other || other == kAlways) return true;
    if (!paths_[at].parts.empty()) {
      if (all_parts(implied_, at, other, [&](PathId part) { return implies(part, other); })) {
        return true;
      }
      break;
    }
    if (at < other || !is_half(at)) break;
  }
  return std::ranges::any_of(paths_[other].parts, [&](PathId part) { return implies(path, part); });
}

bool Paths::are_disjoint(PathId a, PathId b) const {
  if (paths_[a].parts.empty() && !paths_[b].parts.empty()) std::swap(a, b);
  for (PathId at = a; count_work(); at = paths_[at].parent) {
    if (!paths_[at].parts.empty()) {
      return all_parts(disjoint_, at, b, [&](PathId part) { return are_disjoint(part, b); });
    }
    if (!is_half(at)) return false;
    if (implies(b, other_half(at))) return true;
  }
  return false;
}

bool Paths::is_covered(PathId path, std::span<const PathId> parts) const {
  std::unordered_map<PathId, bool> answers;  // The cached results for joined paths.
  return is_covered(path, parts, answers);
}

bool Paths::is_covered(PathId path, std::span<const PathId> parts,
                       std::unordered_map<PathId, bool>& answers) const {
  for (PathId at = path; count_work(1 + parts.size()); at = paths_[at].parent) {
    if (std::ranges::find(parts, at) != parts.end()) return true;
    if (!paths_[at].parts.empty()) {
      if (const auto found = answers.find(at); found != answers.end()) return found->second;
      const bool answer = std::ranges::all_of(
          paths_[at].parts, [&](PathId part) { return is_covered(part, parts, answers); });
      answers.emplace(at, answer);
      return answer;
    }
    if (!is_half(at)) return false;
  }
  return false;
}

NodeId Paths::condition(PathId path, PathId known) {
  if (exhausted_ || implies(known, path)) return graph_.constant(1);
  const std::uint64_t key = std::uint64_t{known} << 32 | path;
  if (const auto found = conditions_.find(key); found != conditions_.end()) return found->second;
  NodeId result = graph_.constant(0);
  if (paths_[path].parts.empty()) {
    const NodeId own = path % 2 == 0 ? graph_.truth(paths_[path].condition)
                                     : graph_.opposite(paths_[path].condition);
    result =
        graph_.operation(FieldOperator::logical_and, own, condition(paths_[path].parent, known));
  } else {
    for (const PathId part : std::vector(paths_[path].parts)) {
      result = graph_.operation(FieldOperator::logical_or, result, condition(part, known));
    }
  }
  conditions_.emplace(key, result);
  return result;
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
