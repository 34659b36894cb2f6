#pragma once

#include <cstdint>
#include <optional>

#include "prover/curve/point.h"

// The guesses with which anybody would try to find the secret of a point.
namespace zkp::prover::safety {

// The k for which `point` is k or -k times `base`, if there is one below 2^bits. It may also find a
// slightly larger one. Takes 2^(bits / 2 + 1) additions. REQUIRES: `base` is not infinity; bits <= 40.
template <class Params>
std::optional<std::uint64_t> find_small_ratio(const curve::AffinePoint<Params>& point,
                                              const curve::AffinePoint<Params>& base,
                                              unsigned bits);

// Whether the secret of `point` is a root of unity whose order divides 3 * 2^log. REQUIRES: log <= 28.
template <class Params>
bool is_root_of_unity(const curve::AffinePoint<Params>& point,
                      const curve::AffinePoint<Params>& generator, unsigned log);

// The same for the order 12, in half a millisecond.
bool is_twelfth_root_of_unity(const curve::G1Affine& point);

// Whether one beacon whose value is in tutorials and tools has made the point from the generator. This
// recognises such keys in files that do not list their contributions.
bool is_of_known_beacon(const curve::G2Affine& tau_beta_or_delta);

}  // namespace zkp::prover::safety
