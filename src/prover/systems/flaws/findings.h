#pragma once

#include <string_view>

#include "base/unaligned_span.h"
#include "prover/math/points/point.h"
#include "prover/systems/flaws.h"
#include "prover/systems/flaws/ceremony_record.h"

namespace zkp::prover::systems::inline ZKP_CURVE {

// Collects the flaws of one key, with the rules that all proof systems share. One mistake shows in
// many places, so this keeps only the first reason why the secrets of a phase are known.
class Findings {
 public:
  explicit Findings(const KeyEvidence& evidence)
      : is_thorough_(evidence.is_thorough),
        is_for_verdict_(evidence.is_for_verdict),
        hash_beacon_(evidence.hash_beacon) {}

  // Tries to guess the secret `name`, where `point` is that secret times the generator.
  void guess_secret(Phase phase, std::string_view name, const math::G1Affine& point);
  void guess_secret(Phase phase, std::string_view name, const math::G2Affine& point);
  // Tries to guess the ratio of two secrets. `names` is a text such as "beta and delta".
  template <class Point>
  void guess_ratio(Phase phase, std::string_view names, const Point& first, const Point& second);
  // Adds a flaw if the powers tau^i G1 show that tau is a root of unity.
  void check_powers(base::UnalignedSpan<math::G1Affine> powers);
  // Applies all rules to a .ptau, unless `ptau` is empty. Only Groth16 uses its alpha and beta.
  base::Status check_ptau(base::ByteView ptau, bool needs_alpha_and_beta);
  // Adds a flaw if the record has no contribution whose secret stays unknown.
  void check_record(Phase phase, const CeremonyRecord& record, bool needs_alpha_and_beta = false);
  // Does the same for phase 2, and also compares the record with two points that only a .zkey has.
  void check_record_of_key(const CeremonyRecord& record, const math::G1Affine& delta,
                           const math::G1Affine& beta);

  void add_root_of_unity();
  void add_cancelled_contributions();
  void add_equal_secrets();
  void add(Flaw flaw) { flaws_.push_back(std::move(flaw)); }

  [[nodiscard]] bool is_thorough() const { return is_thorough_; }
  // Returns whether a flaw already shows that anybody can know the secrets of this phase.
  [[nodiscard]] bool is_known(Phase phase) const { return is_known_[static_cast<int>(phase)]; }
  [[nodiscard]] bool is_empty() const { return flaws_.empty(); }
  [[nodiscard]] Flaws take() && { return std::move(flaws_); }

 private:
  [[nodiscard]] unsigned guessed_bits() const;
  void add_known_secret(Flaw flaw);
  void add_known_secret(Phase phase, Flaw::Kind kind, std::string_view cause) {
    add_known_secret(known_secret_flaw(phase, kind, cause));
  }
  void add_small_secret(Phase phase, std::string_view name, std::uint64_t secret);
  void guess_ratios_of_phase_1(const std::array<math::G1Affine, 3>& tau_alpha_and_beta);
  template <class Point>
  void guess_factor(Phase phase, std::string_view name, const Point& point, const Point& generator);

  bool is_thorough_, is_for_verdict_;
  HashBeacon hash_beacon_;
  bool is_known_[2] = {};
  Flaws flaws_;
};

}  // namespace zkp::prover::systems::inline ZKP_CURVE
