//! Properties of the stage and its captions on seeded random runs.

use crate::common::runs::scheduled_events;
use crate::common::seeds;
use paxoscope::protocol::Setup;
use paxoscope::scene::{Medium, Point, Rect, Size, StageLayout, StepGroup, View, description, node_panel};
use paxoscope::share::{Run, parse_cluster, parse_file, write_file};
use paxoscope::sim::{History, RandomSchedule, Schedule};
use paxoscope::text::{Terms, set_language};
use std::collections::BTreeSet;
use std::rc::Rc;

const LARGE_CLUSTERS: [&str; 9] = [
    "acceptors=9&proposers=a:1,b:2,c:3,d:4,e:5",
    "acceptors=5&numbers=plain",
    "acceptors=7&proposers=x:1,y:2,z:3",
    "acceptors=9&learners=2&rejections=answered",
    "proposers=Wednesday:1,Monday:2",
    "proposers=WWWWWWWWWWWWWWWWWWWWa:1,WWWWWWWWWWWWWWWWWWWWb:2",
    "protocol=textbook-multi-paxos&servers=5",
    "protocol=raft&servers=5",
    "protocol=raft&servers=7",
];
const NAMES: [[&str; 5]; 4] = [
    ["A", "B", "A1", "A2", "A3"],
    ["Design", "Marketing", "Hamburg", "Lisbon", "Warsaw"],
    ["ProposerNorthWing", "ProposerSouthWing", "DataCentreEast", "DataCentreWest", "DataCentre"],
    ["北京", "Щёлково", "東京データセンター", "Αθήνα", "القاهرة"],
];
pub(super) const STAGES: [(f32, f32, Medium); 5] = [
    (860.0, 500.0, Medium::Screen),
    (390.0, 378.0, Medium::Screen),
    (900.0, 480.0, Medium::Projector),
    (1920.0, 760.0, Medium::Slide),
    (960.0, 504.0, Medium::Picture),
];

pub(crate) fn clusters() -> Vec<Setup> {
    let large = LARGE_CLUSTERS.map(|query| parse_cluster(query).expect(query));
    let renamed = large
        .iter()
        .filter(|setup| setup.key() == "synod")
        .flat_map(|setup| NAMES.map(|names| renamed(setup, names)));
    let logs = large.iter().filter(|setup| setup.key() != "synod").cloned();
    Setup::KEYS.into_iter().filter_map(Setup::usual).chain(renamed).chain(logs).collect()
}

fn renamed(setup: &Setup, names: [&str; 5]) -> Setup {
    let mut file = write_file(&Run::of(&History::new(setup.clone().into()), Terms::Standard, None));
    for (usual, name) in NAMES[0].iter().zip(names) {
        file = file.replace(&format!("\"{usual}\""), &format!("\"{name}\""));
    }
    Setup::clone(&parse_file(&file).expect("valid names").setup)
}

pub(super) fn for_each_step(
    setup: &Setup,
    seed: u64,
    steps: usize,
    mut visit: impl FnMut(&History, &View<'_>),
) {
    let setup = Rc::new(setup.clone());
    let mut history = History::new(Rc::clone(&setup));
    for event in scheduled_events(&setup, &Schedule::Random(RandomSchedule::stormy(seed)), steps) {
        history.act(&event).expect("a scheduled event");
        visit(&history, &View::of(&history, Terms::Standard));
    }
}

fn text_fault(stage: &StageLayout) -> Option<String> {
    let frame = Rect { x: 0.0, y: 0.0, width: stage.size.width, height: stage.size.height };
    let boxes = stage.text_boxes();
    for (index, (text, rect)) in boxes.iter().enumerate() {
        if rect.overlap(&frame) < rect.width * rect.height - 1.0 {
            return Some(format!("{text} is cut off"));
        }
        if let Some((other, _)) = boxes[..index].iter().find(|(_, other)| rect.overlap(other) > 1.0) {
            return Some(format!("{text} covers {other}"));
        }
    }
    for token in stage.tokens.iter().filter(|token| !token.is_dot && token.state.is_in_flight()) {
        if stage.nodes.iter().any(|node| node.rect.overlap(&token.rect(stage.unit)) > 1.0) {
            return Some(format!("{} covers a card's border", token.description));
        }
    }
    let has_legend = stage.is_flat && stage.is_narrow;
    let mut names = BTreeSet::new();
    let faulty = stage.nodes.iter().find(|node| {
        let lacks_label = node.card.lines.iter().any(|line| line.value.is_some() && line.label.is_empty());
        !stage.has_room_for(node) || lacks_label && !has_legend || !names.insert(&node.card.name)
    });
    faulty.map(|node| format!("{:?}", node.card))
}

fn motion_fault(before: &StageLayout, after: &StageLayout) -> Option<String> {
    let backwards = after.tokens.iter().find(|token| {
        let earlier = before.tokens.iter().find(|earlier| earlier.id == token.id);
        let from = earlier.map(|earlier| earlier.at).or(token.start).unwrap_or(token.at);
        let way =
            Point { x: token.route.to.x - token.route.from.x, y: token.route.to.y - token.route.from.y };
        let progress = ((token.at.x - from.x) * way.x + (token.at.y - from.y) * way.y) / way.x.hypot(way.y);
        let has_gained_label = earlier.is_some_and(|earlier| earlier.is_dot) && !token.is_dot;
        token.route.via.is_none() && progress < -0.5 && !has_gained_label
    });
    backwards.map(|token| format!("{} moves backwards", token.description))
}

#[test]
fn text_is_whole_and_uncovered_and_messages_move_forwards_in_ci() {
    let mut faults = Vec::new();
    for (index, setup) in (0..).zip(clusters()) {
        for seed in seeds::of(0..20) {
            let turn = usize::try_from(index + seed).expect("a small number");
            let (width, height, medium) = STAGES[turn % STAGES.len()];
            set_language(["en", "de"][turn % 2]);
            let mut last: Option<StageLayout> = None;
            let mut fault = None;
            for_each_step(&setup, seed, 40, |history, view| {
                let group = &StepGroup::last(history);
                let fresh = StageLayout::new(view, group, Size { width, height }, medium);
                let before = last.as_ref().unwrap_or(&fresh);
                let after = before.followed_by(view, group, medium);
                let found = text_fault(&fresh).or(text_fault(&after)).or(motion_fault(before, &after));
                fault = fault.take().or(found.map(|found| (history.position(), found)));
                last = Some(after);
            });
            faults.extend(
                fault.map(|fault| format!("{} ({index}), seed {seed}, {width} px: {fault:?}", setup.key())),
            );
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn planted_layout_faults_are_found() {
    let stage = crate::common::stage::after(
        crate::common::stage::DUEL,
        "A prepares 1; deliver every prepare; deliver every promise; A sends accept",
    );
    assert_eq!(text_fault(&stage), None);
    let plants: [fn(&mut StageLayout); 5] = [
        |stage| stage.tokens[0].at = stage.tokens[1].at,
        |stage| stage.tokens[0].at.y = 0.0,
        |stage| stage.nodes[0].pieces[1].text = "W".repeat(20),
        |stage| stage.nodes[0].card.name = "B".to_owned(),
        |stage| stage.nodes[0].rect.width /= 2.0,
    ];
    for (index, plant) in plants.into_iter().enumerate() {
        let mut broken = stage.clone();
        plant(&mut broken);
        assert!(text_fault(&broken).is_some(), "fault {index}");
    }
    let mut later = stage.clone();
    later.tokens[0].at.x -= 5.0;
    assert!(motion_fault(&stage, &later).is_some());
}

/// Returns a protocol's usual cluster, and each cluster that differs from it in one rule.
pub fn variants(protocol: &str) -> Vec<Setup> {
    let usual = Setup::usual(protocol).expect(protocol);
    let rules = usual.cluster().rules().into_iter().map(|(rule, _)| rule);
    let settings = rules.flat_map(|rule| {
        usual.cluster().options(rule).iter().skip(1).map(move |option| format!("{rule}={option}"))
    });
    let changed =
        settings.filter_map(|setting| parse_cluster(&format!("protocol={protocol}&{setting}")).ok());
    changed.chain([usual.clone()]).collect()
}

/// Returns the sentences that call something chosen, and whether the ledger agrees with each.
fn claims_in<'a>(caption: &'a str, view: &View<'_>) -> Vec<(&'a str, bool)> {
    const CLAIMS: [&str; 6] =
        ["chosen", "to choose", "is decided", "been decided", "is committed", "now committed"];
    let is_fact = |claim: &str| {
        view.world.ledger().all_chosen().any(|proposal| claim.starts_with(proposal.value.as_str()))
    };
    let claims = caption.split(". ").filter(|sentence| CLAIMS.iter().any(|word| sentence.contains(word)));
    claims.map(|claim| (claim, is_fact(claim))).collect()
}

#[test]
fn caption_that_comes_a_step_early_is_found() {
    let mut found = 0;
    for seed in 0..5 {
        for_each_step(&Setup::usual("synod").expect("a protocol"), seed, 150, |_, view| {
            let earlier = View { world: view.before.expect("a step"), ..*view };
            found += claims_in(&description(view), &earlier).iter().filter(|(_, is_fact)| !is_fact).count();
        });
    }
    assert!(found > 0);
}

#[test]
fn caption_calls_a_value_chosen_only_if_the_ledger_does() {
    let mut claims = 0;
    for setup in
        ["synod", "textbook-multi-paxos", "multi-paxos", "pmmc", "raft"].into_iter().flat_map(variants)
    {
        for seed in seeds::of(0..30) {
            for_each_step(&setup, seed, 150, |_, view| {
                for (claim, is_fact) in claims_in(&description(view), view) {
                    assert!(is_fact, "{}, seed {seed}: {claim}", setup.key());
                    claims += 1;
                }
            });
        }
    }
    assert!(claims > 10, "{claims}");
}

#[test]
fn inspector_has_the_role_and_the_counts_of_the_card() {
    let mut candidates = 0;
    for protocol in ["synod", "textbook-multi-paxos", "multi-paxos", "raft"] {
        for seed in 0..4 {
            for_each_step(&Setup::usual(protocol).expect(protocol), seed, 60, |history, view| {
                for node in crate::common::stage::last(history, crate::common::stage::LAPTOP).nodes {
                    let fields = node_panel(view, node.card.node).fields;
                    let has = |text: &str| fields.iter().any(|field| field.value.eq_ignore_ascii_case(text));
                    let counts =
                        node.card.lines.iter().filter(|line| ["promises", "votes"].contains(&&*line.label));
                    let role =
                        Some(&node.card.headline).filter(|role| role.eq_ignore_ascii_case("candidate"));
                    candidates += usize::from(role.is_some());
                    for text in counts.map(|line| &line.text).chain(role) {
                        assert!(has(text), "{protocol}, seed {seed}: {text} is not in {fields:?}");
                    }
                }
            });
        }
    }
    assert!(candidates > 0);
}
