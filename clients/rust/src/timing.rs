use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use crate::{Error, Reason, Result};

/// What the time of a proof may reveal about private inputs.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Timing {
    /// A preparation of the key does not make the time reveal more.
    Default,
    /// A prepared key skips all work that the witness allows, which reveals the most.
    Fastest,
    /// The work is the same for all inputs.
    Uniform,
}

impl fmt::Display for Timing {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.serialize(formatter)
    }
}

impl FromStr for Timing {
    type Err = Error;

    fn from_str(name: &str) -> Result<Self> {
        serde_json::from_value(name.into()).map_err(|_| {
            let expected = r#""default", "fastest" or "uniform""#;
            Error::invalid(
                Reason::WrongArguments,
                None,
                format!("the timing is {name:?}, expected {expected}"),
            )
        })
    }
}
