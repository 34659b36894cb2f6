#pragma once

#include <functional>
#include <map>

#include "prover/tools/check/analysis/search.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {

// Two witnesses that satisfy the original constraints and have the same inputs.
struct WitnessPair {
  Wire wire;  // The doubtful wire in which they begin to differ.
  circom::Witness first, second;
  std::vector<std::size_t> outputs;  // The places of the outputs in which they differ, from 0.
};

// Collects the witnesses that turn doubts and hazards into findings. It spends an amount of work that
// is proportional to the size of the circuit, and checks each witness against the original constraints.
class WitnessCollector {
 public:
  // Doubts with the same number are the same place in several instances, so a few stand for all.
  using PlaceOf = std::function<std::uint32_t(Wire)>;
  // REQUIRES: the arguments outlive this object.
  WitnessCollector(const circom::ConstraintSystem& system, const NormalCircuit& circuit,
                   const Uniqueness& uniqueness, WorkMeter& effort);

  // REQUIRES: the witness satisfies the constraints.
  void add_witness(const circom::Witness& witness) {
    firsts_.push_back(circuit_.values_of(witness));
  }
  [[nodiscard]] bool has_witness() const { return !firsts_.empty(); }

  void examine_doubts(const PlaceOf& place_of);
  // Looks for inputs with which a doubtful divisor is 0. REQUIRES: examine_doubts() has run.
  void force_divisors_to_zero();
  // Returns a witness in which these wires have these values.
  std::optional<circom::Witness> find_witness_with(Terms fixed);
  // Also tries to keep the results of the first witness. REQUIRES: there is one.
  std::optional<circom::Witness> find_forgery_with(Terms fixed);
  std::optional<circom::Witness> find_witness_in_style(unsigned style);

  // Each pair differs in an output in which no earlier one does, or is the first of its place.
  std::vector<WitnessPair> take_pairs() { return std::move(pairs_); }
  // A wire that was seen to have a second value, although no output changed with it.
  struct LooseWire {
    Wire wire;
    bool
        has_second_witness;  // Otherwise, only a constraint after a long calculation refused the value.
  };
  [[nodiscard]] const std::map<std::uint32_t, LooseWire>& loose_wires() const { return loose_; }
  // Returns the wires of the doubts that have the same place and kind as that of a loose wire.
  [[nodiscard]] std::vector<Wire> doubts_like(Wire loose) const;

 private:
  // Allows `times` the work of calculating a witness from now on, and a fixed amount for small circuits.
  void allow_work(std::uint64_t times);
  [[nodiscard]] bool may_go_on() const { return !effort_.is_over() && effort_.spent() < limit_; }
  [[nodiscard]] std::optional<circom::Witness> checked(std::span<const Fr> values) const;
  [[nodiscard]] std::size_t index_of(const Doubt& doubt) const;
  [[nodiscard]] bool is_wanted(const Doubt& doubt) const;
  [[nodiscard]] bool has_open_outputs() const;
  // x * y = 0 alone is half of a test for zero, and leaves y free whenever x is 0.
  [[nodiscard]] bool is_half_test(const Doubt& doubt) const;
  // A flag is a bit that may be free only for some inputs, as in one side of an OR.
  [[nodiscard]] bool is_flag(const Doubt& doubt) const;
  [[nodiscard]] bool has_open_flags() const;
  void choose_samples(const PlaceOf& place_of);
  void vary(std::span<const Fr> first, bool is_valid, Search::IsWanted is_chosen);
  void vary_all(std::span<const Fr> first);
  bool record(std::span<const Fr> first, bool is_valid, const Search::Variant& variant);

  const circom::ConstraintSystem& system_;
  const NormalCircuit& circuit_;
  const Uniqueness& uniqueness_;
  WorkMeter& effort_;
  Search search_;
  std::uint64_t limit_ = 0;
  std::vector<Values> firsts_;  // Valid witnesses, from which the search starts.
  // For each doubt: its place, whether it stands for its place, and how many open outputs it causes.
  std::vector<std::uint32_t> places_, caused_;
  std::vector<bool> is_sample_, is_refuted_;  // The second has an entry for each output.
  std::map<std::uint32_t, LooseWire> loose_;  // By place.
  std::map<std::uint32_t, std::size_t> pair_counts_;
  std::vector<WitnessPair> pairs_;
};

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
