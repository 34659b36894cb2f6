#include "prover/explain/origins.h"

#include <algorithm>

namespace zkp::prover::explain {

Origins::Id Origins::add_signal(Label label, Id source) {
  nodes_.push_back({source, kSignalBit | label});
  return size() - 1;
}

Origins::Id Origins::join(Id a, Id b) {
  if (a < b) std::swap(a, b);
  if (a == b || b == kNone) return a;
  const Node& newer = nodes_[a];
  if ((newer.second & kSignalBit) == 0 && (newer.first == b || newer.second == b)) return a;
  if (size() >= kMaxNodes) return kAnything;
  nodes_.push_back({a, b});
  return size() - 1;
}

std::optional<Label> Origins::signal_of(Id id) const {
  if ((nodes_[id].second & kSignalBit) == 0) return std::nullopt;
  return nodes_[id].second & ~kSignalBit;
}

std::vector<Label> Origins::nearest_signals(std::vector<Id> ids) const {
  return collect(std::move(ids), false);
}

std::vector<Label> Origins::all_signals(std::vector<Id> ids) const {
  return collect(std::move(ids), true);
}

std::vector<Label> Origins::collect(std::vector<Id> ids, bool passes_signals) const {
  std::vector<Label> labels;
  std::vector<bool> is_seen(nodes_.size());
  while (!ids.empty()) {
    const Id id = ids.back();
    ids.pop_back();
    if (is_seen[id]) continue;
    is_seen[id] = true;
    const auto label = signal_of(id);
    if (label) labels.push_back(*label);
    if (!label) ids.push_back(nodes_[id].second);
    if (!label || passes_signals) ids.push_back(nodes_[id].first);
  }
  for (Id id = 0; passes_signals && is_seen[kAnything] && id < size(); ++id) {
    if (const auto label = signal_of(id)) labels.push_back(*label);
  }
  std::ranges::sort(labels);
  labels.erase(std::unique(labels.begin(), labels.end()), labels.end());
  return labels;
}

}  // namespace zkp::prover::explain
