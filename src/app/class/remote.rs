//! Leads a class through a question with a remote's two keys: vote, result, second vote, answer, and the run of the most
//! popular wrong answer.

use super::record::AskedQuestion;
use super::{Class, ClassAction, Connection};
use crate::app::{AppState, Guess, Jump, Navigation, Page, Playback, Request};

/// Below this share of right answers, the class discusses and votes again, as in peer instruction.
const UNDERSTOOD_PERCENT: usize = 70;
/// From this share on, a wrong answer is worth the time to play it.
const POPULAR_PERCENT: usize = 10;

/// What the next step does while a question awaits its answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum NextMove {
    CloseVote,
    AskAgain,
    Reveal,
}

/// The slide to return to after a wrong answer's run.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Detour {
    address: String,
    slide: usize,
    is_told: bool,
    guess: Option<Guess>,
}

impl Class {
    pub(in crate::app) fn is_on_detour(&self) -> bool {
        self.detour.is_some()
    }

    pub(super) fn next_move(&self, question: &AskedQuestion) -> NextMove {
        let has_audience = self.connection == Connection::Online && self.phones > 0;
        let mut results = question.results();
        match (question.open_round(), results.next(), question.wording.right) {
            // The last votes may still be on their way. An unanswered second round is skipped.
            (Some(round), first, _) if round.total() > 0 || has_audience && first.is_none() => {
                NextMove::CloseVote
            }
            (None, Some(first), Some(right))
                if has_audience
                    && !question.is_revealed
                    && question.rounds.last() == Some(first)
                    && first.percent(right) < UNDERSTOOD_PERCENT =>
            {
                NextMove::AskAgain
            }
            _ => NextMove::Reveal,
        }
    }
}

impl AppState {
    /// Handles a step that concerns the class and not the run. Returns whether the request was consumed.
    pub(in crate::app) fn lead_class(&mut self, request: &Request) -> bool {
        let is_presenting =
            self.presentation().is_on && !self.presentation().is_blank && !self.is_in_what_if();
        // The speaker window sends steps to a tab that does not have the focus.
        if is_presenting && matches!(request, Request::Playback(Playback::Step) | Request::Jump(Jump::Back)) {
            self.change_class(Class::lead);
        }
        let Some(class) = self.class().filter(|_| is_presenting) else { return false };
        let question = class.asking().map(|index| &class.questions[index]);
        match (request, question) {
            (Request::Playback(Playback::Step), Some(question)) => match class.next_move(question) {
                NextMove::CloseVote => self.change_class(Class::close_vote),
                NextMove::AskAgain => self.act_in_class(ClassAction::AskAgain),
                NextMove::Reveal => return false,
            },
            (Request::Jump(Jump::Back), Some(question))
                if question.open_round().is_none() && !question.is_revealed =>
            {
                self.act_in_class(ClassAction::AskAgain);
            }
            (Request::Playback(Playback::Step), None) if self.is_at_consequence_end() => {
                self.end_detour();
                return false;
            }
            (Request::Playback(Playback::Step), None) => return self.start_detour().is_some(),
            _ => return false,
        }
        true
    }

    /// Plays the most popular wrong answer, once its feedback has been shown.
    fn start_detour(&mut self) -> Option<()> {
        let class = self.class()?;
        let (index, _) = class.shown?;
        let question = &class.questions[index];
        let lesson = self.page.shown_lesson();
        let (mistake, run) = if let Some(guess) = &self.guess {
            (guess.mistake()?, guess.consequence.clone()?)
        } else {
            let (page, item) = lesson.zip(self.current_question()).filter(|_| self.ends_feedback())?;
            (page.mistake(item)?, page.consequence(item)?.1.address.clone())
        };
        if run.is_empty()
            || question.is_watched
            || question.results().next_back()?.percent(mistake) < POPULAR_PERCENT
        {
            return None;
        }
        let detour = Detour {
            address: self.address(),
            slide: self.slide_and_count().0,
            is_told: lesson.is_some_and(|page| page.is_told),
            guess: self.guess.clone(),
        };
        self.navigate(Navigation::Arrive(run));
        self.extension_mut().advance = None;
        self.show_slide(0);
        self.change_class(|class| (class.questions[index].is_watched, class.detour) = (true, Some(detour)));
        Some(())
    }

    fn end_detour(&mut self) {
        let Some(detour) = self.class().and_then(|class| class.detour.clone()) else { return };
        self.change_class(|class| class.detour = None);
        self.navigate(Navigation::Arrive(detour.address));
        if let Page::Lesson(page) = &mut self.page {
            page.is_told = detour.is_told;
        }
        self.guess = detour.guess;
        self.show_slide(detour.slide);
    }
}
