//! Records the answer to a lesson's question.

use crate::app::{AppState, Page};
use crate::lesson::Item;

impl AppState {
    pub(in crate::app) fn answer(&mut self, item: usize, choice: usize) {
        let is_presenting = self.presentation().is_on;
        let Page::Lesson(page) = &mut self.page else { return };
        let Some(Item::Ask(question)) = page.visible().get(item) else { return };
        let is_open = page.answer(item).is_none() && !page.is_settled(item);
        if choice >= question.choices.len() || !is_open {
            return;
        }
        let part = page.at().part;
        page.rejoin();
        page.answers.get_or_insert((part, item), choice);
        self.record_choice(item, choice);
        let Page::Lesson(page) = &mut self.page else { return };
        // The run decides whether the answer is correct, so play until it does.
        if page.is_undecided(item) && page.follows_script() {
            page.session.history.remember();
            page.step();
            while is_presenting && page.is_inside_group() && page.step() {}
            page.session.is_playing = page.is_undecided(item);
        }
    }
}
