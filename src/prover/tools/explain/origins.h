#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "base/function_ref.h"
#include "prover/tools/explain/names.h"

namespace zkp::prover::tools::explain {

// A graph that records from which signals the values of a calculation come. An origin is a signal,
// or the union of two older origins. Origins are numbered in order of creation.
class Origins {
 public:
  using Id = std::uint32_t;
  static constexpr Id kNone = 0;  // Constants have this origin.
  // The origin of a value that the graph does not describe, for example because it was full.
  static constexpr Id kUnknown = 1;
  // An origin takes 8 bytes, so this many take 1 GiB.
  static constexpr Id kDefaultMaxSize = 1 << 27;

  struct Sources {
    std::vector<Label> labels;  // The labels are sorted.
    bool is_complete = true;    // The flag is false if kUnknown is among the sources.
    std::size_t visited = 0;    // The number of origins on the way to them.
  };

  // Once the graph has `max_size` origins, join() adds no more, and Sources can be incomplete.
  explicit Origins(Id max_size = kDefaultMaxSize) : max_size_(max_size) {}

  // Adds and returns the origin of a signal that gets its value from `source`.
  Id add_signal(Label label, Id source);
  Id join(Id a, Id b);  // Returns the union: the origin of a value that depends on both.

  [[nodiscard]] Id size() const { return static_cast<Id>(nodes_.size()); }
  [[nodiscard]] std::optional<Label> signal_of(Id id) const;

  // Returns the signals from which the values were calculated directly.
  [[nodiscard]] Sources nearest_signals(std::span<const Id> ids) const;
  // Returns the nearest signals, and all signals from which those were calculated.
  [[nodiscard]] Sources all_signals(std::span<const Id> ids) const;
  // Works like nearest_signals(), but goes on to the sources of each signal that it `passes`.
  [[nodiscard]] Sources collect(std::span<const Id> ids,
                                base::FunctionRef<bool(Label)> passes) const;
  // REQUIRES: signal_of(id) has a value.
  [[nodiscard]] Id source_of_signal(Id id) const { return nodes_[id].first; }

 private:
  static constexpr std::uint32_t kSignalBit = 0x80000000;
  struct Node {
    Id first = kNone;
    std::uint32_t second = kNone;  // Either an origin, or kSignalBit combined with a label.
  };

  Id max_size_;
  std::deque<Node> nodes_{2};  // A vector would need three times its size while it grows.
};

}  // namespace zkp::prover::tools::explain
