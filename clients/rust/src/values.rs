use std::{fmt, io};

use serde::{Deserialize, Serialize};
use serde_json::ser::{Formatter, Serializer};

use crate::{Error, Reason, Result};

/// The inputs of a circuit. `Debug` does not show them.
#[derive(Clone)]
pub struct Inputs(pub(crate) Vec<u8>);

impl Inputs {
    /// Takes a struct or a map with a member for each signal. Give large numbers as strings.
    pub fn new(values: &(impl Serialize + ?Sized)) -> Result<Self> {
        let mut text = Vec::new();
        // The message of serde's error could quote a secret.
        let message =
            match values.serialize(&mut Serializer::with_formatter(&mut text, ExactNumbers)) {
                Ok(()) => return Ok(Self(text)),
                Err(error) if error.is_io() => "inputs: an f32 from 2^24 on may have lost digits",
                Err(_) => "inputs: serde_json cannot encode them",
            };
        Err(Error::invalid(Reason::WrongInput, Some("inputs"), message))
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

/// Quotes large integers, which would otherwise get a warning that they may have been rounded.
struct ExactNumbers;

impl Formatter for ExactNumbers {
    fn write_u64<W: ?Sized + io::Write>(&mut self, out: &mut W, value: u64) -> io::Result<()> {
        self.write_u128(out, value.into())
    }

    fn write_i64<W: ?Sized + io::Write>(&mut self, out: &mut W, value: i64) -> io::Result<()> {
        self.write_i128(out, value.into())
    }

    fn write_i128<W: ?Sized + io::Write>(&mut self, out: &mut W, value: i128) -> io::Result<()> {
        if value < 0 { write!(out, "{value}") } else { self.write_u128(out, value.unsigned_abs()) }
    }

    fn write_u128<W: ?Sized + io::Write>(&mut self, out: &mut W, value: u128) -> io::Result<()> {
        if value < 1 << f64::MANTISSA_DIGITS {
            write!(out, "{value}")
        } else {
            write!(out, "\"{value}\"")
        }
    }

    fn write_f32<W: ?Sized + io::Write>(&mut self, out: &mut W, value: f32) -> io::Result<()> {
        if value.abs() >= (1 << f32::MANTISSA_DIGITS) as f32 {
            return Err(io::ErrorKind::InvalidData.into());
        }
        write!(out, "{value}")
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_keep_their_digits() {
        let inputs = Inputs::new(&(5u64, u64::MAX, i64::MAX, -3i128, 7f32)).unwrap();
        assert_eq!(inputs.0, br#"[5,"18446744073709551615","9223372036854775807",-3,7]"#);
        assert_eq!(Inputs::new(&[123456792f32]).unwrap_err().reason, Some(Reason::WrongInput));
        assert_eq!(format!("{inputs:?}"), "Inputs { .. }");
    }
}
