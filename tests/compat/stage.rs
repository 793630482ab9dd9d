//! The released description of the stage still works.
#![expect(deprecated, reason = "these are the released names")]

use crate::common::lessons::played;
use crate::common::stage::{DUEL, LAPTOP};
use paxoscope::protocol::NodeId;
use paxoscope::scene::{PillState, Shape, Target, View, last_refusal, stage, stage_sketch};
use paxoscope::text::Terms;

#[test]
fn released_stage_has_cards_tokens_arrows_and_a_sketch() {
    let history = played(DUEL, "B prepares 9; deliver prepare B -> X; A prepares 8; deliver prepare A -> X");
    let view = View::of(&history, Terms::Standard);
    let stage = stage(&view, LAPTOP);
    assert_eq!((stage.cards.len(), stage.arrows.len(), stage.pills.len()), (5, 5, 6));
    assert_eq!(
        stage.pills.last().map(|pill| (pill.state, &*pill.label)),
        Some((PillState::Arrived, "prepare 8"))
    );
    assert!(stage.captions().iter().any(|caption| caption.text == "prepare 9"));
    assert!(stage.menu_place(Target::Node(NodeId(0))).is_some() && stage.has_room_for(&stage.cards[0]));
    assert!(
        stage_sketch(&stage)
            .parts
            .iter()
            .any(|part| matches!(&part.shape, Shape::Text(_, _, text) if text == "promise 9"))
    );
    assert_eq!(last_refusal(&history, &view, NodeId(2)).as_deref(), Some("8 < 9"));
}
