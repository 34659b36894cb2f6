//! On a network, the timing belongs to the circuit. A client can only insist on a uniform one.

use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

use crate::{Result, Timing};

/// Returns [`Timing::Uniform`] if the caller's own timing, or else `ZKP_TIMING`, is that.
pub fn uniform_if_asked(own: Option<Timing>) -> Result<Option<Timing>> {
    let chosen = match std::env::var_os("ZKP_TIMING") {
        Some(name) if own.is_none() && !name.is_empty() => Some(name.to_string_lossy().parse()?),
        _ => own,
    };
    Ok(chosen.filter(|timing| *timing == Timing::Uniform))
}

/// Warns once for each version of a circuit.
pub fn warn_of_varying_time(circuit: &str, warning: Option<&str>) {
    static WARNED: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());
    let is_first = WARNED.lock().unwrap_or_else(PoisonError::into_inner).insert(circuit.into());
    if is_first {
        let warning = warning.unwrap_or("the time of the witness program can reveal its inputs");
        log::warn!("{circuit}: {warning}");
    }
}
