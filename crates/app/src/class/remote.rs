//! Leads a class through a question with a remote's two keys: vote, result, second vote, answer, and the run of the most
//! popular wrong answer.

use super::follow::ShownSlide;
use super::record::AskedQuestion;
use super::{Class, Classroom, Connection};
use crate::feature::Claim;
use crate::{Context, Effect, Guess, Jump, Navigation, Playback, Quiz, Request};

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
    pub(crate) fn is_on_detour(&self) -> bool {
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

impl Classroom {
    /// Tells the root whether a request is worth the cost of describing the slide.
    pub(crate) fn may_claim(request: &Request) -> bool {
        matches!(
            request,
            Request::Playback(Playback::Step) | Request::Jump(Jump::Back) | Request::Quiz(Quiz::Hands { .. })
        )
    }

    /// Takes a step that concerns the class and not the run.
    pub(crate) fn claim(&mut self, request: &Request, slide: &ShownSlide, context: Context<'_>) -> Claim {
        if let Request::Quiz(Quiz::Hands { choice, by, .. }) = *request {
            return self.count_hands(choice, by);
        }
        if !context.presentation.is_on {
            return Claim::NONE;
        }
        // The speaker window sends steps to a tab that does not have the focus.
        self.change(Class::lead);
        let Some(class) = self.class() else { return Claim::NONE };
        let question = class.asking().map(|index| &class.questions[index]);
        match (request, question) {
            (Request::Playback(Playback::Step), Some(question)) => match class.next_move(question) {
                NextMove::CloseVote => self.change(Class::close_vote),
                NextMove::AskAgain => self.change(Class::ask_again),
                NextMove::Reveal => return Claim::NONE,
            },
            (Request::Jump(Jump::Back), Some(question))
                if question.open_round().is_none() && !question.is_revealed =>
            {
                self.change(Class::ask_again);
            }
            (Request::Playback(Playback::Step), None)
                if context.page.is_sandbox_at(slide.consequence_end) =>
            {
                return Claim::Pass(self.end_detour());
            }
            (Request::Playback(Playback::Step), None) => {
                return self.start_detour(slide, context).map_or(Claim::NONE, Claim::Take);
            }
            _ => return Claim::NONE,
        }
        Claim::DONE
    }

    /// Plays the most popular wrong answer, once its feedback has been shown.
    fn start_detour(&mut self, slide: &ShownSlide, context: Context<'_>) -> Option<Vec<Effect>> {
        let class = self.class()?;
        let (index, _) = class.shown?;
        let question = &class.questions[index];
        let lesson = context.page.shown_lesson();
        let (mistake, run) = if let Some(guess) = context.guess {
            (guess.mistake()?, guess.consequence.clone()?)
        } else {
            let page = lesson.filter(|_| slide.ends_feedback)?;
            let item = page.current_question()?;
            (page.mistake(item)?, page.consequence(item)?.1.address.clone())
        };
        if run.is_empty()
            || question.is_watched
            || question.results().next_back()?.percent(mistake) < POPULAR_PERCENT
        {
            return None;
        }
        let detour = Detour {
            address: slide.address.clone(),
            slide: slide.index,
            is_told: lesson.is_some_and(|page| page.is_told),
            guess: context.guess.cloned(),
        };
        self.change(|class| {
            class.questions[index].is_watched = true;
            class.detour = Some(detour);
        });
        Some(vec![Effect::request(Navigation::Arrive(run))])
    }

    fn end_detour(&mut self) -> Vec<Effect> {
        let mut detour = None;
        self.change(|class| detour = class.detour.take());
        let Some(Detour { address, slide, is_told, guess }) = detour else { return Vec::new() };
        vec![
            Effect::request(Navigation::Arrive(address)),
            Effect::ResumeQuestion { is_told, guess },
            Effect::ShowSlide(slide),
        ]
    }
}
