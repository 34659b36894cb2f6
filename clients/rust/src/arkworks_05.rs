//! Converts Groth16 proofs and keys from snarkjs' JSON to the types of arkworks 0.5, and proofs back.
//!
//! Each number must be less than its modulus, and each point must be in its group.

#[allow(clippy::duplicate_mod)]
#[path = "arkworks/conversions.rs"]
mod conversions;

use ::{
    ark_bls12_381_05 as ark_bls12_381, ark_bn254_05 as ark_bn254, ark_ec_05 as ark_ec,
    ark_ff_05 as ark_ff, ark_groth16_05 as ark_groth16,
};
use ark_groth16_05::Proof;

pub use self::conversions::{Curve, verifying_key};
use crate::{Proved, Result};

impl Proved {
    /// Returns the proof and its public inputs, as `Groth16::verify_proof` takes them.
    pub fn to_arkworks_05<C: Curve>(&self) -> Result<(Proof<C>, Vec<C::ScalarField>)> {
        conversions::to_arkworks(self)
    }

    /// Writes a proof of arkworks as snarkjs does.
    pub fn from_arkworks_05<C: Curve>(proof: &Proof<C>, public_inputs: &[C::ScalarField]) -> Self {
        conversions::from_arkworks(proof, public_inputs)
    }
}
