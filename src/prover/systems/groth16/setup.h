#pragma once

#include "prover/job.h"
#include "prover/systems/groth16/keys.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// Generates a key for development. The key is not trustworthy: this function wipes the trapdoor
// (tau, alpha, beta, delta), but the person who runs it could keep the trapdoor and forge proofs.
// Its gamma is -1, where a ceremony has 1, so that the verification key shows what it is.
// Returns `cancelled` after a stop request, and invalid_argument if the system is malformed or too
// large (see domain_log2_of()).
base::Result<ProvingKey> setup(const circom::ConstraintSystem& system, const Job& options);

// The secret of a setup ("toxic waste"), with which anybody can forge proofs. No value is 0.
struct Trapdoor {
  Fr tau, alpha, beta, delta;
};

// Returns the key for this trapdoor, with gamma = 1. It fails like setup().
base::Result<ProvingKey> setup_with_trapdoor(const circom::ConstraintSystem& system,
                                             const base::Secret<Trapdoor>& trapdoor,
                                             const Job& options);

// The two steps of setup(), for a caller that needs the trapdoor.
base::Secret<Trapdoor> random_trapdoor(base::Random& random);
base::Result<ProvingKey> development_key(const circom::ConstraintSystem& system,
                                         const base::Secret<Trapdoor>& trapdoor,
                                         const Job& options);

// The discrete logarithms of a proving key's points, which are as secret as the trapdoor. All
// vectors but h have one scalar per wire. Below, u, v and w are the polynomials that interpolate
// the wire's columns of A (with the extra rows for public signals), B and C.
struct KeyScalars {
  base::SecretVector<Fr> a;  // u(tau)
  base::SecretVector<Fr> b;  // v(tau)
  // The values beta u(tau) + alpha v(tau) + w(tau), divided by delta for private wires.
  base::SecretVector<Fr> c;
  base::SecretVector<Fr> h;  // L_{2i+1}(tau) / delta, where L is a Lagrange basis of twice the size
};

// REQUIRES: the system is well formed, and `domain_log2` is domain_log2_of(system).
KeyScalars key_scalars(const circom::ConstraintSystem& system, std::uint32_t domain_log2,
                       const Trapdoor& trapdoor, const math::Kernels& kernels);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
