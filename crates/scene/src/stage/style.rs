//! The font sizes, gaps and trays that the arrangement of the cards tries, from the most generous to the most cramped.

use super::Size;
use super::arrange::Medium;
use super::tray::Trays;

/// On a narrower stage, the user has a phone.
pub(super) const PHONE_WIDTH: f32 = 500.0;

/// The units that give 24, 20, 13 and 12 px text.
const UNIT_PROJECTOR: f32 = 1.85;
const UNIT_SMALL_PROJECTOR: f32 = 1.54;
const UNIT_LAPTOP: f32 = 1.0;
const UNIT_PHONE: f32 = 0.93;

/// The least space between columns at which a projected stage keeps its font size.
const PROJECTOR_GAP_MIN: f32 = 40.0;

/// The height from which a projected stage aims for the larger of the projector font sizes.
const PROJECTOR_HEIGHT: f32 = 660.0;

/// One way to lay out the stage.
#[derive(Clone, Copy)]
pub(super) struct Style {
    pub unit: f32,
    /// The minimum space between columns.
    pub gap: f32,
    pub is_narrow: bool,
    /// Whether acceptors take one line each, and a ring is squeezed into rows.
    pub is_dense: bool,
    pub trays: Trays,
}

/// Returns the styles to try, best first.
pub(super) fn styles(size: Size, medium: Medium) -> impl Iterator<Item = Style> {
    let down = |from: f32, to: f32| {
        std::iter::successors(Some(from), |unit| Some(unit * 0.98)).take_while(move |unit| *unit > to)
    };
    let style = |unit, gap, is_narrow, is_dense| Style { unit, gap, is_narrow, is_dense, trays: Trays::None };
    let largest = ((size.width * size.height).sqrt() / 390.0 - 0.52).min(4.8);
    // The gaps shrink before the font falls below each of these sizes.
    let floors: &[f32] = match (medium.is_projected(), size.height >= PROJECTOR_HEIGHT) {
        (true, true) => &[UNIT_PROJECTOR, UNIT_SMALL_PROJECTOR],
        (true, false) => &[UNIT_SMALL_PROJECTOR],
        (false, _) => &[UNIT_LAPTOP],
    };
    // On the user's own screen, each message has a label, and a gap holds one such as "accepted (1, foo)".
    let usual_gap = if medium == Medium::Screen { 140.0 } else { 110.0 };
    let above = down(largest, floors[0]).map(move |unit| style(unit, usual_gap, false, false));
    let at_floors = floors.iter().flat_map(move |&floor| {
        let lower = floors.iter().copied().find(|&other| other < floor);
        let gaps = [76.0, 60.0].into_iter().chain(medium.is_projected().then_some(PROJECTOR_GAP_MIN));
        let below =
            down(floor, lower.unwrap_or(UNIT_LAPTOP)).map(move |unit| style(unit, 48.0, false, false));
        gaps.map(move |gap| style(floor, gap, false, false)).chain(below)
    });
    let roomy = above.chain(at_floors);
    let tight = [(UNIT_LAPTOP, 56.0, false), (UNIT_LAPTOP, 44.0, true), (UNIT_PHONE, 22.0, true)].into_iter();
    let tight = tight.flat_map(move |(unit, gap, is_narrow)| {
        [false, true].map(|is_dense| style(unit, gap, is_narrow, is_dense))
    });
    let small = down(UNIT_PHONE, 0.4).flat_map(move |unit| {
        [(false, true), (true, false), (true, true)]
            .map(|(is_narrow, is_dense)| style(unit, 16.0, is_narrow, is_dense))
    });
    let has_touch_trays = medium.has_buttons() && size.width < PHONE_WIDTH;
    let touch = tight.clone().filter(move |style| has_touch_trays && !style.is_dense);
    let touch = touch.map(|style| Style { trays: Trays::Touch, ..style });
    let with_trays = move |style: Style| {
        tray_choices(size, medium, style).iter().map(move |&trays| Style { trays, ..style })
    };
    touch.chain(roomy.chain(tight).chain(small).flat_map(with_trays))
}

/// Returns the trays to try in a style, best first. They shrink only before the text would become illegible.
fn tray_choices(size: Size, medium: Medium, style: Style) -> &'static [Trays] {
    let legible = if size.width < PHONE_WIDTH { UNIT_PHONE } else { UNIT_LAPTOP };
    let is_last_resort = style.unit < legible || style.unit <= legible && style.is_dense;
    let is_last_for_hall = style.unit <= UNIT_SMALL_PROJECTOR && style.gap <= PROJECTOR_GAP_MIN;
    match (medium.has_buttons(), is_last_resort) {
        (false, _) => &[Trays::None],
        (true, false) if medium.is_projected() && is_last_for_hall => &[Trays::Full, Trays::Short],
        (true, false) => &[Trays::Full],
        (true, true) => &[Trays::Full, Trays::Short, Trays::None],
    }
}
