#pragma once

#include <vector>

#include "base/bytes.h"
#include "base/result.h"
#include "prover/curve/point.h"

namespace zkp::prover::formats {

// The result of a powers of tau ceremony (phase 1), for a domain of 2^domain_log points. All lists
// have 2^domain_log points in the Lagrange basis L_i of this domain.
struct PowersOfTau {
  std::uint32_t domain_log = 0;
  std::vector<curve::G1Affine> lagrange_tau_g1;        // L_i(tau) G1
  std::vector<curve::G1Affine> lagrange_alpha_tau_g1;  // alpha L_i(tau) G1
  std::vector<curve::G1Affine> lagrange_beta_tau_g1;   // beta L_i(tau) G1
  std::vector<curve::G2Affine> lagrange_tau_g2;        // L_i(tau) G2
  std::vector<curve::G1Affine> h;  // L_{2i+1}(tau) G1, of the domain of twice the size
  curve::G1Affine alpha1, beta1;
  curve::G2Affine beta2;
};

// .ptau v1, prepared for phase 2. Reads the points for a domain of 2^domain_log.
base::Result<PowersOfTau> read_ptau(base::ByteView file, std::uint32_t domain_log);

}  // namespace zkp::prover::formats
