#pragma once

#include <vector>

#include "prover/math/msm/scale.h"
#include "prover/systems/groth16/prepared_key.h"

// These functions compute the points for the rows of the domain that docs/PREPARED_KEYS.md calls U,
// V and P(x), and add them to the points of the wires. They return `cancelled` after a stop request.
namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// Returns the options for an MSM that is a small part of a preparation. It counts as no progress,
// but still calls the callback, which may pause the work.
inline math::MsmOptions msm_options(const math::ScaleOptions& options) {
  return {.stop = options.stop, .progress = [&options](std::size_t /*points*/) {
            if (options.progress) options.progress(0);
          }};
}

struct RowPoints {
  std::vector<G1Affine> u, v;
};
base::Result<RowPoints> row_points(const ProvingKeyView& key, const math::ScaleOptions& options);

// Adds C_ij V_i to the point of wire j, for each row i that has a product.
base::Status fold_products(std::span<G1Affine> wires, const circom::SparseMatrix& c,
                           const std::function<bool(std::size_t row)>& has_product,
                           const RowPoints& rows, const math::ScaleOptions& options);

// The quotient's sum Q(a, b) is bilinear in the rows a = A w and b = B w. So it equals
//   Q(a - a0, b - b0) + Q(a, b0) + Q(a0, b) - Q(a0, b0)
// where a0 and b0 are the rows of the baseline, or 0 for a matrix that baseline.rows leaves out.
// This adds the two middle terms, which are linear in w, to the points of the wires, and returns
// the last term. With Quotient::domain, Q includes the sum over V.
// Returns data_loss if the key's file has changed.
base::Result<math::G1> fold_baseline(std::span<G1Affine> wires, const ProvingKeyView& key,
                                     const Baseline& baseline, Quotient quotient,
                                     const RowPoints& rows, const math::ScaleOptions& options);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
