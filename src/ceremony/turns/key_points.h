#pragma once

#include <array>
#include <optional>

#include "ceremony/turns/turns.h"
#include "prover/tools/trusted_setup/groth16/key_contributions.h"

namespace zkp::ceremony::turns::inline ZKP_CURVE {

// The points that a contribution to a key changes, as one list: those of C, and then those of H.
struct KeyPoints {
  // The points of a key.
  KeyPoints(base::ByteView zkey, const systems::groth16::ZkeyLayout& layout)
      : whole(zkey), parts{layout.c, layout.h} {}
  // The points of a response, in which they are as many as in `like`.
  KeyPoints(base::ByteView response, const KeyPoints& like)
      : whole(response),
        parts{response.first(like.parts[0].size()),
              response.subspan(like.parts[0].size(), like.parts[1].size())} {}

  [[nodiscard]] std::size_t size_bytes() const { return parts[0].size() + parts[1].size(); }

  // Calls `visit` with checked copies of the points, and the index of the first one in the list.
  using Visit = std::function<base::Status(std::span<const G1Affine> points, std::uint64_t first)>;
  base::Status read(circom::PointChecks checks, const Job& job, const Pieces& pieces,
                    const Visit& visit) const;

  [[nodiscard]] std::size_t count_of(std::size_t part) const {
    return parts[part].size() / sizeof(G1Affine);
  }

  base::ByteView whole;  // The file that contains the parts.
  std::array<base::ByteView, 2> parts;
};

// Returns the sum of rho^(first + i) points[i]. REQUIRES: the points are in G1.
base::Result<math::G1> input_sum(std::span<const G1Affine> points, std::uint64_t first,
                                 const math::Fr& rho, const Job& job);

// No proof needs the last of the n dimensions of H, and bellman's format leaves it out. With the root
// of unity w of order n, that subtracts w^i D from H[i], where D is the mean of w^-j H[j].
struct UnusedDimension {
  static base::Result<UnusedDimension> of(const KeyPoints& points, const Job& job,
                                          const Pieces& pieces);

  math::Fr root;  // This is w.
  math::G1 mean;  // This is D.
};

// Checks that the points of `after` are in G1, and are those of `before` divided by the secret that
// has multiplied delta. They may have lost the unused dimension, and the result says so. Nothing else
// may be there, or later contributors would divide it (input_proof.h).
// REQUIRES: the points of `before` are in G1.
base::Result<std::optional<UnusedDimension>> check_divided(const KeyPoints& before,
                                                           const KeyPoints& after,
                                                           const Multiplication<G2Affine>& delta,
                                                           const Job& job, const Pieces& pieces);

}  // namespace zkp::ceremony::turns::inline ZKP_CURVE
