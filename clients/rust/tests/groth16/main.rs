//! Our Groth16 makes the same proofs as that of arkworks, in both versions.

mod with_06 {
    use ::{ark_bls12_381, ark_bn254, ark_ec, ark_ff, ark_groth16, ark_poly, ark_snark, ark_std};
    use ::ark_relations::gr1cs::{self as relations, LinearCombination, Matrix};
    use zkp_network::arkworks::Groth16;

    type Matrices<F> = [Matrix<F>];
    type Sum<F> = LinearCombination<F>;

    fn combine<F: PrimeField>(system: &System<F>, sum: Sum<F>) -> relations::Result<Variable> {
        system.new_lc(|| sum)
    }
    fn enforce<F: PrimeField>(system: &System<F>, [a, b, c]: [Sum<F>; 3]) -> relations::Result<()> {
        system.enforce_r1cs_constraint(|| a, || b, || c)
    }
    fn parts_of<F: PrimeField>(system: &System<F>) -> (Box<Matrices<F>>, Vec<F>) {
        let matrices = system.to_matrices().unwrap().remove(relations::R1CS_PREDICATE_LABEL);
        let values = [system.instance_assignment().unwrap(), system.witness_assignment().unwrap()];
        (matrices.unwrap().into(), values.concat())
    }

    include!("cases.rs");

    #[test]
    fn arkworks_proves_over_other_curves() {
        compare::<ark_bls12_377::Bls12_377, LibsnarkReduction>(5);
    }
}

mod with_05 {
    use ::{
        ark_bls12_381_05 as ark_bls12_381, ark_bn254_05 as ark_bn254, ark_ec_05 as ark_ec,
        ark_ff_05 as ark_ff, ark_groth16_05 as ark_groth16, ark_poly_05 as ark_poly,
        ark_snark_05 as ark_snark, ark_std_05 as ark_std,
    };
    use ::ark_relations_05::r1cs::{self as relations, LinearCombination};
    use zkp_network::arkworks_05::Groth16;

    type Matrices<F> = relations::ConstraintMatrices<F>;
    type Sum<F> = LinearCombination<F>;

    fn combine<F: PrimeField>(system: &System<F>, sum: Sum<F>) -> relations::Result<Variable> {
        system.new_lc(sum)
    }
    fn enforce<F: PrimeField>(system: &System<F>, [a, b, c]: [Sum<F>; 3]) -> relations::Result<()> {
        system.enforce_constraint(a, b, c)
    }
    fn parts_of<F: PrimeField>(system: &System<F>) -> (Box<Matrices<F>>, Vec<F>) {
        let system = system.borrow().unwrap();
        let values = [&system.instance_assignment[..], &system.witness_assignment].concat();
        (Box::new(system.to_matrices().unwrap()), values)
    }

    include!("cases.rs");

    #[test]
    fn the_flag_for_infinity_counts_and_not_the_coordinates() {
        let mut key = key_of::<Bn254, LibsnarkReduction>(Chain { length: 100 });
        key.l_query[3].infinity = true;
        let [r, s] = [3u64, 4].map(Into::into);
        assert_eq!(
            Groth16::<Bn254>::create_proof_with_reduction(Chain { length: 100 }, &key, r, s),
            Original::<Bn254>::create_proof_with_reduction(Chain { length: 100 }, &key, r, s)
        );
    }
}
