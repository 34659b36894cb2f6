use serde::{Deserialize, Serialize};

/// A proof with its public signals.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Proved {
    /// The content of snarkjs' `proof.json`.
    pub proof: serde_json::Value,
    /// The content of snarkjs' `public.json`.
    pub public_signals: Vec<String>,
}

/// A part of the work of a call. Progress goes from 0 to 1 in each.
#[derive(Clone, Copy, Debug, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Stage {
    /// A file is sent to a network.
    Upload,
    /// The witness is calculated. A network reports this as a part of the proof.
    Witness,
    /// The proof is made.
    Proof,
}
