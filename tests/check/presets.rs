//! Each protocol's preset finds the flaw that its lesson teaches, or completes without being vacuous.

use app::preset_words;
use paxoscope::check::{Bounds, Coverage, Finder, Outcome, Preset};
use paxoscope::protocol::Setup;
use paxoscope::scene::coverage_words;
use paxoscope::share::parse_cluster;
use paxoscope::sim::World;

const FLAWS: [(&str, &str, usize); 22] = [
    ("attempt-1", "durability", 5),
    ("attempt-2", "consistency", 6),
    ("attempt-3", "consistency", 16),
    ("attempt-4", "consistency", 16),
    ("two-phase-commit", "non-blocking", 7),
    ("three-phase-commit", "same-decision", 7),
    ("election", "one-leader", 4),
    ("single-server", "stuck", 2),
    ("two-servers", "clients-agree", 10),
    ("send-accept", "clients-agree", 13),
    ("sequence-numbers", "clients-agree", 13),
    ("discard", "stuck", 7),
    ("buffer", "stuck", 5),
    ("single-server-rule", "clients-agree", 12),
    ("wait-for-learn", "clients-agree", 12),
    ("wait-for-learn-3", "stuck", 3),
    ("leader-names", "clients-agree", 17),
    ("round-numbers", "clients-agree", 17),
    ("five-servers", "executed-is-chosen", 3),
    ("bank&order=arrival", "same-state", 4),
    ("multi-paxos&promises=empty", "safe-proposals", 6),
    ("pmmc&adoption=own", "safe-proposals", 16),
];

fn preset(query: &str) -> Preset {
    Preset::of(&parse_cluster(&format!("protocol={query}")).expect("a cluster"))
}

fn search(preset: &Preset) -> (Outcome, Coverage) {
    let root = World::clone(preset.start().expect("an opening").world());
    let mut finder = Finder::new(root, preset.bounds, preset.goals());
    while finder.advance(1_000).is_none() {}
    (
        finder.outcome().expect("the search has ended").clone(),
        finder.coverage().expect("not a livelock search"),
    )
}

#[test]
fn flawed_protocols_yield_their_flaw_in_ci() {
    for (query, flaw, steps) in FLAWS {
        let (Outcome::Found(goal, events), _) = search(&preset(query)) else { panic!("{query} passes") };
        assert_eq!((goal.write().as_str(), events.len()), (flaw, steps), "{query}");
    }
}

#[test]
fn correct_protocols_complete_with_a_result_and_a_leader_change_in_ci() {
    for key in Setup::KEYS.into_iter().filter(|key| FLAWS.iter().all(|(flawed, ..)| flawed != key)) {
        let preset = preset(key);
        let (outcome, coverage) = search(&preset);
        assert_eq!(
            (outcome, coverage.is_adequate(), preset.bounds.memory),
            (Outcome::Complete, true, 256),
            "{key}"
        );
        if let Some((_, slots)) =
            [("paxos", 1), ("multi-paxos", 2), ("pmmc", 2)].into_iter().find(|it| it.0 == key)
        {
            assert_eq!(coverage.slots_with_leader_change, Some(slots), "{key}");
            assert_eq!(preset.setup.quorums().expect("quorums").voters.len(), 3, "{key}");
        }
    }
}

#[test]
fn vacuous_pass_gets_a_warning() {
    for (key, warning) in [
        ("bank", "Warning: no run executed a command."),
        ("paxos", "Warning: no run chose a value. Warning: no run changed leader."),
        ("wait-for-learn", "Some runs executed 2 commands. Warning: no run changed leader."),
    ] {
        let mut preset = preset(key);
        (preset.opening, preset.bounds) = (Vec::new(), Bounds::default());
        let (outcome, coverage) = search(&preset);
        assert_eq!((outcome, coverage.is_adequate()), (Outcome::Complete, false), "{key}");
        assert_eq!(coverage_words(&coverage, &preset.setup), warning);
    }
}

#[test]
fn every_option_of_every_protocol_has_a_valid_preset() {
    for usual in Setup::KEYS.into_iter().filter_map(Setup::usual) {
        for (key, _) in usual.cluster().settings().into_iter().chain(usual.cluster().rules()) {
            for option in usual.cluster().options(key) {
                let mut setup = usual.clone();
                if setup.cluster_mut().set(key, option).is_ok() && setup.cluster().validate().is_ok() {
                    let (preset, name) = (Preset::of(&setup), format!("{} {key}={option}", usual.key()));
                    assert!(preset.setup.cluster().validate().is_ok() && preset.start().is_ok(), "{name}");
                    assert!(preset.goals().iter().all(|goal| goal.fits(&preset.setup)), "{name}");
                    assert!(!preset_words(&preset).contains('['), "{name}");
                }
            }
        }
    }
}
