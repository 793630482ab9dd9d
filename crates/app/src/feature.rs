//! The interface between a feature and the root.
//!
//! A feature owns its state and never sees an `AppState`. It reads a `Context`, or borrows the page if its job is to work
//! on the run, and asks for everything else with an [`Effect`].

use super::lesson::task::Graded;
use super::storage::runs::SavedRun;
use super::{Guess, Navigation, Page, Problem, Request, Route, Sandbox, Section, Session};
use sim::{History, MomentId};
use std::rc::Rc;

/// A change outside a feature's own state. The root makes these in order.
#[derive(Debug)]
pub(crate) enum Effect {
    /// Handles a request, which the modes may claim like any other.
    Request(Box<Request>),
    Fail(Problem),
    DismissError,
    Notify(String),
    Download {
        name: String,
        text: Rc<str>,
    },
    Pause,
    CloseDialog,
    ClosePrediction,
    /// Closes the sandbox's settings and the checker.
    ClosePanels,

    OpenRoute(Route),
    /// Opens a page. The one that is left becomes a recent page.
    OpenPage(Box<Page>),
    /// Opens a run in the sandbox, where undo brings back the previous one.
    OpenRun(Box<Sandbox>),
    /// Opens this run's cluster and plays its events. Earlier steps on that cluster remain as branches.
    StartOver(Box<History>),
    /// Replaces the open run, and plays it from this moment to its cursor.
    Watch(Box<History>, MomentId),
    /// Shows an item of a lecture, which keeps its pages itself.
    ShowItem(Box<Page>),
    ShowItemView(super::lecture::ItemView),
    ShowSection(Section),
    /// Shows one of the current stop's slides.
    ShowSlide(usize),
    /// Goes to a stop of the open lesson.
    ShowStop(usize),

    /// Remembers the page for [`Effect::Uncover`], unless one is already covered.
    Cover,
    Uncover,
    /// Shows a run in place of the covered page.
    ShowReplay(Box<Session>),

    ForgetAnswer(Graded),
    /// Sets the show of hands for the question on the screen.
    CountHands(Vec<u16>),
    /// Puts a question back as it was before the class watched a wrong answer.
    ResumeQuestion {
        is_told: bool,
        guess: Option<Guess>,
    },
    /// Records a challenge's solution. Zero steps means that the goal was proved unreachable.
    RecordSolution {
        key: &'static str,
        steps: u32,
    },
    /// Ticks or reopens lessons, after scores have arrived from elsewhere.
    UpdateTicks,
    RestoreRun(SavedRun),
    RestoreTab(String),
}

impl Effect {
    pub(super) fn request(request: impl Into<Request>) -> Self {
        Effect::Request(Box::new(request.into()))
    }

    pub(super) fn go(route: Route) -> Self {
        Effect::request(Navigation::Go(route))
    }

    /// Opens a run that has come from a file or a search, with nothing in front of it.
    pub(super) fn show_run(sandbox: Sandbox) -> Vec<Self> {
        vec![Effect::CloseDialog, Effect::DismissError, Effect::OpenRun(Box::new(sandbox))]
    }
}

/// A mode's answer to a request.
pub(super) enum Claim {
    /// The request has these effects and no others.
    Take(Vec<Effect>),
    /// After these effects, the request goes to the next mode.
    Pass(Vec<Effect>),
}

impl Claim {
    pub(super) const NONE: Claim = Claim::Pass(Vec::new());
    pub(super) const DONE: Claim = Claim::Take(Vec::new());
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{CheckAction, Checker, WhatIfAction, what_if::WhatIf};
    use sim::replay::Change;

    #[test]
    fn what_if_works_on_a_page_alone() {
        let session = Session::new(lesson::share::default_cluster().into(), text::Terms::Standard);
        let context = crate::Context {
            page: &Page::Sandbox(Sandbox::new(session, None)),
            guess: None,
            catalogue: lesson::Catalogue::default(),
            presentation: crate::PresentationState::default(),
            is_writing: false,
            is_in_what_if: false,
        };
        let mut what_if = WhatIf::default();
        let ask = WhatIfAction::Ask(Change::parse("size=5").expect("a change"));
        let actions = [WhatIfAction::Open, ask, WhatIfAction::CarryOn, WhatIfAction::Leave];
        let effects: Vec<_> =
            actions.into_iter().flat_map(|action| what_if.update(action, context)).collect();
        let [Effect::Cover, Effect::DismissError, Effect::ShowReplay(replay), Effect::Uncover] = &effects[..]
        else {
            panic!("{effects:?}")
        };
        assert_eq!(replay.history.world().setup().with_role(protocol::Role::Acceptor).count(), 5);
    }

    #[test]
    fn checker_asks_for_the_cluster_of_a_challenge() {
        let effects = Checker::default().update(CheckAction::TakeUp("two-kings"), &mut Page::default());
        assert!(matches!(&effects[..], [Effect::StartOver(run)] if run.world().setup().key() == "election"));
    }
}
