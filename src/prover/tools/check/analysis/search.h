#pragma once

#include "prover/tools/check/analysis/solver.h"
#include "prover/tools/check/analysis/uniqueness.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {

using Values = base::SecretVector<Fr>;  // One for each wire of a NormalCircuit.

// Looks for witnesses. It chooses values in the order of the proof, and takes back only the last
// choice. So an attempt costs about as much as calculating a witness, and failing proves nothing.
// The caller checks each result against the constraints.
class Search {
 public:
  static constexpr unsigned kSmallNumbers = 0, kLargeNumbers = 5;  // Two of the styles.
  struct Wish {
    unsigned style = 0;             // Each style chooses other inputs.
    std::span<const Fr> like = {};  // If given, its values are preferred to those of the style.
    Terms fixed = {};               // Wires with the values that they must have.
    const Doubt* zero_divisor = nullptr;  // A quotient whose divisor must be 0.
    // Whether the last wires keep the values of `like` first, so that earlier ones must adapt.
    bool begins_at_end = false;
    bool is_tolerant = false;  // Whether a result may violate constraints.
  };
  // What another value for a doubtful wire leads to.
  struct Variant {
    const Doubt& doubt;
    // A second witness with the same inputs. It is empty if the value got through a long
    // calculation, such as a hash, and failed only at a constraint on its result.
    std::span<const Fr> values;
  };
  using IsWanted = base::FunctionRef<bool(const Doubt&)>;
  // Returns whether the doubt needs no further variants.
  using OnVariant = base::FunctionRef<bool(const Variant&)>;

  // REQUIRES: the arguments outlive this object.
  Search(const NormalCircuit& circuit, const Uniqueness& uniqueness, WorkMeter& effort);

  std::optional<Values> find(const Wish& wish);
  // Tries other values for each wanted doubt, with the inputs and the earlier doubts as in `first`.
  void vary(std::span<const Fr> first, IsWanted is_wanted, OnVariant on_variant);

 private:
  [[nodiscard]] Fr preferred_value(Wire wire, const Wish& wish);
  [[nodiscard]] std::vector<Fr> other_values(Wire wire, const Fr& usual);
  bool try_value(Wire wire, const Fr& value);
  bool choose(std::span<const Wire> wires, const Wish& wish);
  void vary_one(const Doubt& doubt, std::span<const Wire> later, std::span<const Fr> first,
                OnVariant on_variant);

  const NormalCircuit& circuit_;
  const Uniqueness& uniqueness_;
  WorkMeter& effort_;
  PartialWitness solver_;
  std::vector<Wire> inputs_;  // Those that are likely to follow from the others come last.
  base::SeededRandom random_{1};
  unsigned failure_depth_ = 0;  // The depth of the conflict for which choose() has failed.
};

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
