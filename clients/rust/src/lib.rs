//! Groth16, PLONK and FFLONK proofs for circom circuits, with the files and results of snarkjs.
//!
//! | feature | what it adds |
//! |---|---|
//! | `local` (default) | `Circuit` and `Verifier`, which link libzkp |
//! | `network` | `network::Client`, which proves on a network and runs on tokio |
//! | `arkworks` | conversions to the types of ark-groth16 |
//!
//! Warnings, such as those about an unsafe key, go to the crate `log`.

#![deny(unsafe_code)]

#[cfg(feature = "arkworks")]
pub mod arkworks;
mod error;
#[cfg(feature = "local")]
#[allow(unsafe_code)]
mod local;
#[cfg(feature = "network")]
pub mod network;
mod values;

pub use error::{Code, Error, Reason, Result};
#[cfg(feature = "local")]
pub use local::{Circuit, Job, Verifier};
pub use values::{Inputs, Proved, Stage};
