//! Asks the user to predict a node's behaviour at any point in a run.
//!
//! The question is about the selected message, falling back to the next step and then to any message in flight.
//! `scene/controls/prediction.rs` generates it from the protocol's rules.

use crate::app::{Action, AppState, Problem};
use crate::scene::{Prediction, Target, consequence, prediction};
use crate::share::{Run, write_link};
use crate::sim::{Event, MomentId};
use std::rc::Rc;

/// A question about a step that somebody has before them.
#[derive(Clone, Debug, PartialEq)]
pub struct Guess {
    /// The question.
    pub prediction: Rc<Prediction>,
    /// The answer that was given.
    pub given: Option<usize>,
    /// Whether the step has been taken, so that everybody knows.
    pub is_told: bool,
    /// The address of a run in which the node does what the answer says; nothing if there is none.
    pub consequence: Option<String>,
    /// Hands counted for the answers.
    pub hands: Vec<u16>,
    /// The moment to which the question belongs; once it is answered, the one after it.
    at: MomentId,
}

impl AppState {
    /// Asks what the selected message will do, or the next step if there is nothing to ask of that, or the first message in
    /// flight of which there is. Asked again, the question is put away.
    pub(crate) fn ask_for_guess(&mut self) {
        // One question at a time: where the lesson asks, that is it.
        if self.guess.take().is_some() || self.keeps_secret() {
            return;
        }
        let Some(session) = self.session() else { return };
        let selected = match session.selection {
            Some(Target::Message(id)) => Some(Event::Deliver(id)),
            _ => None,
        };
        // The next step may be a proposer's own, of which everybody knows what it does.
        let arrivals = session.history.world().in_flight().iter().map(|packet| Event::Deliver(packet.id));
        let mut events = selected.into_iter().chain(session.next_event()).chain(arrivals);
        let found = events.find_map(|event| prediction(&session.history, session.terms, &event));
        let at = session.history.cursor();
        self.pause();
        match found.map(Rc::new) {
            Some(prediction) => {
                let hands = vec![0; prediction.answers.len()];
                self.guess =
                    Some(Guess { prediction, given: None, is_told: false, consequence: None, hands, at });
            }
            None => self.problem = Some(Problem::NothingToGuess),
        }
    }

    /// Answers the question, and lets happen what it is about. The answer is whether there was a question to answer.
    pub(crate) fn guesses(&mut self, choice: usize) -> bool {
        let Some(guess) = self.guess.as_mut().filter(|guess| !guess.is_told) else { return false };
        if choice < guess.prediction.answers.len() {
            (guess.given, guess.is_told) = (Some(choice), true);
            let event = guess.prediction.event.clone();
            self.act(&event);
            if let Some((session, guess)) = self.session().zip(self.guess.as_ref()) {
                let answer = &guess.prediction.answers[choice];
                let run = consequence(&session.history, session.terms, answer)
                    .map(|there| Run::of_line(&there, session.terms, None));
                let (at, consequence) = (session.history.cursor(), run.and_then(|run| write_link(&run).ok()));
                self.guess = Some(Guess { consequence, at, ..guess.clone() });
            }
        }
        true
    }

    /// The step that an open question is about, if it is not the next one anyway: who goes on wants to see that.
    pub(crate) fn asked_step(&self) -> Option<Event> {
        let (session, guess) = self.session().zip(self.guess.as_ref())?;
        let event = &guess.prediction.event;
        let is_open = !guess.is_told && guess.at == session.history.cursor();
        (is_open && session.next_event().as_ref() != Some(event)).then(|| event.clone())
    }

    /// After an action: a question of another moment is put away. A step that was taken without an answer reveals it.
    pub(crate) fn settle_guess(&mut self, was_step: bool) {
        let now = self.session().map(|session| session.history.cursor());
        let Some(guess) = &mut self.guess else { return };
        let is_here = now == Some(guess.at);
        let reveals = was_step && !guess.is_told;
        match now {
            Some(now) if reveals && !is_here => {
                (guess.is_told, guess.at) = (true, now);
            }
            _ if is_here => {}
            _ => self.guess = None,
        }
    }

    /// Whether an action is a step forward.
    pub(crate) fn is_step(action: &Action) -> bool {
        matches!(action, Action::Step | Action::Tick)
    }

    /// Counts hands for an answer to the question about the next step.
    pub(crate) fn count_guesses(&mut self, choice: usize, by: i16) {
        if let Some(count) = self.guess.as_mut().and_then(|guess| guess.hands.get_mut(choice)) {
            *count = count.saturating_add_signed(by);
        }
    }

    /// Asks the same in the language that is spoken now.
    pub(crate) fn guess_in_other_words(&mut self) {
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
