//! The order in which the shapes of several new steps appear, so that every cause comes before its effect.

use super::Diagram;
use crate::typesetting::count;
use crate::{Entrance, Moment, StepGroup};

/// The default has no new steps.
#[derive(Default)]
pub struct Entrances {
    /// The position before the new steps, and then the end of each of their waves.
    bounds: Vec<usize>,
    /// The moments of each wave at which something appears, in order.
    turns: Vec<(usize, Moment)>,
}

impl Entrances {
    pub fn new(diagram: &Diagram, steps: &StepGroup<'_>) -> Self {
        let ends = steps.waves().into_iter().map(|wave| wave.end());
        let mut entrances =
            Entrances { bounds: [steps.start()].into_iter().chain(ends).collect(), turns: Vec::new() };
        for entrance in diagram.drawing.parts.iter().filter_map(|part| part.entrance) {
            if let Some(turn) = entrances.turn(entrance)
                && let Err(index) = entrances.turns.binary_search(&turn)
            {
                entrances.turns.insert(index, turn);
            }
        }
        entrances
    }

    fn turn(&self, Entrance { step, moment }: Entrance) -> Option<(usize, Moment)> {
        let wave = self.bounds.partition_point(|&bound| bound < step);
        (wave > 0).then_some((wave, moment))
    }

    /// The share of the motion that passes before a shape appears. Returns `None` if the shape is not new.
    pub fn delay(&self, entrance: Entrance) -> Option<f32> {
        let index = self.turns.binary_search(&self.turn(entrance)?).ok()?;
        Some(count(index) / count(self.turns.len()))
    }
}
