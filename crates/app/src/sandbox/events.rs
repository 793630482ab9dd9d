//! Applies the user's events to the open run, in a lesson too, and starts new runs.

use super::guided_duel::{new_cluster, new_sandbox};
use super::reconfigure::Reconfiguration;
use super::restrictions::describe_bans;
use crate::{AppState, KeyHint, Page, Problem, Quiz, Sandbox, Session, Simulation};
use protocol::{NodeId, Setup};
use scene::{Target, Verb, early_expiry_notice, neighbour_setup, offer_for, shared_ballot_notice};
use sim::{ClockEvent, Event, Schedule, transpose};
use std::rc::Rc;
use text::{Terms, say};

impl AppState {
    pub(crate) fn simulate(&mut self, simulation: Simulation) {
        let is_by_hand = !matches!(
            simulation,
            Simulation::Finish(_)
                | Simulation::Rebuild(_)
                | Simulation::NewRun
                | Simulation::GuidedDuel
                | Simulation::Reconfigure(_)
                | Simulation::Climb { .. }
        );
        if is_by_hand {
            self.catch_up_with_playhead();
        }
        let origin = self.session().map(|session| session.history.cursor());
        let was_playing = self.is_playing();
        let is_answer = matches!(simulation, Simulation::Choose(_)) && self.current_question().is_some();
        match simulation {
            Simulation::Do(event) => self.act(&event),
            Simulation::Submit(node, text) => self.submit(node, &text),
            Simulation::Choose(number) => self.choose(number),
            Simulation::Apply(verb, target) => self.act_on(verb, target),
            Simulation::ApplyToAll(verb, messages) => self.act_on_all(verb, &messages),
            Simulation::Messages(action, messages) => self.apply_to_messages(action, &messages),
            Simulation::Round(action, target) => {
                self.apply_to_messages(action, &self.round_at(target).unwrap_or_default());
            }
            Simulation::Finish(first) => self.finish(first),
            Simulation::Rebuild(setup) => self.rebuild(setup),
            Simulation::NewRun => self.new_run(),
            Simulation::GuidedDuel => self.start_guided_duel(),
            Simulation::Reconfigure(setup) => self.reconfigure(setup),
            Simulation::Climb { is_above } => self.climb(is_above),
        }
        if is_by_hand && self.session().map(|session| session.history.cursor()) != origin {
            // Whoever delivers a message has taken over from the scheduler. Any other move is made to see what follows.
            let goes_on = was_playing && !self.has_just_delivered() && self.problem.is_none();
            self.page.with_session(|session| session.is_playing = goes_on);
            self.follow_routine();
            if !is_answer {
                self.layout.moved_by_hand = self.session().map(|session| session.history.cursor());
            }
        }
    }

    fn submit(&mut self, node: NodeId, text: &str) {
        let Some(world) = self.session().map(|session| session.history.world()) else { return };
        let request = world.new_request(node, text);
        match world.futility(&request) {
            Some(reason) => self.problem = Some(Problem::Refused(say(reason.key(), &[]))),
            None => self.act(&request),
        }
    }

    fn has_just_delivered(&self) -> bool {
        let step = self.view().and_then(|view| view.step);
        step.is_some_and(|step| matches!(step.event.bare(), Event::Deliver(_)))
    }

    /// Starts again with the same cluster and timing.
    fn new_run(&mut self) {
        let Page::Sandbox(sandbox) = &self.page else { return };
        let world = sandbox.session.history.world();
        let timing = world.timing().cloned();
        self.rebuild(Setup::clone(world.setup()));
        self.layout.is_duel_guided = false;
        if let Some(timing) = timing {
            let event = Event::Clock(ClockEvent::Set(timing));
            self.page.with_session(|session| session.act(&event).expect("the cluster has had this timing"));
        }
    }

    /// Makes a move by hand, which happens now.
    pub(crate) fn act(&mut self, event: &Event) {
        if let Some(event) = self.session().map(|session| session.history.world().by_hand(event.clone())) {
            self.apply_event(&event);
        }
    }

    pub(super) fn apply_event(&mut self, event: &Event) {
        self.page.pause();
        let check = self.session().map_or(Ok(()), |session| session.history.world().check(event));
        if let Err(reason) = check {
            self.problem = Some(Problem::NotEnabled(reason));
            return;
        }
        if self.refuses(event) {
            return;
        }
        self.page.with_session(|session| session.history.remember());
        let result = match &mut self.page {
            Page::Lesson(page) => page.act(event),
            page => page.session_mut().map_or(Ok(()), |session| session.act(event)),
        };
        self.layout.is_menu_closed = true;
        self.problem = result.err().map(Problem::NotEnabled);
        let warning = |session: &Session| {
            shared_ballot_notice(&session.history).or_else(|| early_expiry_notice(&session.view()))
        };
        if let Some(warning) = self.session().and_then(warning) {
            self.notice = Some(warning);
        }
    }

    fn act_on(&mut self, verb: Verb, target: Option<Target>) {
        let Some(session) = self.session() else { return };
        let target = target.or(session.selection).filter(|target| session.has(*target));
        match target.and_then(|target| offer_for(&session.view(), target, verb)) {
            Some(offer) => self.act(&offer.event),
            None => self.show_key_hint(KeyHint::for_verb(verb, target)),
        }
    }

    fn choose(&mut self, number: usize) {
        let Some(index) = number.checked_sub(1) else { return };
        if self.answer_prediction(index) {
            return;
        }
        if let Page::Lesson(page) = &self.page
            && let Some((item, question)) = page.open_question()
        {
            let order = self.option_order().of(item, question.choices.len());
            let Some(&choice) = order.get(index) else { return self.show_key_hint(KeyHint::NoSuchAnswer) };
            return self.handle_quiz(Quiz::Answer { item, choice });
        }
        // An extra digit press must leave the answered question on screen, including in a presentation.
        if self.current_question().is_some() {
            return self.show_key_hint(KeyHint::IsAnswered);
        }
        let event = self.session().and_then(|session| {
            let world = session.history.world();
            world.progress().into_iter().nth(index).map(|event| world.with_unused_ballot(event))
        });
        match event {
            Some(event) => self.act(&event),
            None => self.show_key_hint(KeyHint::NoSuchMove),
        }
    }

    pub(super) fn rebuild(&mut self, setup: Setup) {
        self.is_clock_open = false;
        self.save_open_run();
        if let Page::Sandbox(sandbox) = &mut self.page {
            sandbox.session.is_playing = false;
            let previous = Some(Rc::new(sandbox.clone()));
            let player = sandbox.session.player.clone();
            let uses_deck = sandbox.session.terms != Terms::Standard;
            let terms = Terms::of_deck(&setup).filter(|_| uses_deck).unwrap_or_default();
            let session = Session { player, ..Session::new(Rc::new(setup), terms) };
            *sandbox = Sandbox { previous, ..Sandbox::new(session, None) };
        }
    }

    fn reconfigure(&mut self, setup: Setup) {
        let Page::Sandbox(sandbox) = &self.page else { return };
        let replayed = Reconfiguration::new(sandbox, &setup, self.reconfiguration.as_deref());
        self.rebuild(setup);
        if let (Some(replayed), Page::Sandbox(sandbox)) = (replayed, &mut self.page) {
            replayed.show_in(sandbox);
            self.reconfiguration = Some(Rc::new(replayed));
        }
    }

    /// Replays the schedule on the rung above or below, in the sandbox. Undo restores the previous run.
    pub(crate) fn climb(&mut self, is_above: bool) {
        let Some(session) = self.session() else { return };
        let history = &session.history;
        let terms = session.terms;
        let Some(rung) = neighbour_setup(history.world().setup(), is_above) else { return };
        let session = Session::with_history(transpose(history, &rung).history, terms);
        self.explore();
        if let Page::Sandbox(sandbox) = &mut self.page {
            sandbox.session.is_playing = false;
            let previous = Some(Rc::new(sandbox.clone()));
            *sandbox = Sandbox { previous, ..Sandbox::new(session, None) };
        }
    }

    /// Whether an event is forbidden. If so, the reason becomes the current problem.
    pub(crate) fn refuses(&mut self, event: &Event) -> bool {
        let Some((ban, view)) = self.restrictions().violated_by(event).zip(self.view()) else { return false };
        let moves = describe_bans(&view.notation(), &[ban]);
        self.page.pause();
        self.problem = Some(Problem::Forbidden { moves });
        true
    }

    /// Starts a new duel. If the sandbox holds an earlier one, a notice offers it, and undo restores it.
    pub(super) fn start_guided_duel(&mut self) {
        self.go(&new_sandbox());
        self.layout.is_duel_guided = true;
        if self.session().is_some_and(|session| !session.history.is_empty()) {
            self.rebuild(new_cluster());
            self.notice = Some(earlier_duel_notice());
        }
        self.page.with_session(|session| session.player = Schedule::Duel);
    }

    /// Whether the notice offers the run that the new duel has replaced.
    pub fn offers_earlier_duel(&self) -> bool {
        self.notice.as_ref().is_some_and(|notice| *notice == earlier_duel_notice())
    }
}

fn earlier_duel_notice() -> String {
    say("duel-earlier", &[])
}
