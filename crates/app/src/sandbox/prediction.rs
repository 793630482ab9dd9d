//! Asks the user to predict a node's behaviour at any point in a run.
//!
//! The question is about the selected message, falling back to the next step and then to any message in flight.
//! `scene/controls/prediction.rs` generates it from the protocol's rules.

use crate::{AppState, Problem, Session};
use lesson::share::{Run, write_link};
use scene::{Prediction, Target, consequence, prediction};
use sim::{Event, MomentId};
use std::rc::Rc;

/// A prediction question about an upcoming step.
#[derive(Clone, Debug, PartialEq)]
pub struct Guess {
    /// The question and its answers.
    pub prediction: Rc<Prediction>,
    /// The index of the user's answer.
    pub given: Option<usize>,
    /// Whether the step has been taken, which reveals the answer.
    pub is_told: bool,
    /// The URL of a run in which the node behaves as the given answer claims, if there is one.
    pub consequence: Option<String>,
    /// The number of raised hands for each answer.
    pub hands: Vec<u16>,
    /// The moment that the question belongs to. Once it is answered, this is the following moment.
    at: MomentId,
}

impl Guess {
    /// Returns the wrong answer whose consequence is explained: the user's answer, or else the one with the most hands.
    pub fn mistake(&self) -> Option<usize> {
        let is_wrong = |choice: &usize| *choice != self.prediction.right;
        let raised = (0..self.hands.len()).rev().filter(|choice| is_wrong(choice) && self.hands[*choice] > 0);
        self.given.filter(is_wrong).or_else(|| raised.max_by_key(|&choice| self.hands[choice]))
    }

    /// Returns the open question's event if it differs from the next step, so that stepping forward can apply it
    /// instead.
    pub(crate) fn event_in(&self, session: &Session) -> Option<Event> {
        let event = &self.prediction.event;
        let is_open = !self.is_told && self.at == session.history.cursor();
        (is_open && session.next_event().as_ref().map(Event::bare) != Some(event)).then(|| event.clone())
    }
}

impl AppState {
    /// Opens a prediction question, or closes the open one. The question is about the first of these that has one: the
    /// selected message, the next step, or a message in flight.
    pub(crate) fn toggle_prediction(&mut self) {
        // Only one question is open at a time, and the lesson's question takes priority.
        if self.guess.take().is_some() || self.keeps_secret() {
            return;
        }
        let Some(session) = self.session() else { return };
        let selected = match session.selection {
            Some(Target::Message(id)) => Some(Event::Deliver(id)),
            _ => None,
        };
        // The next step may be a proposer's local step, which leaves nothing to predict.
        let arrivals = session.history.world().in_flight().iter().map(|packet| Event::Deliver(packet.id));
        let next = session.next_event().map(|event| event.bare().clone());
        let mut events = selected.into_iter().chain(next).chain(arrivals);
        let found = events.find_map(|event| prediction(&session.history, session.terms, &event));
        let at = session.history.cursor();
        self.page.pause();
        match found.map(Rc::new) {
            Some(prediction) => {
                let hands = vec![0; prediction.answers.len()];
                self.guess =
                    Some(Guess { prediction, given: None, is_told: false, consequence: None, hands, at });
            }
            None => self.problem = Some(Problem::NothingToGuess),
        }
    }

    /// Answers the open question and applies its event. Returns whether a question was open.
    pub(crate) fn answer_prediction(&mut self, choice: usize) -> bool {
        let Some(guess) = self.guess.as_mut().filter(|guess| !guess.is_told) else { return false };
        if choice < guess.prediction.answers.len() {
            (guess.given, guess.is_told) = (Some(choice), true);
            let event = guess.prediction.event.clone();
            // A prediction of the next step takes that step, at its own time.
            match self.session().and_then(crate::Session::next_event).filter(|next| *next.bare() == event) {
                Some(next) => self.apply_event(&next),
                None => self.act(&event),
            }
            if let Some((at, guess)) =
                self.session().map(|session| session.history.cursor()).zip(self.guess.as_mut())
            {
                guess.at = at;
            }
            self.link_prediction_consequence();
        }
        true
    }

    /// Links a revealed question to the run in which the node behaves as the answer under discussion claims.
    fn link_prediction_consequence(&mut self) {
        let Some((session, guess)) = self.session().zip(self.guess.as_ref().filter(|guess| guess.is_told))
        else {
            return;
        };
        let answer = guess.mistake().or(guess.given).map(|choice| &guess.prediction.answers[choice]);
        let run = answer.and_then(|answer| consequence(&session.history, session.terms, answer)).map(
            |mut history| {
                // The link opens just before the step in question.
                history.seek(session.history.position().saturating_sub(1));
                Run::of_line(&history, session.terms, None)
            },
        );
        self.guess = Some(Guess { consequence: run.and_then(|run| write_link(&run).ok()), ..guess.clone() });
    }

    /// Closes the question after an action moves to another moment. A step taken without an answer reveals the answer.
    pub(crate) fn update_prediction(&mut self, was_step: bool) {
        let now = self.session().map(|session| session.history.cursor());
        let Some(guess) = &mut self.guess else { return };
        let is_here = now == Some(guess.at);
        let reveals = was_step && !guess.is_told;
        match now {
            Some(now) if reveals && !is_here => {
                (guess.is_told, guess.at) = (true, now);
                self.link_prediction_consequence();
            }
            _ if is_here => {}
            _ => self.guess = None,
        }
    }

    /// Adds `by` to the count of raised hands for an answer to the prediction question.
    pub(crate) fn count_prediction_hands(&mut self, choice: usize, by: i16) {
        if let Some(count) = self.guess.as_mut().and_then(|guess| guess.hands.get_mut(choice)) {
            *count = count.saturating_add_signed(by);
        }
        self.link_prediction_consequence();
    }

    pub(crate) fn set_prediction_hands(&mut self, hands: Vec<u16>) {
        if let Some(guess) = self.guess.as_mut().filter(|guess| guess.hands != hands) {
            guess.hands = hands;
            self.link_prediction_consequence();
        }
    }

    /// Regenerates the question in the current language.
    pub(crate) fn translate_prediction(&mut self) {
        let Some((session, guess)) = self.session().zip(self.guess.as_ref()) else { return };
        let mut history = session.history.clone();
        if guess.is_told {
            history.seek(history.position().saturating_sub(1));
        }
        let same = prediction(&history, session.terms, &guess.prediction.event);
        if let (Some(same), Some(guess)) = (same, &mut self.guess)
            && same.answers.len() == guess.hands.len()
        {
            guess.prediction = Rc::new(same);
        }
    }
}
