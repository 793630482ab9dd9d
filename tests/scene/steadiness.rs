//! On seeded random runs, cards and buttons stay where they are, and nothing hides a message.

use super::unscripted::{STAGES, clusters, for_each_step};
use crate::common::lessons::played;
use crate::common::seeds;
use crate::common::stage::{DUEL, LAPTOP, after, last};
use paxoscope::protocol::NodeId;
use paxoscope::scene::{Medium, Point, Rect, Size, StageLayout, StepGroup, Target, View, rounds};
use paxoscope::sim::History;
use paxoscope::text::set_language;
use std::collections::BTreeMap;

const MENU: Size = Size { width: 150.0, height: 100.0 };

/// The distance between the edges of two rectangles.
fn distance(a: Rect, b: Rect) -> f32 {
    let across = (a.x - b.x - b.width).max(b.x - a.x - a.width);
    let down = (a.y - b.y - b.height).max(b.y - a.y - a.height);
    across.max(down).max(0.0)
}

/// Where the cards and buttons have been seen in one run.
#[derive(Default)]
struct Places {
    cards: Vec<Rect>,
    buttons: BTreeMap<(NodeId, &'static str), Point>,
}

impl Places {
    fn fault(&mut self, stage: &StageLayout) -> Option<String> {
        let cards: Vec<Rect> = stage.nodes.iter().map(|node| node.rect).collect();
        if !self.cards.is_empty() && self.cards != cards {
            return Some("a card has moved or changed its size".to_owned());
        }
        self.cards = cards;
        for (node, turn, rect) in stage.button_boxes() {
            let own = stage.rect_of(Target::Node(node)).expect("a card");
            let first = *self.buttons.entry((node, turn)).or_insert(rect.centre());
            let faults = [
                (
                    "has moved",
                    (first.y - rect.centre().y).abs() > 0.5
                        || rect.overlap(&Rect::around(first, 1.0, 1.0)) <= 0.0,
                ),
                ("is away from its card", distance(own, rect) > rect.height + 0.5),
                (
                    "covers another card",
                    self.cards.iter().any(|card| *card != own && card.overlap(&rect) > 1.0),
                ),
            ];
            if let Some((fault, _)) = faults.into_iter().find(|(_, is_so)| *is_so) {
                return Some(format!("the {turn} button of {node:?} {fault}"));
            }
        }
        let targets = stage.nodes.iter().map(|node| Target::Node(node.card.node));
        let astray = |&target: &Target| {
            let (subject, menu) = stage.rect_of(target).zip(stage.menu_rect(target, MENU)).expect("a menu");
            distance(subject, menu) > 12.0
        };
        let mut targets = targets.chain(stage.tokens.first().map(|token| Target::Message(token.id)));
        targets.find(astray).map(|target| format!("the menu of {target:?} is away from it"))
    }
}

#[test]
fn cards_and_buttons_keep_their_places_and_menus_touch_their_subjects() {
    let mut faults = Vec::new();
    for (index, setup) in (0..).zip(clusters()) {
        for seed in seeds::of(0..20) {
            let turn = usize::try_from(index + seed).expect("a small number");
            let (width, height, medium) = STAGES[turn % STAGES.len()];
            set_language(["en", "de"][turn % 2]);
            let mut places = Places::default();
            let mut fault = None;
            for_each_step(&setup, seed, 30, |history, view| {
                let stage = StageLayout::new(view, &StepGroup::last(history), Size { width, height }, medium);
                fault = fault.take().or_else(|| places.fault(&stage));
            });
            faults.extend(
                fault.map(|fault| format!("{} ({index}), seed {seed}, {width} px: {fault}", setup.key())),
            );
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn planted_movement_is_found() {
    let stage = after(DUEL, "A prepares 1");
    let mut places = Places::default();
    assert_eq!(places.fault(&stage), None);
    let mut grown = stage.clone();
    grown.nodes[0].rect.height += 18.0;
    assert!(places.fault(&grown).is_some());
    // The buttons stay behind, on the other proposer's card.
    let mut swapped = stage.clone();
    (swapped.nodes[0].rect, swapped.nodes[1].rect) = (stage.nodes[1].rect, stage.nodes[0].rect);
    assert!(Places::default().fault(&swapped).is_some());
}

#[test]
fn menu_of_an_acceptor_covers_neither_a_card_nor_a_message() {
    let stage = after(DUEL, "A prepares 1; B prepares 2");
    for node in &stage.nodes[2..] {
        let menu = stage
            .menu_rect(Target::Node(node.card.node), Size { width: 110.0, height: 70.0 })
            .expect("a menu");
        let covered = stage.text_boxes().into_iter().find(|(_, rect)| rect.overlap(&menu) > 0.0);
        assert_eq!(covered, None, "{}", node.card.name);
    }
}

fn labels(stage: &StageLayout) -> Vec<String> {
    let labelled = stage.tokens.iter().filter(|token| !token.is_dot && token.state.is_in_flight());
    labelled.map(|token| token.label.text()).collect()
}

#[test]
fn racing_accepts_keep_their_labels_after_a_higher_prepare() {
    let history = played(
        DUEL,
        "A prepares 1; deliver every prepare; deliver every promise; B prepares 2; deliver every prepare; \
         deliver every promise; A sends accept; B sends accept; A prepares 3",
    );
    let view = View::of(&history, paxoscope::text::Terms::Standard);
    for (width, height, medium) in STAGES {
        let labels =
            labels(&StageLayout::new(&view, &StepGroup::last(&history), Size { width, height }, medium));
        for round in ["accept (1, foo)", "accept (2, bar)", "prepare 3"] {
            assert!(
                labels.iter().any(|label| label.starts_with(round)),
                "{width} px: {round} is not in {labels:?}"
            );
        }
    }
}

/// Returns the number of rounds in flight, and how many of them have no label.
fn count_rounds(history: &History, view: &View<'_>, stage: &StageLayout) -> (usize, usize) {
    let rounds = rounds(history, view);
    let is_labelled = |id| stage.tokens.iter().any(|token| token.id == id && !token.is_dot);
    let kinds = |id| view.world.packet(id).map(|packet| (packet.message.kind(), packet.message.ballot()));
    let has_label =
        |id| view.world.in_flight().iter().any(|other| kinds(other.id) == kinds(id) && is_labelled(other.id));
    (rounds.len(), rounds.iter().filter(|round| !round.messages().into_iter().any(has_label)).count())
}

#[test]
fn nearly_each_of_a_few_rounds_has_a_label() {
    const FEW: usize = 4;
    let mut faults = Vec::new();
    let mut seen = 0;
    for setup in paxoscope::protocol::Setup::KEYS.into_iter().filter_map(paxoscope::protocol::Setup::usual) {
        for seed in seeds::of(0..10) {
            let mut earlier: Option<StageLayout> = None;
            for_each_step(&setup, seed, 40, |history, view| {
                let group = &StepGroup::last(history);
                let stage = earlier.as_ref().map_or_else(
                    || last(history, LAPTOP),
                    |stage| stage.followed_by(view, group, Medium::Screen),
                );
                let (all, bare) = count_rounds(history, view, &stage);
                seen += all;
                if all <= FEW && bare > 0 {
                    faults.push(format!(
                        "{}, seed {seed}, step {}: {:?}",
                        setup.key(),
                        history.position(),
                        labels(&stage)
                    ));
                }
                earlier = Some(stage);
            });
        }
    }
    // The label of a message that has just been lost may take the only room on a short link.
    assert!(seen > 100 && faults.len() * 100 < seen, "{} faults in {seen} rounds: {faults:#?}", faults.len());
}

#[test]
fn heartbeats_share_one_short_label() {
    let elected = "fire election S1; deliver every RequestVote; deliver every vote";
    assert_eq!(labels(&after("protocol: raft\nservers: 3", elected)), ["heartbeat 1"]);
}

#[test]
fn partition_has_few_lines_and_crosses_no_card() {
    for (settings, names) in
        [(DUEL, ["A", "B", "X", "Y", "Z"]), ("protocol: raft\nservers: 5", ["S1", "S2", "S3", "S4", "S5"])]
    {
        let mut straight = 0;
        // Each bit puts one node on the second side. The first node stays on the first.
        for members in (2..32).step_by(2) {
            let side = |bit: u32| {
                (0..5)
                    .filter(|node| (members >> node) & 1 == bit)
                    .map(|node| names[node])
                    .collect::<Vec<_>>()
                    .join(" ")
            };
            let script = format!("partition {} | {}", side(0), side(1));
            let stage = after(settings, &script);
            let lines = stage.dividers(&stage.regions());
            // Rows of alternating sides need a line between each two.
            let most = if settings == DUEL { 3 } else { 4 };
            assert!((1..=most).contains(&lines.len()), "{script}: {} lines", lines.len());
            straight += usize::from(lines.concat().len() == 2);
            for ends in lines.iter().flat_map(|line| line.windows(2)) {
                assert!(
                    !stage.nodes.iter().any(|node| node.rect.is_crossed_by(ends[0], ends[1])),
                    "{settings}: {script}"
                );
            }
        }
        assert!(straight >= 4, "{settings}: {straight}");
    }
}
