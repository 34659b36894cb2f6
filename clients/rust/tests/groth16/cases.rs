// main.rs includes these cases once for each version of arkworks.

use ark_bls12_381::Bls12_381;
use ark_bn254::Bn254;
use ark_ec::pairing::Pairing;
use ark_ff::PrimeField;
use ark_groth16::r1cs_to_qap::{LibsnarkReduction, R1CSToQAP};
use ark_groth16::{Groth16 as Original, ProvingKey};
use ark_poly::EvaluationDomain;
use ark_snark::SNARK;
use ark_std::rand::{SeedableRng, rngs::StdRng};
use relations::{ConstraintSynthesizer, ConstraintSystem, ConstraintSystemRef as System, Variable};

/// Each constraint multiplies a nested linear combination by the last value, or by a bit.
#[derive(Clone, Copy)]
struct Chain {
    length: u64,
}

impl<F: PrimeField> ConstraintSynthesizer<F> for Chain {
    fn generate_constraints(self, system: System<F>) -> relations::Result<()> {
        let mut value = F::from(9u64);
        let mut last = (system.new_input_variable(|| Ok(value))?, value);
        let mut sum = last.0;
        for i in 0..self.length {
            let factor = F::from(i % 3) - F::from(i % 5);
            sum = combine(&system, Sum::from((factor, sum)) + last.0 + (F::from(i), Variable::One))?;
            value = factor * value + last.1 + F::from(i);
            if i % 4 == 3 {
                last = (system.new_witness_variable(|| Ok(F::from(i % 8 / 4)))?, F::from(i % 8 / 4));
            }
            let product = system.new_witness_variable(|| Ok(value * last.1))?;
            enforce(&system, [sum.into(), last.0.into(), product.into()])?;
            last = (product, value * last.1);
        }
        enforce(&system, [Sum::zero(), sum.into(), Sum::zero()])
    }
}

/// With `SCALE` 1, this is the reduction of snarkjs. With another, it is one that nobody uses.
struct OnCoset<const SCALE: u64>;

impl<const SCALE: u64> R1CSToQAP for OnCoset<SCALE> {
    fn instance_map_with_evaluation<F: PrimeField, D: EvaluationDomain<F>>(
        system: System<F>,
        t: &F,
    ) -> relations::Result<(Vec<F>, Vec<F>, Vec<F>, F, usize, usize)> {
        LibsnarkReduction::instance_map_with_evaluation::<F, D>(system, t)
    }

    fn witness_map_from_matrices<F: PrimeField, D: EvaluationDomain<F>>(
        matrices: &Matrices<F>,
        inputs: usize,
        constraints: usize,
        values: &[F],
    ) -> relations::Result<Vec<F>> {
        let h = LibsnarkReduction::witness_map_from_matrices::<F, D>(matrices, inputs, constraints, values)?;
        let odd = D::new_coset(h.len(), F::get_root_of_unity(2 * h.len() as u64).unwrap()).unwrap();
        Ok(odd.fft(&h).into_iter().map(|value| -value * F::from(2 * SCALE)).collect())
    }

    fn h_query_scalars<F: PrimeField, D: EvaluationDomain<F>>(
        max_power: usize,
        t: F,
        _: F,
        delta_inverse: F,
    ) -> relations::Result<Vec<F>> {
        let all = D::new(2 * (max_power + 1)).unwrap().evaluate_all_lagrange_coefficients(t);
        Ok(all.into_iter().skip(1).step_by(2).map(|l| l * delta_inverse / F::from(SCALE)).collect())
    }
}

/// This reduction has only the function that arkworks calls for a circuit.
struct ForCircuits;

impl R1CSToQAP for ForCircuits {
    fn instance_map_with_evaluation<F: PrimeField, D: EvaluationDomain<F>>(
        _: System<F>,
        _: &F,
    ) -> relations::Result<(Vec<F>, Vec<F>, Vec<F>, F, usize, usize)> {
        unimplemented!()
    }

    fn witness_map<F: PrimeField, D: EvaluationDomain<F>>(system: System<F>) -> relations::Result<Vec<F>> {
        OnCoset::<3>::witness_map::<F, D>(system)
    }

    fn witness_map_from_matrices<F: PrimeField, D: EvaluationDomain<F>>(
        _: &Matrices<F>,
        _: usize,
        _: usize,
        _: &[F],
    ) -> relations::Result<Vec<F>> {
        unimplemented!()
    }

    fn h_query_scalars<F: PrimeField, D: EvaluationDomain<F>>(_: usize, _: F, _: F, _: F) -> relations::Result<Vec<F>> {
        unimplemented!()
    }
}

fn key_of<E: Pairing, QAP: R1CSToQAP>(circuit: Chain) -> ProvingKey<E> {
    Groth16::<E, QAP>::circuit_specific_setup(circuit, &mut StdRng::seed_from_u64(1)).unwrap().0
}

fn compare<E: Pairing, QAP: R1CSToQAP>(length: u64) {
    let circuit = Chain { length };
    let key = key_of::<E, QAP>(circuit);
    let proof = Groth16::<E, QAP>::prove(&key, circuit, &mut StdRng::seed_from_u64(2)).unwrap();
    assert_eq!(proof, Original::<E, QAP>::prove(&key, circuit, &mut StdRng::seed_from_u64(2)).unwrap());
    assert!(Groth16::<E, QAP>::verify(&key.vk, &[9u64.into()], &proof).unwrap());
    assert!(!Groth16::<E, QAP>::verify(&key.vk, &[8u64.into()], &proof).unwrap());
    assert_eq!(
        Groth16::<E, QAP>::create_proof_with_reduction_no_zk(circuit, &key),
        Original::<E, QAP>::create_proof_with_reduction_no_zk(circuit, &key)
    );

    let system = ConstraintSystem::new_ref();
    circuit.generate_constraints(system.clone()).unwrap();
    system.finalize();
    let (matrices, mut values) = parts_of(&system);
    let ([r, s], count) = ([5u64, 6].map(Into::into), system.num_constraints());
    let ours = Groth16::<E, QAP>::create_proof_with_reduction_and_matrices;
    let theirs = Original::<E, QAP>::create_proof_with_reduction_and_matrices;
    assert_eq!(ours(&key, r, s, &matrices, 2, count, &values), theirs(&key, r, s, &matrices, 2, count, &values));
    if length > 0 {
        values[2] += r;
        let wrong = ours(&key, r, s, &matrices, 2, count, &values).unwrap();
        assert!(!Groth16::<E, QAP>::verify(&key.vk, &[9u64.into()], &wrong).unwrap());
    }
}

// 13 fills a domain, and 100 has enough points for the bucket method.
const LENGTHS: [u64; 4] = [0, 13, 14, 100];

#[test]
fn proofs_are_the_same_with_the_reduction_of_arkworks() {
    for length in LENGTHS {
        compare::<Bn254, LibsnarkReduction>(length);
        compare::<Bls12_381, LibsnarkReduction>(length);
    }
}

#[test]
fn proofs_are_the_same_with_the_reduction_of_circom() {
    for length in LENGTHS {
        compare::<Bn254, OnCoset<1>>(length);
        compare::<Bls12_381, OnCoset<1>>(length);
    }
}

#[test]
fn an_unknown_reduction_computes_its_own_quotient() {
    compare::<Bn254, OnCoset<3>>(14);
    let key = key_of::<Bn254, OnCoset<3>>(Chain { length: 14 });
    let proof = Groth16::<Bn254, ForCircuits>::create_proof_with_reduction_no_zk(Chain { length: 14 }, &key);
    assert!(Original::<Bn254>::verify(&key.vk, &[9u64.into()], &proof.unwrap()).unwrap());
}

#[test]
fn proofs_are_the_same_on_one_thread() {
    let pool = rayon::ThreadPoolBuilder::new().num_threads(1).build().unwrap();
    pool.install(|| compare::<Bn254, LibsnarkReduction>(14));
}

#[test]
#[should_panic(expected = "a point is not on the curve")]
fn a_damaged_key_gives_no_proof() {
    let mut key = key_of::<Bn254, LibsnarkReduction>(Chain { length: 5 });
    key.l_query[0].y += ark_bn254::Fq::from(1u64);
    let _ = Groth16::<Bn254>::create_proof_with_reduction_no_zk(Chain { length: 5 }, &key);
}
