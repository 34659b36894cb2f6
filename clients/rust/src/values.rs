use std::fmt;

use serde::{Deserialize, Serialize};

use crate::{Error, Reason, Result};

/// The inputs of a circuit. `Debug` does not show them.
#[derive(Clone)]
pub struct Inputs(pub(crate) Vec<u8>);

impl Inputs {
    /// Takes a struct or a map with a member for each signal. Give large numbers as strings.
    pub fn new(values: &(impl Serialize + ?Sized)) -> Result<Self> {
        // The message of serde's error could quote a secret.
        serde_json::to_vec(values).map(Self).map_err(|_| {
            Error::invalid(
                Reason::WrongInput,
                Some("inputs"),
                "inputs: serde_json cannot encode them",
            )
        })
    }

    /// Takes the content of an `input.json`. It is read when it is used.
    pub fn from_json(content: impl Into<Vec<u8>>) -> Self {
        Self(content.into())
    }
}

impl fmt::Debug for Inputs {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Inputs").finish_non_exhaustive()
    }
}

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
