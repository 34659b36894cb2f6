#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "prover/explain/names.h"

namespace zkp::prover::explain {

// A graph that tells from which signals the values of a calculation come. An origin is a signal, or
// the union of two older origins. Origins are numbered in the order in which they are made.
class Origins {
 public:
  using Id = std::uint32_t;
  static constexpr Id kNone = 0;  // the origin of constants

  // The origin of a signal that gets a value from `source`.
  Id add_signal(Label label, Id source);
  Id join(Id a, Id b);

  [[nodiscard]] Id size() const { return static_cast<Id>(nodes_.size()); }
  [[nodiscard]] std::optional<Label> signal_of(Id id) const;

  // The signals from which the values were calculated directly. The result is sorted.
  [[nodiscard]] std::vector<Label> nearest_signals(std::vector<Id> ids) const;
  // The same, and all signals from which those were calculated.
  [[nodiscard]] std::vector<Label> all_signals(std::vector<Id> ids) const;

 private:
  // A full graph takes 1 GiB. Further unions are kAnything, which stands for all signals.
  static constexpr Id kMaxNodes = 1 << 27;
  static constexpr Id kAnything = 1;
  static constexpr std::uint32_t kSignalBit = 0x80000000;
  struct Node {
    Id first = kNone;
    std::uint32_t second = kNone;  // an origin, or kSignalBit and a label
  };
  [[nodiscard]] std::vector<Label> collect(std::vector<Id> ids, bool passes_signals) const;

  std::vector<Node> nodes_{2};
};

}  // namespace zkp::prover::explain
