//! Breadth-first search of the specification, storing each state as one integer.
//!
//! The message set only grows, so duplicates can occur only within a level. No parents are stored: a trace is rebuilt
//! by scanning the levels backwards.
//!
//! The integer is the whole state (`shape.rs`) and not a hash, so no state is lost to a collision. Symmetry
//! is safe because the specification treats all acceptors alike, and all values. The visited set holds only
//! one level, and successors are looked up in batches, whose cache misses overlap.

use super::shape::{Constants, ConstantsError};
use super::steps::{Action, Broken, Steps};
use crate::search::{PackedState, VisitedSet};

/// Options for a search of the specification.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SpecOptions {
    /// The constants.
    pub constants: Constants,
    /// Whether to merge states that differ only by a permutation of acceptors and values.
    pub symmetry: bool,
    /// The deliberate bug to introduce.
    pub broken: Broken,
    /// The maximum number of stored states.
    pub states_max: usize,
}

/// The result of a search of the specification.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SpecReport {
    /// The number of distinct states.
    pub distinct: u64,
    /// The number of states generated, including the initial one, as TLC counts them.
    pub generated: u64,
    /// The number of breadth-first levels, which TLC reports as the depth.
    pub depth: u32,
    /// Memory use in bytes.
    pub bytes: u64,
    /// The steps to a state in which two values are chosen, if there is one.
    pub trace: Option<Vec<Action>>,
    /// Whether the search stopped at the state limit.
    pub is_stopped: bool,
}

/// States expanded per batch: enough to overlap many cache misses.
const EXPANSION_BATCH: usize = 32;

/// The maximum number of acceptors. The search lists every quorum, and 24 acceptors have 2.5 million.
const SEARCHED_ACCEPTORS_MAX: u32 = 24;

/// A state has a successor for each quorum and value, mostly duplicates. They are merged in batches of this size.
const BATCH_MAX: usize = 1 << 16;

/// Searches until two values are chosen, all states are explored or the state limit is reached.
pub fn explore_spec(options: &SpecOptions) -> Result<SpecReport, ConstantsError> {
    explore_spec_with_progress(options, |_| ())
}

/// Like [`explore_spec`], and calls `progress` regularly with the number of states found so far.
pub fn explore_spec_with_progress(
    options: &SpecOptions,
    mut progress: impl FnMut(u64),
) -> Result<SpecReport, ConstantsError> {
    options.constants.check()?;
    if options.constants.acceptors > SEARCHED_ACCEPTORS_MAX {
        return Err(ConstantsError::Crowded("acceptors", SEARCHED_ACCEPTORS_MAX));
    }
    Ok(match options.constants.bits() {
        ..=32 => explore::<u32>(options, &mut progress),
        33..=64 => explore::<u64>(options, &mut progress),
        _ => explore::<u128>(options, &mut progress),
    })
}

/// Runs the search with one integer width. Every non-stuttering step adds exactly one message. A state's level is
/// therefore its message count, and only states of the same level need comparing.
fn explore<W: PackedState>(options: &SpecOptions, progress: &mut dyn FnMut(u64)) -> SpecReport {
    let steps = Steps::new(options.constants, options.broken);
    let normalize = |state: W| if options.symmetry { steps.canonical(state) } else { state };
    let mut seen = VisitedSet::<W>::default();
    // States are stored in discovery order, level by level, so that a trace can be rebuilt by scanning backwards.
    let mut states = vec![W::ZERO];
    let mut levels = vec![0];
    let mut report =
        SpecReport { distinct: 1, generated: 1, depth: 1, bytes: 0, trace: None, is_stopped: false };
    // Successors by a vote are kept separate, because only a vote can choose a value.
    let mut votes = Vec::new();
    let mut others = Vec::new();
    let mut next = 0;
    let mut bad = None;
    while bad.is_none() && !report.is_stopped && next < states.len() {
        let end = states.len();
        seen.clear();
        while next < end && bad.is_none() && !report.is_stopped {
            let last = end.min(next + EXPANSION_BATCH);
            for at in next..last {
                let state = states[at];
                steps.each(state, |action, after| {
                    report.generated += 1;
                    if after != state {
                        let is_vote = matches!(action, Action::Phase2b { .. });
                        if is_vote { &mut votes } else { &mut others }.push(normalize(after));
                        if others.len() == BATCH_MAX {
                            if states.len() <= options.states_max {
                                seen.insert_all(&others, &mut states);
                            }
                            others.clear();
                        }
                    }
                });
            }
            next = last;
            let old = states.len();
            seen.insert_all(&votes, &mut states);
            bad = states[old..].iter().copied().find(|&state| steps.is_inconsistent(state));
            seen.insert_all(&others, &mut states);
            progress(states.len() as u64);
            votes.clear();
            others.clear();
            report.is_stopped = states.len() > options.states_max;
        }
        if states.len() > end {
            report.depth += 1;
            levels.push(end);
        }
    }
    report.distinct = states.len() as u64;
    report.bytes = (seen.bytes() + states.capacity() * size_of::<W>()) as u64;
    report.trace = bad.map(|bad| trace(&steps, &normalize, &states, &levels, bad));
    report
}

/// Rebuilds a trace by finding a predecessor in each earlier level.
fn trace<W: PackedState>(
    steps: &Steps,
    normalize: &impl Fn(W) -> W,
    states: &[W],
    levels: &[usize],
    bad: W,
) -> Vec<Action> {
    let mut trace = Vec::new();
    let mut target = bad;
    for level in (0..levels.len() - 1).rev() {
        for &state in &states[levels[level]..levels[level + 1]] {
            let mut action = None;
            steps.each(state, |taken, after| {
                if action.is_none() && normalize(after) == target {
                    action = Some(taken);
                }
            });
            if let Some(action) = action {
                trace.push(action);
                target = state;
                break;
            }
        }
    }
    trace.reverse();
    trace
}
