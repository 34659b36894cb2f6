//! The inputs of a circuit, as JSON in which each number has kept its value.

mod numbers;
mod serializer;

use std::any::type_name;
use std::cell::Cell;
use std::collections::BTreeMap;
use std::fmt;

use serde::Serialize;

use self::serializer::Exact;
use crate::{Error, Reason, Result};

/// The inputs of a circuit. `Debug` does not show them.
#[derive(Clone)]
pub struct Inputs(pub(crate) Vec<u8>);

impl Inputs {
    /// Takes a struct or a map with a member for each signal. A large number is a string, an integer
    /// of num-bigint, or a type that serde writes in decimal or after `0x`, such as alloy's `U256`.
    ///
    /// Pass such numbers as they are, and not inside `json!`, which forgets their types.
    pub fn new(values: &(impl Serialize + ?Sized)) -> Result<Self> {
        let refusal = Cell::new(None);
        // The message of serde's own error could quote a secret.
        let text =
            serde_json::to_vec(&Exact { inner: values, refusal: &refusal }).map_err(|_| {
                wrong_input(refusal.take().unwrap_or("serde_json cannot encode them".into()))
            })?;
        numbers::check_no_limbs(&text).map_err(wrong_input)?;
        Ok(Self(text))
    }

    /// Takes the name and the values of each signal, such as ark-circom's
    /// `HashMap<String, Vec<BigInt>>`. It needs no serde, so it also takes arkworks' field elements:
    /// `Display` must write a value in decimal, or after `0x`.
    pub fn from_numbers<Number: fmt::Display>(
        signals: impl IntoIterator<Item = (impl AsRef<str>, impl IntoIterator<Item = Number>)>,
    ) -> Result<Self> {
        numbers::check_display(type_name::<Number>()).map_err(wrong_input)?;
        let mut lists = BTreeMap::new();
        for (name, values) in signals {
            let values: Vec<_> =
                values.into_iter().map(|value| numbers::Text(value.to_string())).collect();
            if lists.insert(name.as_ref().to_owned(), values).is_some() {
                return Err(wrong_input(format!("{:?} is given twice", name.as_ref())));
            }
        }
        Self::new(&lists)
    }

    /// Takes the content of an `input.json`. It is read when it is used.
    pub fn from_json(content: impl Into<Vec<u8>>) -> Self {
        let content = content.into();
        if let Err(doubt) = numbers::check_no_limbs(&content) {
            log::warn!("inputs: {doubt}");
        }
        Self(content)
    }
}

impl fmt::Debug for Inputs {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Inputs").finish_non_exhaustive()
    }
}

fn wrong_input(problem: String) -> Error {
    Error::invalid(Reason::WrongInput, Some("inputs"), format!("inputs: {problem}"))
}

#[cfg(test)]
mod tests;
