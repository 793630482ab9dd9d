//! The state of an open lesson, including the user's side branches.

use crate::{PlayedLesson, Session};
use lesson::task::Ending;
use lesson::{Item, Part, Question, Stop, Verdict};
use protocol::Map;
use sim::{Event, NotEnabled};
use std::rc::Rc;

/// A lesson that is being stepped through.
#[derive(Clone, Debug)]
pub struct LessonPage {
    /// The lesson and its precomputed history.
    pub played: Rc<PlayedLesson>,
    /// The current stop, or the stop at which the user left the lesson's path.
    pub stop: usize,
    /// The lesson's run, including the branches that the user added.
    pub session: Session,
    /// The answers given, by part and item.
    pub answers: Map<(usize, usize), usize>,
    /// The number of raised hands for each answer, by part, item and choice.
    pub hands: Map<(usize, usize, usize), u16>,
    /// Whether this stop's correct answer was revealed without the user answering.
    pub is_told: bool,
}

/// A step from the user's own branch towards the scripted run.
pub(crate) enum WayBack {
    /// Makes a scripted move that the user has skipped.
    Move(Event),
    /// Gives up a task, and goes to this stop of its solution.
    Solution(usize),
    /// Goes to this stop, which follows a task that the user has solved.
    AfterTask(usize),
}

impl LessonPage {
    /// Opens a lesson at a stop.
    pub fn new(played: Rc<PlayedLesson>, stop: usize) -> Self {
        let session = Session::with_history(played.history.clone(), played.lesson.shown_terms());
        let answers = Map::default();
        let hands = Map::default();
        let mut page = LessonPage { played, stop: 0, session, answers, hands, is_told: false };
        page.go(stop);
        page
    }

    /// The current stop.
    pub fn at(&self) -> Stop {
        self.played.run.stops[self.stop]
    }

    /// The current part.
    pub fn part(&self) -> &Part {
        &self.played.lesson.parts[self.at().part]
    }

    /// The items of the current part that are visible at this stop.
    pub fn visible(&self) -> &[Item] {
        let part = self.part();
        &part.items[..self.at().items.min(part.items.len())]
    }

    /// The visible items, without the text after an open question that no event decides. It may give the answer away.
    pub fn readable(&self) -> &[Item] {
        let items = self.visible();
        let asked = self.open_question().filter(|_| self.is_to_be_told());
        let is_last = |&(index, _): &(usize, _)| !items[index + 1..].iter().any(Item::is_graded);
        asked.filter(is_last).map_or(items, |(index, _)| &items[..=index])
    }

    /// Whether the cursor is on the lesson's scripted run.
    pub fn is_on_path(&self) -> bool {
        self.played.is_on_path(self.session.history.cursor())
    }

    /// Goes to a stop, clamped to the last one. Its question reopens unless the user has answered it.
    pub fn go(&mut self, stop: usize) {
        self.is_told = false;
        self.stop = stop.min(self.played.last_stop());
        self.session.history.travel(self.played.moment(self.stop));
        self.session.drop_stale_selection();
    }

    /// Steps along the lesson or the side branch. Returns `false` if there is no next step.
    ///
    /// If the run does not answer a question, revealing the answer takes an extra step, so that the user cannot miss
    /// it.
    pub fn step(&mut self) -> bool {
        self.rejoin();
        match self.way_back() {
            Some(WayBack::Move(event)) => return self.act(&event).is_ok(),
            Some(WayBack::Solution(stop) | WayBack::AfterTask(stop)) => {
                self.go(stop);
                return true;
            }
            None if !self.is_on_path() => return self.session.step(),
            None => {}
        }
        if self.is_to_be_told() {
            self.is_told = true;
            return true;
        }
        let has_next = self.stop < self.played.last_stop();
        if has_next {
            self.go(self.stop + 1);
        }
        has_next
    }

    /// Returns the next step from a branch that still follows the script.
    pub(crate) fn way_back(&self) -> Option<WayBack> {
        match self.task().filter(|task| self.stop < task.end) {
            _ if self.is_on_path() => None,
            Some(task) if self.ending(task) == Some(Ending::Solved) => Some(WayBack::AfterTask(task.end)),
            Some(task) => Some(WayBack::Solution(task.start + 1)),
            None => self.skipped_move().map(WayBack::Move),
        }
    }

    /// Steps back. From a moment between two stops, this goes to the earlier stop. From a revealed answer, it returns
    /// to the question.
    pub fn back(&mut self) {
        if self.is_on_path() {
            let is_past = self.session.history.cursor() != self.played.moment(self.stop);
            self.go(if is_past || self.is_told { self.stop } else { self.stop.saturating_sub(1) });
        } else {
            let position = self.session.history.position();
            self.session.seek(position.saturating_sub(1));
            self.follow_cursor();
        }
    }

    /// Returns the first stop after exactly this many events, or else the last earlier stop.
    pub fn stop_after(&self, events: usize) -> usize {
        let stops = &self.played.run.stops;
        let exact = stops.iter().position(|stop| stop.events == events);
        exact.or_else(|| stops.iter().rposition(|stop| stop.events < events)).unwrap_or(0)
    }

    /// Returns the first stop of a part.
    pub fn first_stop(&self, part: usize) -> usize {
        self.played.run.stops.iter().position(|stop| stop.part == part).unwrap_or(0)
    }

    /// Applies an event. If it is the lesson's next event, the cursor stays on the lesson's path.
    pub fn act(&mut self, event: &Event) -> Result<(), NotEnabled> {
        self.session.act(event)?;
        self.follow_cursor();
        Ok(())
    }

    /// The number of the lesson's events that have happened, on its path or in another order.
    pub(super) fn scripted_events(&self) -> usize {
        self.detour().map_or(self.session.history.cursor().index(), |detour| detour.done)
    }

    /// Updates the stop after the cursor has moved, to match the scripted events that have happened.
    pub fn follow_cursor(&mut self) {
        let events = self.scripted_events();
        if self.at().events != events {
            // The end of one part and the start of the next share a moment, so choose the nearest stop.
            let stops = &self.played.run.stops;
            let same = (0..stops.len()).filter(|&stop| stops[stop].events == events);
            let nearest = same.min_by_key(|stop| stop.abs_diff(self.stop));
            (self.stop, self.is_told) = (nearest.unwrap_or_else(|| self.stop_after(events)), false);
        }
        // Moves beyond a task's solution, such as the rest of a round, still belong to the task.
        if !self.follows_script() && self.task().is_some_and(|task| task.end == self.stop) {
            self.stop -= 1;
        }
    }

    /// Returns the question that the digit keys answer: the last visible one without an answer.
    ///
    /// A question stays open until the correct answer is shown, which can take several steps if the run decides it.
    pub fn open_question(&self) -> Option<(usize, &Question)> {
        let mut last_first = self.visible().iter().enumerate().rev();
        let open = last_first.find_map(|(index, item)| match item {
            Item::Ask(question) if self.answer(index).is_none() && !self.is_settled(index) => {
                Some((index, question))
            }
            _ => None,
        });
        open.filter(|_| self.follows_script())
    }

    /// Whether the current stop asks a question that is still open.
    pub fn waits_for_answer(&self) -> bool {
        self.open_question().is_some_and(|(index, _)| self.is_news(index))
    }

    /// Returns the last event that may be previewed without giving away a task's solution or the next unanswered question.
    pub fn open_until(&self) -> usize {
        if self.is_on_path() && self.task().is_some_and(|task| self.stop < task.end) {
            return self.session.history.position();
        }
        let at = self.at();
        let asks = |stop: &&Stop| {
            let seen = if stop.part == at.part { at.items } else { 0 };
            let items = &self.played.lesson.parts[stop.part].items;
            (seen..stop.items).any(|item| {
                items.get(item).is_some_and(Item::is_graded) && self.answers.get(&(stop.part, item)).is_none()
            })
        };
        let next = self.played.run.stops[self.stop..].iter().find(asks);
        next.filter(|_| self.is_on_path()).map_or(usize::MAX, |stop| stop.events)
    }

    /// Whether the next step only reveals the answer to the current question.
    pub fn is_to_be_told(&self) -> bool {
        let asked = self.open_question().filter(|(index, _)| self.is_news(*index));
        asked.is_some_and(|(index, _)| self.verdict(index).is_none())
    }

    /// Whether an item first becomes visible at this stop.
    pub fn is_news(&self, item: usize) -> bool {
        let before = self.played.run.stops[..self.stop].last();
        before.is_none_or(|before| before.part != self.at().part || before.items <= item)
    }

    /// Returns the correct answer to a question in the current part.
    pub fn right_answer(&self, item: usize) -> Option<usize> {
        self.played.right_answer(self.at().part, item)
    }

    /// Returns the wrong answer whose consequence is explained: the user's answer, or else the one with the most hands.
    pub fn mistake(&self, item: usize) -> Option<usize> {
        let Item::Ask(question) = self.part().items.get(item)? else { return None };
        let right = self.right_answer(item);
        let hands = |choice: &usize| self.hands_for(item, *choice);
        let most_hands = || {
            let wrong = (0..question.choices.len()).rev().filter(|&choice| Some(choice) != right);
            wrong.max_by_key(hands).filter(|choice| hands(choice) > 0)
        };
        self.answer(item).filter(|&choice| Some(choice) != right).or_else(most_hands)
    }

    /// Whether the run has yet to show the correct answer.
    pub fn is_undecided(&self, item: usize) -> bool {
        self.verdict(item).is_some_and(|verdict| self.at().events < verdict.events)
    }

    /// Whether the correct answer has been shown, by the run or by a step past the question, leaving nothing to
    /// predict.
    pub fn is_settled(&self, item: usize) -> bool {
        let is_past = || self.is_told || !self.is_news(item);
        self.verdict(item).map_or_else(is_past, |verdict| self.at().events >= verdict.events)
    }

    /// Whether the last event decided a question.
    pub fn has_just_decided(&self) -> bool {
        let part = self.at().part;
        let events = self.at().events;
        let mut verdicts = self.played.run.verdicts.iter();
        verdicts.any(|verdict| (verdict.part, verdict.events) == (part, events))
    }

    fn verdict(&self, item: usize) -> Option<Verdict> {
        self.played.run.verdict(self.at().part, item)
    }

    /// Returns the user's answer to a question in the current part.
    pub fn answer(&self, item: usize) -> Option<usize> {
        self.answers.get(&(self.at().part, item)).copied()
    }
}
