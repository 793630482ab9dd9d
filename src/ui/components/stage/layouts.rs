//! The layouts of the latest frames. Each follows from the one before it, so that messages move only forwards.

use crate::ui::store::Store;
use app::AppState;
use scene::stage::StageContext;
use scene::{Flow, Medium, Size, StageLayout, View};
use sim::History;
use std::rc::Rc;

/// A step needs the frames before and after it twice: while its messages travel, and at rest.
const FRAMES_KEPT: usize = 2;

struct Frame {
    state: Store,
    flow: Option<Flow>,
    layout: Rc<StageLayout>,
    /// The layout that this one followed from.
    earlier: Option<Rc<StageLayout>>,
}

impl Frame {
    /// Returns the number of steps from this frame to a history's cursor, if they lead there.
    fn steps_to(&self, history: &History) -> Option<usize> {
        let own = self.state.shown_history()?;
        let is_same_run = Rc::ptr_eq(own.world().setup(), history.world().setup());
        let is_on_line = history.line().get(own.position()) == Some(&own.cursor());
        history.position().checked_sub(own.position()).filter(|_| is_same_run && is_on_line)
    }
}

/// The newest frame comes first.
#[derive(Default)]
pub struct Layouts(Vec<Frame>);

impl Layouts {
    pub fn of(&mut self, state: &Store, size: Size, flow: Option<Flow>) -> Option<Rc<StageLayout>> {
        self.0.retain(|frame| frame.layout.size == size);
        if let Some(frame) = self.0.iter().find(|frame| frame.state == *state && frame.flow == flow) {
            return Some(Rc::clone(&frame.layout));
        }
        self.0.retain(|frame| frame.state.observer() == state.observer());
        let history = state.shown_history()?;
        let same = self.0.iter().position(|frame| frame.steps_to(history) == Some(0) && frame.flow == flow);
        let earlier = if let Some(index) = same {
            // A hover or a selection must not move anything.
            self.0.remove(index).earlier
        } else {
            self.0
                .first()
                .filter(|frame| frame.steps_to(history).is_some())
                .map(|frame| Rc::clone(&frame.layout))
        };
        let layout = Rc::new(layout(state, size, flow, earlier.as_deref())?);
        self.0.insert(0, Frame { state: state.clone(), flow, layout: Rc::clone(&layout), earlier });
        self.0.truncate(FRAMES_KEPT);
        Some(layout)
    }
}

/// A presented lesson is a slide show, except in a task or once the lecturer leaves its script.
pub fn has_actions(state: &AppState) -> bool {
    let is_slide =
        state.page.shown_lesson().is_some_and(app::LessonPage::is_on_path) && state.task().is_none();
    !(state.presentation.is_seen() && is_slide) || state.is_blind()
}

fn layout(
    state: &AppState,
    size: Size,
    flow: Option<Flow>,
    earlier: Option<&StageLayout>,
) -> Option<StageLayout> {
    let slides = state.presentation.is_on.then(|| state.slide_layout()).flatten();
    // The cards keep room for the buttons of a task that comes later in the part.
    let has_buttons = has_actions(state) || slides.as_ref().is_some_and(|layout| layout.has_round_bar);
    let medium = match (state.presentation.is_on, has_buttons) {
        (true, true) => Medium::Projector,
        (true, false) => Medium::Slide,
        (false, true) => Medium::Screen,
        (false, false) => Medium::Picture,
    };
    let view = state.view()?;
    let hidden = view.hidden.iter().chain(slides.map_or_default(|deck| deck.idle).iter()).collect();
    let task = state.task().map(|_| state.restrictions());
    let context = StageContext { flow, earlier, task: task.as_ref() };
    Some(StageLayout::during(&View { hidden, ..view }, &state.step_group()?, size, medium, context))
}
