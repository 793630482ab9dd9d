//! The reports, counters, buttons and refusal tags on cards.

use crate::common::lessons::{for_every_step, played};
use crate::common::stage::{DUEL, LAPTOP, after, layout};
use paxoscope::protocol::{Act, MessageKind, NodeId};
use paxoscope::scene::{
    Face, Medium, NodeLayout, PieceKind, Severity, Size, StageLayout, StepGroup, Tint, View, card_offers,
    value_slot,
};
use paxoscope::sim::{Event, History};
use paxoscope::text::Terms;

/// X has voted for foo in ballot 1, and Y for bar in ballot 2. A has prepared ballot 3.
const SPLIT: &str = "A prepares 1; deliver prepare A -> X, Y; deliver promise X, Y -> A; A sends accept; deliver accept A -> X; \
    B prepares 2; deliver prepare B -> Y, Z; deliver promise Y, Z -> B; B sends accept; deliver accept B -> Y; \
    A prepares 3; deliver prepare 3 A -> X, Y, Z";

fn texts(node: &NodeLayout, kinds: &[PieceKind]) -> Vec<String> {
    let pieces = node.pieces.iter().filter(|piece| kinds.contains(&piece.kind));
    pieces
        .map(|piece| format!("{}{}", piece.text, if piece.kind == PieceKind::Winner { " *" } else { "" }))
        .collect()
}

/// Formats a proposer's reports, with a star on the winner.
fn reports(node: &NodeLayout) -> Vec<String> {
    texts(node, &[PieceKind::Report, PieceKind::Winner])
}

fn seats(node: &NodeLayout) -> Vec<String> {
    texts(node, &[PieceKind::PromiseSeat, PieceKind::EmptySeat])
}

fn buttons(history: &History, node: u8) -> Vec<String> {
    card_offers(&View::of(history, Terms::Standard), NodeId(node))
        .into_iter()
        .map(|offer| offer.label)
        .collect()
}

#[test]
fn proposer_shows_its_reports_and_which_one_wins() {
    let first = after(DUEL, &format!("{SPLIT}; deliver promise X -> A"));
    assert_eq!(reports(&first.nodes[0]), ["(1, foo)"], "no report wins before there is a quorum");
    assert_eq!(seats(&first.nodes[0]), ["X", ""]);
    let script = format!("{SPLIT}; deliver promise X, Z, Y -> A");
    assert_eq!(reports(&after(DUEL, &script).nodes[0]), ["(1, foo)", "(2, bar) *"]);
    assert_eq!(buttons(&played(DUEL, &script), 0), ["Propose bar"]);
}

#[test]
fn only_one_of_equal_reports_has_the_star() {
    let script = format!(
        "{SPLIT}; deliver accept B -> Z; A prepares 5; deliver prepare 5 A -> Y, Z; deliver promise Y, Z -> A"
    );
    let script = script.replace("deliver prepare 3 A -> X, Y, Z; ", "");
    assert_eq!(reports(&after(DUEL, &script).nodes[0]), ["(2, bar) *", "(2, bar)"]);
}

#[test]
fn winner_follows_the_adoption_rule_in_force() {
    for (rule, expected, button) in [
        ("first", ["(1, foo) *", "(2, bar)"], "Propose foo"),
        ("own", ["(1, foo)", "(2, bar)"], "Propose foo"),
    ] {
        let (settings, script) =
            (format!("{DUEL}\nadoption: {rule}"), format!("{SPLIT}; deliver promise X, Y -> A"));
        assert_eq!(reports(&after(&settings, &script).nodes[0]), expected);
        assert_eq!(buttons(&played(&settings, &script), 0), [button]);
    }
}

#[test]
fn reports_exclude_duplicates_and_earlier_ballots() {
    let script =
        format!("{SPLIT}; duplicate promise X -> A; deliver promise X -> A; deliver copy promise X -> A");
    assert_eq!(reports(&after(DUEL, &script).nodes[0]), ["(1, foo)"]);
    assert_eq!(reports(&after(DUEL, &format!("{script}; A prepares 5")).nodes[0]), Vec::<String>::new());
}

#[test]
fn open_question_does_not_pick_the_highest_of_two_reports() {
    let history = played(DUEL, &format!("{SPLIT}; deliver promise X, Y -> A"));
    let view = View { is_secret: true, ..View::of(&history, Terms::Standard) };
    let stage = StageLayout::new(&view, &StepGroup::last(&history), LAPTOP, Medium::Screen);
    assert_eq!(reports(&stage.nodes[0]), ["(1, foo)", "(2, bar)"]);
    assert_eq!(texts(&stage.nodes[0], &[PieceKind::Proposal, PieceKind::Abandoned]), ["foo"]);
    assert!(stage.ribbons.is_empty() && stage.remarks.is_empty());
    assert_eq!(card_offers(&view, NodeId(0)), []);
}

#[test]
fn open_question_hides_how_many_replies_are_needed() {
    for senders in ["X", "X, Y"] {
        let history =
            played(DUEL, &format!("A prepares 1; deliver every prepare; deliver promise {senders} -> A"));
        let view = View { is_secret: true, ..View::of(&history, Terms::Standard) };
        let stage = StageLayout::new(&view, &StepGroup::last(&history), LAPTOP, Medium::Screen);
        assert_eq!(seats(&stage.nodes[0]).join(", "), senders);
    }
}

/// Compares the card with what the simulator then does, in every protocol that has a log and reports.
#[test]
fn starred_report_is_the_value_that_is_proposed_in_every_lesson_in_ci() {
    let mut protocols = std::collections::BTreeSet::new();
    for_every_step(|slug, history, view| {
        let stage = StageLayout::new(
            view,
            &StepGroup::last(history),
            Size { width: 1900.0, height: 1000.0 },
            Medium::Screen,
        );
        for node in &stage.nodes {
            let winners: Vec<_> =
                node.pieces.iter().filter(|piece| piece.kind == PieceKind::Winner).collect();
            let id = node.card.node;
            let Some(step) = view.step.filter(|step| step.place() == Some(id) && node.face == Face::Log)
            else {
                continue;
            };
            let mut sent = step.sent.clone();
            let mut world = view.world.clone();
            while let Ok(step) = world.apply(&Event::Act(id, Act::Resend { place: 0 })) {
                sent.extend(step.sent);
            }
            let accepts =
                sent.iter().map(|packet| &packet.message).filter(|it| it.kind() == MessageKind::Accept);
            let values =
                accepts.filter_map(|it| it.request().or(it.proposal().map(|proposal| &proposal.value)));
            let colours: Vec<Tint> = values.map(|value| Tint::Value(value_slot(view.world, value))).collect();
            for winner in winners.iter().filter(|_| !colours.is_empty()) {
                assert!(
                    colours.contains(&winner.tint),
                    "{slug} after {} events: {winner:?}",
                    history.position()
                );
                protocols.insert(format!("{:?}", std::mem::discriminant(view.setup())));
            }
        }
    });
    assert!(protocols.len() >= 2, "{protocols:?}");
}

#[test]
fn preempted_leader_shows_no_reports() {
    let mut shown = 0;
    for_every_step(|slug, history, view| {
        if slug.starts_with("pmmc") {
            let stage = StageLayout::new(view, &StepGroup::last(history), LAPTOP, Medium::Screen);
            let has_report =
                |node: &&NodeLayout| node.pieces.iter().any(|piece| piece.key.starts_with("report"));
            for node in stage.nodes.iter().filter(has_report) {
                let has_scout = node.card.lines.iter().any(|line| line.dots.is_some());
                assert!(has_scout || node.card.is_active, "{slug} after {} events", history.position());
                shown += 1;
            }
        }
    });
    assert!(shown > 0);
}

#[test]
fn log_server_counts_votes_against_the_majority() {
    let history = played("protocol: five-servers", "C1 asks; deliver request C1 -> S1; S1 proposes m1");
    let stage = crate::common::stage::last(&history, LAPTOP);
    let leader = stage.nodes.iter().find(|node| node.card.name == "S₁").expect("a card");
    assert_eq!(leader.card.lines.last().map(|line| (&*line.label, &*line.text)), Some(("slot 1:", "1/3")));
}

#[test]
fn timer_buttons_say_what_they_do() {
    let history = played("protocol: multi-paxos", "C1 asks; deliver request C1 -> S1; S1 proposes m1");
    let on = |name| {
        buttons(
            &history,
            history
                .world()
                .setup()
                .nodes()
                .find(|&it| history.world().setup().name(it) == name)
                .expect("a node")
                .0,
        )
    };
    assert_eq!([on("C1"), on("S1"), on("S2")], [["Resend"], ["Resend"], ["Take over"]]);
}

#[test]
fn only_a_real_refusal_is_red_and_it_clears_at_the_next_step() {
    let tag = |script: &str, node: usize| {
        after(DUEL, script).nodes[node].refusal.clone().map(|it| (it.text, it.severity))
    };
    let refused = "B prepares 9; deliver prepare B -> X; A prepares 8; deliver prepare A -> X";
    assert_eq!(tag(refused, 2), Some(("8 < 9".to_owned(), Severity::Refused)));
    assert_eq!(tag(&format!("{refused}; deliver prepare A -> Y"), 2), None);
    let surplus = "A prepares 1; deliver prepare A -> X, Y, Z; deliver promise X, Y -> A; A sends accept; deliver promise Z -> A";
    assert_eq!(tag(surplus, 0), Some(("not needed".to_owned(), Severity::Harmless)));
    let repeated =
        "A prepares 1; duplicate prepare A -> X; deliver prepare A -> X; deliver copy prepare A -> X";
    assert_eq!(tag(repeated, 2).map(|it| it.1), Some(Severity::Harmless));
    assert_eq!(
        layout(&played(DUEL, surplus), 4, LAPTOP).nodes[0].refusal,
        None,
        "the node did more than ignore"
    );
}
