//! A faster `Groth16` for ark-groth16 0.5, and conversions between its types and snarkjs' JSON.
//!
//! In a conversion, each number must be less than its modulus, and each point must be in its group.

#![allow(clippy::duplicate_mod)]

#[path = "arkworks/conversions.rs"]
mod conversions;
#[cfg(feature = "local")]
#[path = "arkworks/groth16.rs"]
mod groth16;
#[cfg(feature = "local")]
#[allow(unsafe_code)]
#[path = "arkworks/native.rs"]
mod native;
#[cfg(feature = "local")]
#[path = "arkworks/probe.rs"]
mod probe;
#[cfg(feature = "local")]
#[path = "arkworks/prover.rs"]
mod prover;
#[cfg(feature = "local")]
#[path = "arkworks/relations_05.rs"]
mod relations;
#[cfg(feature = "local")]
#[path = "arkworks/sides.rs"]
mod sides;

use ::{
    ark_bls12_381_05 as ark_bls12_381, ark_bn254_05 as ark_bn254, ark_ec_05 as ark_ec,
    ark_ff_05 as ark_ff, ark_groth16_05 as ark_groth16,
};
#[cfg(feature = "local")]
use ::{ark_poly_05 as ark_poly, ark_snark_05 as ark_snark, ark_std_05 as ark_std};
pub use ::ark_groth16_05::{
    PreparedVerifyingKey, Proof, ProvingKey, VerifyingKey, data_structures, prepare_verifying_key,
    r1cs_to_qap, verifier,
};

pub use self::conversions::{Curve, verifying_key};
#[cfg(feature = "local")]
pub use self::groth16::Groth16;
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
