use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use crate::{Error, Reason, Result};

/// What the time of a proof may reveal about private inputs.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Timing {
    /// This means uniform work, and demands nothing of a network.
    Default,
    /// A proof skips all work that its witness allows, so its time can reveal private inputs.
    Fastest,
    /// The work is the same for all inputs. This is the default.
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
            let expected = r#""uniform" or "fastest""#;
            Error::invalid(
                Reason::WrongArguments,
                None,
                format!("the timing is {name:?}, expected {expected}"),
            )
        })
    }
}
