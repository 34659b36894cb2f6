#include "prover/tools/explain/origins.h"

#include <algorithm>
#include <queue>

namespace zkp::prover::tools::explain {

Origins::Id Origins::add_signal(Label label, Id source) {
  nodes_.push_back({source, kSignalBit | label});
  return size() - 1;
}

Origins::Id Origins::join(Id a, Id b) {
  if (a < b) std::swap(a, b);
  if (a == b || b == kNone) return a;
  const Node& newer = nodes_[a];
  if ((newer.second & kSignalBit) == 0 && (newer.first == b || newer.second == b)) return a;
  if (size() >= max_size_) return kUnknown;
  nodes_.push_back({a, b});
  return size() - 1;
}

std::optional<Label> Origins::signal_of(Id id) const {
  if ((nodes_[id].second & kSignalBit) == 0) return std::nullopt;
  return nodes_[id].second & ~kSignalBit;
}

Origins::Sources Origins::nearest_signals(std::span<const Id> ids) const {
  return collect(ids, [](Label) { return false; });
}

Origins::Sources Origins::all_signals(std::span<const Id> ids) const {
  return collect(ids, [](Label) { return true; });
}

// An origin refers only to older origins, so each is visited once if the newest comes first.
Origins::Sources Origins::collect(std::span<const Id> ids,
                                  base::FunctionRef<bool(Label)> passes) const {
  std::vector<Label> labels;
  std::size_t visited = 0;
  std::priority_queue<Id> waiting(ids.begin(), ids.end());
  while (!waiting.empty() && waiting.top() > kUnknown) {
    const Id id = waiting.top();
    while (!waiting.empty() && waiting.top() == id) waiting.pop();
    ++visited;
    const auto label = signal_of(id);
    if (label) labels.push_back(*label);
    if (!label) waiting.push(nodes_[id].second);
    if (!label || passes(*label)) waiting.push(nodes_[id].first);
  }
  std::ranges::sort(labels);
  labels.erase(std::unique(labels.begin(), labels.end()), labels.end());
  return {std::move(labels), waiting.empty() || waiting.top() == kNone, visited};
}

}  // namespace zkp::prover::tools::explain
