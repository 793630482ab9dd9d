//! The geometry of the stage, at every step of every built-in lesson.

use crate::common::lessons::for_every_step;
use crate::common::stage::{DUEL, LAPTOP, after};
use paxoscope::protocol::NodeId;
use paxoscope::scene::{Medium, Rect, Size, StageLayout, StepGroup};
use std::collections::BTreeMap;

fn assert_legible(size: Size, medium: Medium, min_font_size: f32) {
    let mut faults = BTreeMap::new();
    let mut first_widths = Vec::new();
    let whole = Rect { x: 0.0, y: 0.0, width: size.width, height: size.height };
    for_every_step(|slug, history, view| {
        let stage = StageLayout::new(view, &StepGroup::last(history), size, medium);
        // More than six rows are limited by the height of a slide.
        let is_tall = stage.nodes.iter().filter(|node| node.face.is_row()).count() > 6;
        let min_font_size = if is_tall { min_font_size.min(20.0) } else { min_font_size };
        let widths: Vec<f32> = stage.nodes.iter().map(|node| node.rect.width).collect();
        if history.position() == 0 {
            first_widths.clone_from(&widths);
        }
        for (at, placed) in stage.nodes.iter().enumerate() {
            let (card, rect) = (&placed.card, placed.rect);
            let checks = [
                ("small", 13.0 * stage.unit < min_font_size && at == 0),
                ("overlap", stage.nodes[..at].iter().any(|other| rect.overlap(&other.rect) > 0.0)),
                ("outside", rect.overlap(&whole) < rect.width * rect.height - 1.0),
                ("grown", widths[at] > first_widths[at] + 1.0),
                ("cut off", !stage.has_room_for(placed)),
                ("notation", card.lines.iter().any(|line| line.text.contains(['{', '[', '<']))),
                ("elided", !stage.is_narrow && card.lines.iter().any(|line| line.text.contains('…'))),
            ];
            for (fault, _) in checks.into_iter().filter(|(_, fails)| *fails) {
                let lines: Vec<_> = card
                    .lines
                    .iter()
                    .map(|it| (&it.label, &it.text, it.value.as_ref().map(|it| &it.text)))
                    .collect();
                faults.insert(
                    format!("{slug}: {fault}"),
                    format!("{:.1} px: {} {} {lines:?}", 13.0 * stage.unit, card.name, card.headline),
                );
            }
        }
    });
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn cards_are_legible_on_a_laptop_in_ci() {
    assert_legible(LAPTOP, Medium::Screen, 13.0);
}

#[test]
fn cards_are_legible_on_a_phone_in_ci() {
    assert_legible(Size { width: 390.0, height: 400.0 }, Medium::Screen, 12.0);
}

#[test]
fn cards_are_legible_beside_a_presented_grid_in_ci() {
    assert_legible(Size { width: 1325.0, height: 744.0 }, Medium::Slide, 24.0);
}

/// Three proposers or seven servers need more room for their buttons than for their text.
#[test]
fn cards_with_buttons_are_legible_beside_a_presented_grid_in_ci() {
    assert_legible(Size { width: 1325.0, height: 744.0 }, Medium::Projector, 20.0);
}

#[test]
fn every_two_way_partition_is_drawn_as_its_two_sides() {
    const NAMES: [&str; 5] = ["A", "B", "X", "Y", "Z"];
    // Each bit puts one node on the second side. The first node stays on the first.
    for members in (2..32).step_by(2) {
        let side = |bit: u32| {
            let nodes = (0..NAMES.len()).filter(|node| (members >> node) & 1 == bit);
            nodes.map(|node| NAMES[node]).collect::<Vec<_>>()
        };
        let script = format!("partition {} | {}", side(0).join(" "), side(1).join(" "));
        let regions = after(DUEL, &script).regions();
        let drawn = regions.into_iter().map(|mut region| {
            region.nodes.sort();
            region.nodes.iter().map(|node| NAMES[node.index()]).collect::<Vec<_>>()
        });
        assert_eq!(drawn.collect::<Vec<_>>(), [side(0), side(1)]);
    }
}

#[test]
fn partition_has_a_region_per_side_and_a_cut_link_has_none() {
    let regions = |script| after(DUEL, script).regions();
    assert_eq!(regions("cut A - X"), []);
    let sides = regions("partition A X | B Y Z");
    assert_eq!(sides[0].nodes, [NodeId(0), NodeId(2)]);
    assert_eq!((sides.len(), sides[1].nodes.len()), (2, 3));
    assert_ne!(sides[1].borders, []);
}
