//! Entering and leaving a node's view. In it, the user acts only as that node, and steps from one of its events to the next.

use super::{NodeViewAction, Place, Seen, say_of_observer};
use crate::feature::Claim;
use crate::{
    AppState, Effect, Jump, KeyHint, LayoutChange, LessonPage, Page, Playback, Quiz, Request, Sandbox,
    Session, Simulation,
};
use check::possible::Case;
use lesson::construction::Picture;
use protocol::NodeId;
use scene::Target;
use sim::{History, LocalHistory};
use std::rc::Rc;

/// The most steps that pass unseen at one press.
const UNSEEN_STEPS_MAX: usize = 2_000;

impl AppState {
    pub(crate) fn update_node_view(&mut self, action: NodeViewAction) {
        match action {
            NodeViewAction::SeeAs(node) => self.see_as(node),
            NodeViewAction::Toggle(focused) => {
                let selected = self.marks().selected.and_then(Target::node);
                match (focused.or(selected), self.observer()) {
                    (Some(node), observer) if observer != Some(node) => self.see_as(Some(node)),
                    (_, Some(_)) => self.see_as(None),
                    (_, None) => self.see_as(self.latest_actor()),
                }
            }
            NodeViewAction::Open(case) => self.open_possible_run(case),
            NodeViewAction::BreakRule => self.break_rule(),
            NodeViewAction::Reveal => self.node_view.search.is_revealed ^= true,
            NodeViewAction::Searched(id, reply) => self.node_view.search.finish(id, reply),
        }
    }

    /// The node that has taken the latest step, or else the first.
    fn latest_actor(&self) -> Option<NodeId> {
        let mut steps = self.session()?.history.steps().rev();
        Some(steps.find_map(|(_, step)| step.place()).unwrap_or(NodeId(0)))
    }

    pub(crate) fn see_as(&mut self, node: Option<NodeId>) {
        self.end_why();
        self.guess = None;
        self.is_clock_open = false;
        self.node_view.dismissed = self.view_place();
        self.page.pause();
        self.page.with_session(|session| {
            session.observer = node.filter(|&node| session.has(Target::Node(node)));
            session.selection = None;
        });
    }

    /// Refuses what the node could not do or know, and takes the steps from one of its events to another.
    pub(crate) fn claim_for_node_view(&mut self, request: &Request) -> Claim {
        let Some(node) = self.observer() else { return Claim::NONE };
        let is_own = |target: Option<Target>| target.or(self.marks().selected) == Some(Target::Node(node));
        let is_allowed = match request {
            Request::Playback(Playback::Step) if self.steps_by_own_events() => {
                self.page.pause();
                return self.step_to_own_event(node);
            }
            Request::Playback(Playback::Tick) if self.steps_by_own_events() => {
                return self.step_to_own_event(node);
            }
            Request::Jump(Jump::Back) if self.steps_by_own_events() => {
                return self.step_back_to_own_event(node);
            }
            Request::Simulation(Simulation::Do(event)) => event.node() == Some(node),
            Request::Simulation(Simulation::Submit(target, _)) => *target == node,
            Request::Simulation(Simulation::Apply(_, target)) => is_own(*target),
            Request::Simulation(Simulation::Choose(_)) => self.current_question().is_some(),
            Request::Simulation(
                Simulation::ApplyToAll(..)
                | Simulation::Messages(..)
                | Simulation::Round(..)
                | Simulation::Finish(_),
            )
            | Request::Playback(Playback::RunTo(_) | Playback::RunToTyped(_) | Playback::Duel(_))
            | Request::Quiz(Quiz::TogglePrediction)
            | Request::Layout(LayoutChange::ToggleExhibit(_))
            | Request::Clock(_) => false,
            _ => true,
        };
        if is_allowed {
            return Claim::NONE;
        }
        self.show_key_hint(KeyHint::OnlyAsObserver);
        Claim::DONE
    }

    /// A script that has asked for the view keeps its own steps, and so does an open question.
    fn steps_by_own_events(&self) -> bool {
        self.is_blind() && self.current_question().is_none()
    }

    fn step_to_own_event(&mut self, node: NodeId) -> Claim {
        let count = |state: &AppState| {
            state.session().map_or(0, |session| own_positions(&session.history, node).count())
        };
        let before = count(self);
        self.with_undo(|state| {
            for _ in 0..UNSEEN_STEPS_MAX {
                let start = state.session().map_or(0, |session| session.history.position());
                let has_stepped = !state.refuses_next_event() && state.page.step();
                let latest =
                    state.session().and_then(|session| own_positions(&session.history, node).next_back());
                if !has_stepped
                    || latest > Some(start)
                    || state.current_question().is_some()
                    || state.task().is_some()
                {
                    break;
                }
            }
        });
        if count(self) == before {
            self.page.pause();
            if self.current_question().is_none() && self.task().is_none() {
                self.notice = self.view().and_then(|view| say_of_observer(&view, "view-silence"));
                // A presenter's remote control must always reach the next slide.
                if self.player().is_some() {
                    self.see_as(None);
                }
            }
        }
        Claim::DONE
    }

    fn step_back_to_own_event(&mut self, node: NodeId) -> Claim {
        self.with_undo(|state| {
            state.page.move_cursor(|session| {
                let earlier = own_positions(&session.history, node).nth_back(1);
                session.seek(earlier.unwrap_or(0));
            });
        });
        Claim::DONE
    }

    fn open_possible_run(&mut self, case: Case) {
        let runs = self.node_view.search.found().map_or(&[][..], |found| &found.runs);
        if let Some((_, run)) = runs.iter().find(|(other, _)| *other == case) {
            let notice = self.view().and_then(|view| say_of_observer(&view, "possible-opened"));
            self.open_beside_view(run.clone());
            self.notice = notice;
        }
    }

    fn break_rule(&mut self) {
        let Some((run, start)) = self.node_view.search.found().and_then(|found| found.broken.clone()) else {
            return;
        };
        let (start, end) = (run.line()[start], run.cursor());
        self.open_beside_view(run);
        self.watch(start, end);
    }

    /// Opens a run in the sandbox. Undo, or the way back to the lesson, returns to the view.
    fn open_beside_view(&mut self, run: History) {
        let Some(terms) = self.session().map(|session| session.terms) else { return };
        let origin = match &self.page {
            Page::Lesson(page) => Some(Rc::new(page.clone())),
            Page::Sandbox(sandbox) => sandbox.origin.clone(),
            Page::Section(_) => None,
        };
        let session = Session::with_history(run, terms);
        let link = Some(Box::new(session.run()));
        self.perform(Effect::show_run(Sandbox { origin, link, ..Sandbox::imported(session) }));
    }

    /// Whether the open run has been opened from a node's view in the sandbox, to which undo returns.
    pub fn offers_way_back_to_view(&self) -> bool {
        let Page::Sandbox(Sandbox { previous: Some(previous), session, .. }) = &self.page else {
            return false;
        };
        previous.session.observer.is_some() && !session.history.can_undo() && self.observer().is_none()
    }

    fn view_place(&self) -> Option<Place> {
        Some((self.session()?.history.cursor(), self.page.shown_lesson().map(|page| page.stop)))
    }

    fn scripted_observer(&self) -> Option<NodeId> {
        let of_beat = || match self.beat()?.picture {
            Picture::SeenBy(name) => self.session()?.history.world().setup().node_named(name),
            Picture::Diagram | Picture::Stage => None,
        };
        let of_item = || self.shown_lecture()?.item().observer.or_else(of_beat);
        let node = self.page.shown_lesson().and_then(LessonPage::figure_observer).or_else(of_item);
        node.filter(|_| self.node_view.dismissed != self.view_place() && !self.is_in_what_if())
    }

    /// Updates the view after a request. It stays the same while nothing happens at its node.
    pub(crate) fn follow_node_view(&mut self) {
        self.node_view.is_covered = self.is_asking_what_if();
        if self.node_view.is_covered {
            return;
        }
        if self.node_view.dismissed != self.view_place() {
            self.node_view.dismissed = None;
        }
        let scripted = self.scripted_observer();
        let session = self.page.session().filter(|_| self.shows_cluster());
        let local = session
            .and_then(|session| Some(LocalHistory::of(&session.history, session.observer.or(scripted)?)));
        let is_secret = self.keeps_secret();
        let state = &mut self.node_view;
        state.is_scripted = session.is_some_and(|session| session.observer.is_none());
        if local.as_ref() != state.seen.as_ref().map(|seen| &seen.local) {
            state.seen = local.map(|local| Rc::new(Seen::new(local, state.seen.as_deref())));
            state.search.forget();
        }
        if let Some((session, seen)) = session.zip(state.seen.as_ref())
            && seen.question.is_some()
            && !is_secret
            && !session.is_playing
        {
            state.search.start(session, seen.local.node);
        }
    }
}

/// Returns the positions of a node's steps, up to the cursor.
fn own_positions(history: &History, node: NodeId) -> impl DoubleEndedIterator<Item = usize> {
    history.steps().filter(move |(_, step)| step.place() == Some(node)).map(|(position, _)| position)
}
