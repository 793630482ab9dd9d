//! Keeps the rows of the round bar in step with the open run.

use crate::Session;
use scene::RoundRows;
use sim::World;
use std::rc::Rc;

#[derive(Clone, Debug, Default)]
pub(crate) struct RoundBar {
    pub rows: RoundRows,
    /// The state that the rows were last updated for.
    world: Option<Rc<World>>,
}

impl RoundBar {
    pub(crate) fn follow(&mut self, session: Option<&Session>, is_from_bar: bool) {
        let Some(session) = session else { return *self = RoundBar::default() };
        let world = session.history.world();
        match self.world.replace(Rc::clone(world)) {
            Some(known) if Rc::ptr_eq(&known, world) => return,
            Some(known) if Rc::ptr_eq(known.setup(), world.setup()) => {}
            _ => self.rows = RoundRows::new(world.setup()),
        }
        self.rows.follow(&session.history, is_from_bar);
    }
}
