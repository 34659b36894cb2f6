#pragma once

#include <algorithm>
#include <stop_token>
#include <vector>

#include "base/result.h"
#include "prover/circom/witness/machine/image.h"
#include "prover/circom/witness/unrolled/graph.h"

// Unrolls a witness program: symbolic execution turns it into a graph of expressions.
namespace zkp::prover::circom::witness::inline ZKP_CURVE {

// An input signal of a circuit.
struct Signal {
  std::uint64_t name_hash = 0;  // The FNV-1a hash of its name, as hash_of_name() returns it.
  std::uint64_t size = 0;       // The number of values.

  friend bool operator==(const Signal&, const Signal&) = default;
};

// An expression for each wire of a program, without the program's loops, calls and memory.
struct Unrolled {
  Graph graph;
  std::vector<NodeId> wires;
  // Nodes that must not be 0. If one is 0, an assertion of the circuit fails, or the program takes
  // a path that is not in the graph. Only the interpreter can handle such inputs.
  std::vector<NodeId> checks;
  // Each text or number that the program may log has two nodes: whether it does, and the number.
  std::vector<NodeId> logged;
  std::string log_texts;  // Each of them has its text here, which ends with 0. A number's is empty.
  bool guesses_paths = false;  // Whether a check can fail for inputs that the program accepts.
  std::string place_of_guess;  // The words " in the template NAME", if the program has names.
};

struct UnrollLimits {
  static constexpr std::size_t kUsualNodes = 20'000'000;
  static constexpr std::size_t kMaxNodes = 500'000'000;

  std::uint64_t instructions = 2'000'000'000;  // The limit of executed instructions, times scale().
  std::size_t nodes = kUsualNodes;  // The limit of graph nodes, which take about 50 bytes each.
  std::stop_token stop = {};
  std::chrono::milliseconds time = kDefaultWitnessTime;

  // Returns the limits with which a graph and its conversion into steps fit into this memory.
  static UnrollLimits for_memory(std::uint64_t size_bytes, std::stop_token stop = {}) {
    constexpr std::uint64_t kNodeBytes = 100;
    return {.nodes = static_cast<std::size_t>(
                std::min<std::uint64_t>(size_bytes / kNodeBytes, kMaxNodes)),
            .stop = std::move(stop)};
  }
  // The limits of all other work grow by this factor, as large circuits need it.
  [[nodiscard]] std::size_t scale() const { return std::max<std::size_t>(1, nodes / kUsualNodes); }
};

// Runs a program once with symbolic values for `inputs`, which lists all input signals in any
// order. Everything else is known, which usually includes addresses and loop counts. If a condition
// depends on an input, both branches run in turn, and the condition selects between the values that
// they wrote. The errors are:
//   failed_precondition  the program cannot be unrolled, as when an index depends on an input. The
//                        message names the template
//   too_large            a limit was reached
//   deadline_exceeded    it took longer than limits.time
//   cancelled            limits.stop was requested
base::Result<Unrolled> unroll(const Image& image, std::span<const Signal> inputs,
                              const UnrollLimits& limits);

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
