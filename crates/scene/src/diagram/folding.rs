//! Decides how much of each column is drawn, when not everything fits. Relevance comes first, and age second.

use super::ruler::{Detail, Room, Ruler};

/// The share of the diagram up to which the last two rounds both keep their arrows before older rounds get their boxes.
const TWO_ROUNDS_SHARE: f32 = 0.6;

/// The columns that matter, by their index among those that are measured.
#[derive(Clone, Default)]
pub(super) struct Priorities {
    /// These keep their arrows.
    pub required: Vec<usize>,
    /// So does each of these groups, if it fits. Otherwise it may keep its boxes.
    pub wanted: Vec<Vec<usize>>,
    /// Those of the wanted columns that explain a violation.
    pub violation: Vec<usize>,
    /// The column around which the rest is filled in. Without one, that is the last.
    pub centre: Option<usize>,
}

struct Plan<'a> {
    ruler: Ruler,
    rooms: &'a [Room],
    details: Vec<Detail>,
}

impl Plan<'_> {
    /// Gives some columns at least this much detail, if everything then still fits.
    fn grant(&mut self, columns: &[usize], detail: Detail) -> bool {
        let mut details = self.details.clone();
        for &column in columns {
            details[column] = details[column].max(detail);
        }
        let fits = details == self.details || self.ruler.holds(self.rooms, &details);
        if fits {
            self.details = details;
        }
        fits
    }

    /// Goes through the columns until one does not fit, so that no single round is missing among the others.
    fn fill(&mut self, order: &[usize], detail: Detail) {
        for &column in order {
            if !self.grant(&[column], detail) {
                return;
            }
        }
    }
}

/// Returns the detail of each column, or `None` if the required ones do not fit.
pub(super) fn fold(ruler: Ruler, rooms: &[Room], priorities: &Priorities) -> Option<Vec<Detail>> {
    let mut plan = Plan { ruler, rooms, details: vec![Detail::Omitted; rooms.len()] };
    if !plan.grant(&priorities.required, Detail::Arrows) {
        return None;
    }
    let last = rooms.len().saturating_sub(1);
    let centre = priorities.centre.unwrap_or(last);
    let mut order: Vec<usize> = (0..rooms.len()).collect();
    // What follows the centre comes before what leads up to it.
    order.sort_by_cached_key(|&column| if column < centre { 2 * (centre - column) } else { column - centre });
    let rounds: Vec<usize> =
        (0..rooms.len()).rev().filter(|&column| column <= centre && rooms[column].is_round).take(2).collect();
    plan.grant(&rounds[..rounds.len().min(1)], Detail::Full);
    for detail in [Detail::Boxes, Detail::Arrows] {
        for group in &priorities.wanted {
            plan.grant(group, detail);
        }
    }
    if let Some(&earlier) = rounds.last() {
        let both: Vec<usize> = (earlier..=centre.min(last)).collect();
        let alone = ruler.arrange(&rooms[earlier..=centre.min(last)], &vec![Detail::Full; both.len()]);
        if alone.lanes_end < TWO_ROUNDS_SHARE * ruler.right {
            plan.grant(&both, Detail::Full);
        }
    }
    plan.fill(&order, Detail::Boxes);
    order.retain(|&column| plan.details[column] != Detail::Omitted);
    plan.fill(&order, Detail::Full);
    Some(plan.details)
}
