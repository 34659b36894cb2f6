#pragma once

#include <chrono>
#include <stop_token>
#include <string>
#include <vector>

#include "base/result.h"
#include "prover/witness/machine/image.h"
#include "prover/witness/unrolled/graph.h"

namespace zkp::prover::witness {

// An input signal of a circuit.
struct Signal {
  std::uint64_t name_hash = 0;  // see circom/name_hash.h
  std::uint64_t size = 0;       // number of values

  friend bool operator==(const Signal&, const Signal&) = default;
};

// What a program does, without loops, calls and memory: expressions for all wires.
struct Unrolled {
  Graph graph;
  std::vector<NodeId> wires;
  // Nodes that must not be 0. Otherwise, an assertion of the circuit fails for these inputs, or the
  // program takes a way that is not in the graph; then only the program itself has the answer.
  std::vector<NodeId> checks;
  bool logs = false;  // for some inputs, the program calls log()
};

struct UnrollLimits {
  std::uint64_t instructions = 2'000'000'000;
  std::size_t nodes = 20'000'000;  // of about 50 bytes
  std::stop_token stop = {};
};

// Runs a program once with unknown values of its input signals. Everything else is known, mostly also
// addresses and how often loops run. Where a condition depends on an input, both ways are taken one after
// the other, and what they wrote is selected by the condition.
//   failed_precondition  the program does not allow it: the reason, such as an index that depends on an
//                        input
//   too_large            a limit was reached
//   cancelled            limits.stop was requested
// `inputs`: all input signals in any order.
base::Result<Unrolled> unroll(const Image& image, std::span<const Signal> inputs,
                              const UnrollLimits& limits);

}  // namespace zkp::prover::witness
