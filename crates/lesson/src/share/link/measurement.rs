//! The code of a measurement in its address, `#/simulate/CODE`.
//!
//! An example is written by its name. Any other code has the version, checksum and base64url encoding of a link, and
//! these bits:
//!
//! 1. The cluster, as in a link.
//! 2. The number of events before the clock starts, and each event as in a link.
//! 3. The number of timings, and each one's settings.
//! 4. A `1` and the time limit, or a `0` for the default limit.
//! 5. A `0`, which a later version may change to signal more data.

use super::bits::{BitReader, BitWriter};
use super::cluster::{Head, read_cluster, write_cluster};
use super::events::{read_event, read_timing, write_timing};
use super::{LinkError, read_count, read_end, seal, unseal, write_branch};
use crate::share::Run;
use protocol::errata::{Corrections, Erratum};
use sim::{Measurement, Time, World};
use std::rc::Rc;
use text::Terms;

/// Returns the part of a measurement's address after `#/simulate/`.
pub fn write_measurement(measurement: &Measurement) -> String {
    let is_example = |name: &&str| Measurement::named(name).as_ref() == Some(measurement);
    if let Some(name) = Measurement::names().find(is_example) {
        return name.to_owned();
    }
    let mut bits = BitWriter::default();
    let opening = Run::of_line(&measurement.opening(), Terms::Standard, None);
    let mark = if opening.setup.cluster().has_leases() { Corrections::Second } else { Corrections::First };
    write_cluster(&mut bits, &opening, mark);
    let (events, count) = write_branch(&opening);
    bits.number(count as u64, 2);
    bits.append(&events);
    bits.number(measurement.timings.len() as u64, 2);
    for timing in &measurement.timings {
        write_timing(&mut bits, measurement.setup(), timing);
    }
    bits.bit(measurement.limit.is_some());
    if let Some(limit) = measurement.limit {
        bits.number(limit.0, 8);
    }
    bits.bit(false);
    seal(bits)
}

/// Reads the output of [`write_measurement`].
pub fn parse_measurement(code: &str) -> Result<Measurement, LinkError> {
    if let Some(example) = Measurement::named(code) {
        return Ok(example);
    }
    let bytes = unseal(code)?;
    let bits = &mut BitReader::new(&bytes);
    let Head { setup, mark, .. } = read_cluster(bits)?;
    // A link from before the correction of leases keeps its results.
    let is_earlier = mark < Corrections::Second && setup.cluster().has_leases();
    let setup = Rc::new(setup.with_erratum(Erratum::LapsingLeases).filter(|_| is_earlier).unwrap_or(setup));
    // This comes before the replay, which would otherwise run a lab's code.
    if !setup.can_be_timed() {
        return Err(LinkError::Damaged);
    }
    let mut world = World::new(Rc::clone(&setup));
    let mut opening = Vec::new();
    for _ in 0..read_count(bits, 2)? {
        let event = read_event(bits, &world)?;
        world.apply(&event).map_err(|_| LinkError::Damaged)?;
        opening.push(event);
    }
    let mut timings = Vec::new();
    for _ in 0..read_count(bits, 2)? {
        timings.push(read_timing(bits, &setup)?);
    }
    let limit = if bits.bit()? { Some(Time(bits.number(8)?)) } else { None };
    read_end(bits)?;
    Measurement::new(setup, opening, timings, limit).ok_or(LinkError::Damaged)
}
