//! The code of a measurement in an address: its name, or else a packed run.

use super::{Run, parse_packed, write_packed};
use crate::sim::Measurement;
use crate::text::Terms;

/// Returns the part of a measurement's address after `#/simulate/`.
pub fn write_measurement(measurement: &Measurement) -> String {
    match Measurement::names().find(|name| Measurement::named(name).as_ref() == Some(measurement)) {
        Some(name) => name.to_owned(),
        None => write_packed(&Run::of_line(&measurement.to_history(), Terms::Standard, None)),
    }
}

/// Reads the output of [`write_measurement`].
pub fn parse_measurement(code: &str) -> Option<Measurement> {
    Measurement::named(code).or_else(|| {
        let run = parse_packed(code).ok()?;
        Measurement::from_events(run.setup.clone(), &run.line().ok()?)
    })
}
