//! Chains of hashes, written with the gadgets of arkworks. The last hash is the public input.

use ark_crypto_primitives::crh::sha256::constraints::Sha256Gadget;
use ark_crypto_primitives::sponge::constraints::CryptographicSpongeVar;
use ark_crypto_primitives::sponge::poseidon::constraints::PoseidonSpongeVar;
use ark_crypto_primitives::sponge::poseidon::{PoseidonConfig, find_poseidon_ark_and_mds};
use ark_ff::PrimeField;
use ark_r1cs_std::fields::fp::FpVar;
use ark_r1cs_std::prelude::*;

use crate::relations::{ConstraintSynthesizer, ConstraintSystemRef, Result};

#[derive(Clone, Copy)]
pub struct Chain {
    pub is_sha256: bool,
    /// The chain is as long as fits into a domain of this many rows.
    pub rows: usize,
}

impl Chain {
    fn poseidon<F: PrimeField>(self, system: &ConstraintSystemRef<F>) -> Result<FpVar<F>> {
        const CONSTRAINTS_PER_HASH: usize = 243;
        let (ark, mds) = find_poseidon_ark_and_mds(F::MODULUS_BIT_SIZE.into(), 2, 8, 57, 0);
        let config = PoseidonConfig::new(8, 57, 5, mds, ark, 2, 1);
        let mut hash = FpVar::new_witness(system.clone(), || Ok(F::from(7u64)))?;
        while system.num_constraints() + 2 * CONSTRAINTS_PER_HASH < self.rows {
            let mut sponge = PoseidonSpongeVar::new(system.clone(), &config);
            let sibling = FpVar::new_witness(system.clone(), || Ok(hash.value()?.square()))?;
            sponge.absorb(&vec![hash, sibling])?;
            let output = sponge.squeeze_field_elements(1)?.remove(0);
            hash = FpVar::new_witness(system.clone(), || output.value())?;
            hash.enforce_equal(&output)?;
        }
        Ok(hash)
    }

    fn sha256<F: PrimeField>(self, system: &ConstraintSystemRef<F>) -> Result<FpVar<F>> {
        const CONSTRAINTS_PER_HASH: usize = 42_000;
        let mut hash = UInt8::new_witness_vec(system.clone(), &[7; 32])?;
        while system.num_constraints() + CONSTRAINTS_PER_HASH < self.rows {
            hash = Sha256Gadget::digest(&hash)?.0;
        }
        Boolean::le_bits_to_fp(&hash[..31].to_bits_le()?)
    }
}

impl<F: PrimeField> ConstraintSynthesizer<F> for Chain {
    fn generate_constraints(self, system: ConstraintSystemRef<F>) -> Result<()> {
        let hash = if self.is_sha256 { self.sha256(&system) } else { self.poseidon(&system) }?;
        FpVar::new_input(system, || hash.value())?.enforce_equal(&hash)
    }
}
