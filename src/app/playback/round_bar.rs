//! Keeps the rows of the round bar in step with the open run.

use crate::app::AppState;
use crate::scene::{RoundRow, RoundRows};
use crate::sim::World;
use std::rc::Rc;

#[derive(Clone, Debug, Default)]
pub(in crate::app) struct RoundBar {
    pub rows: RoundRows,
    /// The state that the rows were last updated for.
    world: Option<Rc<World>>,
}

impl AppState {
    /// Returns the bar for the current moment.
    pub(in crate::app) fn updated_round_bar(&self, is_from_bar: bool) -> RoundBar {
        let Some(session) = self.session() else { return RoundBar::default() };
        let world = session.history.world();
        let bar = &self.extension().round_bar;
        let mut rows = match &bar.world {
            Some(known) if Rc::ptr_eq(known, world) => return bar.clone(),
            Some(known) if Rc::ptr_eq(known.setup(), world.setup()) => bar.rows.clone(),
            _ => RoundRows::new(world.setup()),
        };
        rows.follow(&session.history, is_from_bar);
        RoundBar { rows, world: Some(Rc::clone(world)) }
    }

    /// Returns the rows of the round bar.
    #[doc(hidden)]
    pub fn round_rows(&self) -> Vec<RoundRow> {
        let Some((session, view)) = self.session().zip(self.view()) else { return Vec::new() };
        self.updated_round_bar(false).rows.view(&session.history, &view)
    }
}
