//! Proofs and verification in this process. All unsafe code of the crate is here.

mod circuit;
mod ffi;
mod job;
mod verifier;

pub use circuit::Circuit;
pub use job::Job;
pub use verifier::Verifier;
