#pragma once

#include "prover/systems/groth16/trapdoor.h"

namespace zkp::prover::groth16 {

// The discrete logarithms of a proving key's points. As secret as the trapdoor.
// u, v and w are the polynomials of a wire: they interpolate its columns of A (with the extra
// rows), B and C. All vectors but h have one scalar per wire.
struct KeyScalars {
  base::SecretVector<Fr> a;  // u(tau)
  base::SecretVector<Fr> b;  // v(tau)
  // beta u(tau) + alpha v(tau) + w(tau), and divided by delta for private wires
  base::SecretVector<Fr> c;
  base::SecretVector<Fr> h;  // L_{2i+1}(tau) / delta, of the domain of twice the size
};

// REQUIRES: the system is well formed, and domain_log is domain_log_of(system).
KeyScalars key_scalars(const circuit::ConstraintSystem& system, std::uint32_t domain_log,
                       const Trapdoor& trapdoor, const backend::Kernels& kernels);

}  // namespace zkp::prover::groth16
