//! The search that is timed both natively and in Chromium. It is short enough that it often finishes without being
//! preempted.

use paxoscope::check::spec::{Broken, Constants, SpecOptions, SpecReport, explore_spec};

/// Searches the specification with four acceptors, two values and two ballots. Panics if the state count is wrong.
pub fn search() -> SpecReport {
    let constants = Constants { acceptors: 4, values: 2, ballots: 2 };
    let options = SpecOptions { constants, symmetry: false, broken: Broken::Nothing, states_max: 1_000_000 };
    let report = explore_spec(&options).expect("the constants are valid");
    assert_eq!(report.distinct, 20_609);
    report
}
