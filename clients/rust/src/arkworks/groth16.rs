//! This file is compiled once for each version of arkworks, whose crates the parent module names.

use std::marker::PhantomData;
use std::{panic, thread};

use super::ark_ec::pairing::Pairing;
use super::ark_ff::{UniformRand, Zero};
use super::ark_groth16::r1cs_to_qap::{LibsnarkReduction, R1CSToQAP};
use super::ark_groth16::{self, PreparedVerifyingKey, Proof, ProvingKey, VerifyingKey};
use super::ark_poly::GeneralEvaluationDomain;
use super::ark_snark::{CircuitSpecificSetupSNARK, SNARK};
use super::ark_std::rand::{CryptoRng, Rng, RngCore};
use super::probe::Probe;
use super::prover::Prover;
use super::relations::{
    self, ConstraintSynthesizer, ConstraintSystemRef, Matrices, SynthesisError,
};
use super::sides::Sides;

type Result<T> = std::result::Result<T, SynthesisError>;
type Original<E, QAP> = ark_groth16::Groth16<E, QAP>;

/// Replaces `ark_groth16::Groth16`, and has the same functions. With the same random numbers, it
/// makes the same proofs. libzkp computes them over BN254 and BLS12-381. Each step has as many threads
/// as the current pool of rayon, and two steps can overlap unless that is one. arkworks does all
/// else: setups, verification and other curves. `SNARKGadget` needs arkworks' own type.
///
/// As in arkworks, a proof is not verified, and is invalid if the circuit is not satisfied. Its time
/// depends on the witness, copies of the witness are not wiped, and the key is trusted.
///
/// # Panics
///
/// Where libzkp proves, it panics if memory runs out, or if it finds that a point of the key is not on
/// its curve.
pub struct Groth16<E: Pairing, QAP: R1CSToQAP = LibsnarkReduction>(PhantomData<(E, QAP)>);

impl<E: Pairing, QAP: R1CSToQAP> Groth16<E, QAP> {
    /// Proves an assignment, which begins with 1 and the inputs. `r` and `s` must be random.
    pub fn create_proof_with_reduction_and_matrices(
        pk: &ProvingKey<E>,
        r: E::ScalarField,
        s: E::ScalarField,
        matrices: &Matrices<E::ScalarField>,
        num_inputs: usize,
        num_constraints: usize,
        full_assignment: &[E::ScalarField],
    ) -> Result<Proof<E>> {
        let Some(prover) = Prover::new(pk) else {
            let prove = Original::<E, QAP>::create_proof_with_reduction_and_matrices;
            return prove(pk, r, s, matrices, num_inputs, num_constraints, full_assignment);
        };
        let h = if let Some(reduction) = prover.reduction_of(Probe::map_matrices::<QAP>) {
            let rows = relations::rows_of(matrices);
            let sides = Sides::of_matrices(rows, num_constraints, full_assignment);
            prover.quotient(reduction, sides, &full_assignment[..num_inputs])
        } else {
            let map = QAP::witness_map_from_matrices::<_, GeneralEvaluationDomain<_>>;
            map(matrices, num_inputs, num_constraints, full_assignment)
        };
        let h = prover.sum_of_quotient(&h?);
        Ok(prover.proof(prover.sums(full_assignment, num_inputs, !r.is_zero()), h, [r, s]))
    }

    /// Synthesizes the circuit and proves it. `r` and `s` must be random.
    pub fn create_proof_with_reduction<C: ConstraintSynthesizer<E::ScalarField>>(
        circuit: C,
        pk: &ProvingKey<E>,
        r: E::ScalarField,
        s: E::ScalarField,
    ) -> Result<Proof<E>> {
        let Some(prover) = Prover::new(pk) else {
            return Original::<E, QAP>::create_proof_with_reduction(circuit, pk, r, s);
        };
        let reduction = prover.reduction_of(Probe::map_circuit::<QAP>);
        let system = relations::synthesize(circuit, reduction.is_none())?;
        let (assignment, input_count) = relations::assignment_of(&system)?;
        let sums = || prover.sums(&assignment, input_count, !r.is_zero());
        let quotient = |system: &ConstraintSystemRef<_>| match reduction {
            Some(reduction) => {
                prover.quotient(reduction, relations::sides_of(system)?, &assignment[..input_count])
            }
            None => QAP::witness_map::<_, GeneralEvaluationDomain<_>>(system.clone()),
        };
        if rayon::current_num_threads() == 1 {
            return Ok(prover.proof(sums(), prover.sum_of_quotient(&quotient(&system)?), [r, s]));
        }
        // A constraint system belongs to one thread, so other threads compute the MSMs meanwhile.
        thread::scope(|scope| {
            let sums = scope.spawn(sums);
            let h = quotient(&system)?;
            let prover = &prover;
            let h = scope.spawn(move || prover.sum_of_quotient(&h));
            drop(system);
            let sums = sums.join().unwrap_or_else(|payload| panic::resume_unwind(payload));
            let h = h.join().unwrap_or_else(|payload| panic::resume_unwind(payload));
            Ok(prover.proof(sums, h, [r, s]))
        })
    }

    /// Synthesizes the circuit, and proves it with zero knowledge.
    pub fn create_random_proof_with_reduction<C: ConstraintSynthesizer<E::ScalarField>>(
        circuit: C,
        pk: &ProvingKey<E>,
        rng: &mut impl Rng,
    ) -> Result<Proof<E>> {
        let (r, s) = (UniformRand::rand(rng), UniformRand::rand(rng));
        Self::create_proof_with_reduction(circuit, pk, r, s)
    }

    /// Makes a proof that does not hide the witness.
    pub fn create_proof_with_reduction_no_zk<C: ConstraintSynthesizer<E::ScalarField>>(
        circuit: C,
        pk: &ProvingKey<E>,
    ) -> Result<Proof<E>> {
        Self::create_proof_with_reduction(circuit, pk, Zero::zero(), Zero::zero())
    }

    /// Calls the function of arkworks.
    pub fn rerandomize_proof(
        vk: &VerifyingKey<E>,
        proof: &Proof<E>,
        rng: &mut impl Rng,
    ) -> Proof<E> {
        Original::<E, QAP>::rerandomize_proof(vk, proof, rng)
    }

    /// Calls the function of arkworks.
    pub fn generate_random_parameters_with_reduction<C: ConstraintSynthesizer<E::ScalarField>>(
        circuit: C,
        rng: &mut impl Rng,
    ) -> Result<ProvingKey<E>> {
        Original::<E, QAP>::generate_random_parameters_with_reduction(circuit, rng)
    }

    /// Calls the function of arkworks.
    #[allow(clippy::too_many_arguments)]
    pub fn generate_parameters_with_qap<C: ConstraintSynthesizer<E::ScalarField>>(
        circuit: C,
        alpha: E::ScalarField,
        beta: E::ScalarField,
        gamma: E::ScalarField,
        delta: E::ScalarField,
        g1_generator: E::G1,
        g2_generator: E::G2,
        rng: &mut impl Rng,
    ) -> Result<ProvingKey<E>> {
        let generate = Original::<E, QAP>::generate_parameters_with_qap;
        generate(circuit, alpha, beta, gamma, delta, g1_generator, g2_generator, rng)
    }

    /// Calls the function of arkworks.
    pub fn prepare_inputs(
        pvk: &PreparedVerifyingKey<E>,
        public_inputs: &[E::ScalarField],
    ) -> Result<E::G1> {
        Original::<E, QAP>::prepare_inputs(pvk, public_inputs)
    }

    /// Calls the function of arkworks.
    pub fn verify_proof_with_prepared_inputs(
        pvk: &PreparedVerifyingKey<E>,
        proof: &Proof<E>,
        prepared_inputs: &E::G1,
    ) -> Result<bool> {
        Original::<E, QAP>::verify_proof_with_prepared_inputs(pvk, proof, prepared_inputs)
    }

    /// Calls the function of arkworks.
    pub fn verify_proof(
        pvk: &PreparedVerifyingKey<E>,
        proof: &Proof<E>,
        public_inputs: &[E::ScalarField],
    ) -> Result<bool> {
        Original::<E, QAP>::verify_proof(pvk, proof, public_inputs)
    }
}

impl<E: Pairing, QAP: R1CSToQAP> SNARK<E::ScalarField> for Groth16<E, QAP> {
    type ProvingKey = ProvingKey<E>;
    type VerifyingKey = VerifyingKey<E>;
    type Proof = Proof<E>;
    type ProcessedVerifyingKey = PreparedVerifyingKey<E>;
    type Error = SynthesisError;

    fn circuit_specific_setup<C: ConstraintSynthesizer<E::ScalarField>, R: RngCore + CryptoRng>(
        circuit: C,
        rng: &mut R,
    ) -> Result<(ProvingKey<E>, VerifyingKey<E>)> {
        Original::<E, QAP>::circuit_specific_setup(circuit, rng)
    }

    fn prove<C: ConstraintSynthesizer<E::ScalarField>, R: RngCore + CryptoRng>(
        pk: &ProvingKey<E>,
        circuit: C,
        rng: &mut R,
    ) -> Result<Proof<E>> {
        Self::create_random_proof_with_reduction(circuit, pk, rng)
    }

    fn process_vk(vk: &VerifyingKey<E>) -> Result<PreparedVerifyingKey<E>> {
        Original::<E, QAP>::process_vk(vk)
    }

    fn verify_with_processed_vk(
        pvk: &PreparedVerifyingKey<E>,
        public_inputs: &[E::ScalarField],
        proof: &Proof<E>,
    ) -> Result<bool> {
        Original::<E, QAP>::verify_with_processed_vk(pvk, public_inputs, proof)
    }
}

impl<E: Pairing, QAP: R1CSToQAP> CircuitSpecificSetupSNARK<E::ScalarField> for Groth16<E, QAP> {}
