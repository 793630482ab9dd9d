//! Makes the changes that features ask for.

use super::modes::Source;
use crate::{AppState, Effect, Page};

impl AppState {
    pub(crate) fn perform(&mut self, effects: impl IntoIterator<Item = Effect>) {
        for effect in effects {
            self.perform_one(effect);
        }
    }

    fn perform_one(&mut self, effect: Effect) {
        match effect {
            Effect::Request(request) => _ = self.dispatch(Source::Program, *request),
            Effect::Fail(problem) => self.problem = Some(problem),
            Effect::DismissError => self.problem = None,
            Effect::Notify(notice) => self.notice = Some(notice),
            Effect::Download { name, text } => self.requests.offer(name, text),
            Effect::Pause => self.page.pause(),
            Effect::CloseDialog => self.dialog = None,
            Effect::ClosePrediction => self.guess = None,
            Effect::ClosePanels => {
                self.layout.is_setup_open = false;
                self.checker.is_open = false;
            }
            Effect::OpenRoute(route) => self.go(&route),
            Effect::OpenPage(page) => self.open_page(*page),
            Effect::OpenRun(sandbox) => self.open_run(*sandbox),
            Effect::StartOver(opening) => self.start_over(&opening),
            Effect::Watch(history, start) => {
                let end = history.cursor();
                self.page.with_session(|session| session.history = *history);
                self.watch(start, end);
            }
            Effect::ShowItem(page) => {
                self.replace_page(*page);
                self.page.pause();
                self.checker.is_open = false;
                self.advance = None;
            }
            Effect::ShowItemView(view) => self.show_item_view(view),
            Effect::ShowSection(section) => self.page = Page::Section(section),
            Effect::ShowSlide(index) => self.show_slide(index),
            Effect::ShowStop(stop) => self.page.with_lesson(|page| page.go(stop)),
            Effect::Cover => self.cover(),
            Effect::Uncover => self.uncover(),
            Effect::ShowReplay(session) => self.show_replay(*session),
            Effect::ForgetAnswer(place) => {
                self.page.with_lesson(|page| _ = page.answers.remove(&(place.part, place.item)));
            }
            Effect::CountHands(hands) if self.guess.is_some() => self.set_prediction_hands(hands),
            Effect::CountHands(hands) => self.page.with_lesson(|page| page.set_hands(&hands)),
            Effect::ResumeQuestion { is_told, guess } => {
                self.page.with_lesson(|page| page.is_told = is_told);
                self.guess = guess;
            }
            Effect::RecordSolution { key, steps } => {
                let best = self.progress.solved.get_or_insert(key.to_owned(), steps);
                *best = steps.min(*best);
            }
            Effect::UpdateTicks => {
                let catalogue = self.catalogue;
                self.progress.update_ticks(self.study.scores(), catalogue);
            }
            Effect::RestoreRun(run) => self.restore_packed(&run),
            Effect::RestoreTab(tab) => self.restore_tab(&tab),
        }
    }
}
