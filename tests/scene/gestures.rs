//! What a drag on the stage does.

use crate::common::lessons::played;
use crate::common::stage::{DUEL, LAPTOP, after};
use paxoscope::protocol::{NodeId, NodeSet};
use paxoscope::scene::{Medium, Point, StageLayout, StepGroup, Verb, View};
use paxoscope::sim::{Event, MsgId};
use paxoscope::text::Terms;

fn centre(stage: &StageLayout, node: usize) -> Point {
    stage.nodes[node].rect.centre()
}

#[test]
fn message_is_delivered_at_its_receiver_and_lost_away_from_its_route() {
    let stage = after(DUEL, "A prepares 1");
    let token = &stage.tokens[0];
    assert_eq!(stage.release(token.id, centre(&stage, 2)), Some((Verb::Deliver, vec![token.id])));
    assert_eq!(stage.release(token.id, centre(&stage, 4)), None, "another acceptor");
    assert_eq!(stage.release(token.id, token.route.at(0.3)), None);
    assert_eq!(
        stage.release(token.id, Point { y: LAPTOP.height, ..token.at }),
        Some((Verb::Drop, vec![token.id]))
    );
}

#[test]
fn shared_label_delivers_to_the_node_under_it_and_loses_all() {
    let history = played(DUEL, "A prepares 1");
    let stage = StageLayout::new(
        &View::of(&history, Terms::Standard),
        &StepGroup::last(&history),
        LAPTOP,
        Medium::Slide,
    );
    let label = stage.tokens.iter().find(|token| !token.is_dot).expect("a label").id;
    assert_eq!(stage.release(label, centre(&stage, 4)), Some((Verb::Deliver, vec![MsgId(2)])));
    let corner = Point { x: LAPTOP.width, y: 0.0 };
    assert_eq!(stage.release(label, corner), Some((Verb::Drop, vec![MsgId(0), MsgId(1), MsgId(2)])));
}

#[test]
fn line_partitions_the_nodes_beyond_its_ends_and_a_loop_cuts_off_what_it_encloses() {
    let sides = |sides: &[&[u8]]| {
        Some(Event::Partition(sides.iter().map(|side| side.iter().copied().map(NodeId).collect()).collect()))
    };
    let all: NodeSet = (0..5).map(NodeId).collect();
    let stage = after(DUEL, "A prepares 1");
    let between = centre(&stage, 0).towards(centre(&stage, 2), 0.45);
    let upright = [between, Point { y: between.y + 100.0, ..between }];
    assert_eq!(stage.partition_along(&upright, all), sides(&[&[0, 1], &[2, 3, 4]]));
    assert_eq!(stage.partition_along(&[between, Point { y: between.y + 10.0, ..between }], all), None);
    assert_eq!(stage.partition_along(&[Point { x: 0.0, y: 1.0 }, Point { x: 300.0, y: 1.0 }], all), None);

    let Point { x, y } = centre(&stage, 3);
    let around = [(-60.0, -20.0), (60.0, -20.0), (60.0, 20.0), (-60.0, 20.0), (-60.0, -10.0)];
    let around = around.map(|(right, down)| Point { x: x + right, y: y + down });
    assert_eq!(stage.partition_along(&around, all), sides(&[&[0, 1, 2, 4], &[3]]));
    let split = after(DUEL, "partition A X | B Y Z");
    assert_eq!(split.partition_along(&around, all), sides(&[&[0, 2], &[1, 4], &[3]]));
}
