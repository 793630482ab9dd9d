//! The specification's checker matches TLC's counts, and finds the shortest run to two chosen values if a rule is
//! removed.

use paxoscope::check::spec::{
    Broken, Constants, ConstantsError, SpecOptions, SpecReport, TlcFile, explore_spec,
};

fn options(acceptors: u32, values: u32, ballots: u32) -> SpecOptions {
    SpecOptions {
        constants: Constants { acceptors, values, ballots },
        symmetry: false,
        broken: Broken::Nothing,
        states_max: 10_000_000,
    }
}

fn explore(options: SpecOptions) -> SpecReport {
    explore_spec(&options).expect("valid constants")
}

/// Returns the numbers of distinct and generated states, and the depth.
fn counts(options: SpecOptions) -> (u64, u64, u32) {
    let report = explore(options);
    assert_eq!((report.trace, report.is_stopped), (None, false));
    (report.distinct, report.generated, report.depth)
}

/// The expected counts are from TLC 2.15 on `static/spec/Paxos.tla`, with one worker and minimal majority quorums.
#[test]
fn state_counts_match_tlc() {
    assert_eq!(counts(options(3, 2, 1)).0, 73);
    assert_eq!(counts(options(3, 2, 2)), (3_921, 15_867, 17));
    assert_eq!(counts(options(3, 2, 3)), (185_369, 817_036, 25));
}

#[test]
fn state_takes_at_most_48_bytes() {
    let report = explore(options(3, 2, 3));
    assert!(report.bytes <= 48 * report.distinct, "{} bytes", report.bytes);
}

#[test]
fn symmetric_states_count_once() {
    let symmetric = |ballots| counts(SpecOptions { symmetry: true, ..options(3, 2, ballots) }).0;
    assert_eq!([1, 2, 3].map(symmetric), [15, 443, 17_153]);
}

#[test]
fn removing_a_rule_violates_consistency() {
    let broken = |broken| {
        let report = explore(SpecOptions { broken, ..options(3, 2, 2) });
        report.trace.map(|trace| trace.len())
    };
    assert_eq!(broken(Broken::Nothing), None);
    assert_eq!(Broken::ALL.map(|(_, rule)| broken(rule)), [Some(12), Some(8), Some(12)]);
}

/// TLC was run with this model to obtain the counts above.
#[test]
fn tlc_model_has_the_same_constants() {
    let constants = options(3, 2, 2).constants;
    let [_, module, configuration] = TlcFile::ALL.map(|file| file.text(&constants, false));
    for line in ["CONSTANTS a1, a2, a3, v1, v2", "MCBallot == 0..1", "MCAcceptor == {a1, a2, a3}"] {
        assert!(module.contains(line), "{module}");
    }
    for line in ["  a3 = a3\n", "  None = None\n", "  Quorum <- MCQuorum\n", "PROPERTY Stays\n"] {
        assert!(configuration.contains(line), "{configuration}");
    }
    assert!(TlcFile::Configuration.text(&constants, true).ends_with("SYMMETRY MCSymmetry\n"));
}

#[test]
fn invalid_constants_are_rejected() {
    let refused =
        |acceptors, values, ballots| explore_spec(&options(acceptors, values, ballots)).expect_err("invalid");
    assert_eq!(refused(0, 2, 2), ConstantsError::Nothing("acceptors"));
    assert_eq!(refused(3, 0, 2), ConstantsError::Nothing("values"));
    assert_eq!(refused(3, 2, 0), ConstantsError::Nothing("ballots"));
    assert_eq!(refused(9, 2, 8), ConstantsError::TooLarge(9 * 16 + 8 * 3));
    // The reported size is exact, however large.
    assert_eq!(refused(3, 2, 2_000_000), ConstantsError::TooLarge(2_000_000 * (2 * 3 + 1 + 2)));
    assert_eq!(refused(1, 1, u32::MAX), ConstantsError::TooLarge(u64::from(u32::MAX) * 4));
    assert_eq!(refused(1, 1_000_001, 1), ConstantsError::Crowded("values", 1_000_000));
    // The states would fit, but the quorum sets would not.
    for acceptors in [32, 33, u32::MAX] {
        assert_eq!(refused(acceptors, 1, 1), ConstantsError::Crowded("acceptors", 31));
    }
}

#[test]
fn search_reports_reaching_the_state_limit() {
    let report = explore(SpecOptions { states_max: 1_000, ..options(3, 2, 2) });
    assert!(report.is_stopped && report.distinct < 1_100);
}
