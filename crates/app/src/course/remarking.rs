//! Brings stored scores up to date with the lessons, which the lecturer may have edited since.

use super::Study;
use crate::homework::AnswerKey;
use crate::homework::responses::checksum;
use crate::storage::progress::Reached;
use crate::{Effect, Progress, Scores};
use lesson::Catalogue;

impl Study {
    /// Call this whenever scores arrive from storage or a backup.
    pub(super) fn fit_to_lessons(&mut self, catalogue: Catalogue) -> Vec<Effect> {
        self.mark_own_lessons_again(catalogue);
        vec![Effect::UpdateTicks]
    }

    /// Marks the answers as `grade` would, once for each edition of the course. Results are stored by position, so a new
    /// question would otherwise show the tick of the one that it has displaced.
    fn mark_own_lessons_again(&mut self, catalogue: Catalogue) {
        let Some(course) = catalogue.syllabus() else { return };
        if self.scores().responses().is_empty() {
            return;
        }
        let edition = checksum(course.sources.iter().flat_map(|(slug, source)| [slug, source]));
        if course.sources.keys().all(|slug| self.scores().edition(slug) == Some(edition)) {
            return;
        }
        let key = AnswerKey::of_own_lessons(catalogue);
        let marks = key.mark_lessons(self.scores().responses()).lessons;
        for slug in course.sources.keys() {
            let index = key.lessons().iter().position(|lesson| lesson.slug == slug);
            self.scores_mut().replace_marks(slug, edition, index.map_or(&[], |index| &marks[index]));
        }
    }
}

impl Progress {
    pub(crate) fn update_ticks(&mut self, scores: &Scores, catalogue: Catalogue) {
        self.finish_passed_lessons(scores, catalogue);
        self.reopen_extended_lessons(scores, catalogue);
    }

    /// Finishes the lessons with full marks. The last point may have come from another tab or a backup.
    fn finish_passed_lessons(&mut self, scores: &Scores, catalogue: Catalogue) {
        for entry in scores.lessons_without_miss().filter_map(|slug| catalogue.find(slug)) {
            let is_done = self.lessons.get(entry.slug).is_some_and(|reached| reached.is_done);
            // Counting a lesson's questions parses it, so test the cheaper condition first.
            if !is_done && scores.in_lesson(entry.slug, entry.graded_count()).is_complete() {
                self.lessons.get_or_insert(entry.slug.to_owned(), Reached::default()).is_done = true;
            }
        }
    }

    /// Removes the tick of a course's own lesson that has a point to earn again. The student would otherwise never see it.
    fn reopen_extended_lessons(&mut self, scores: &Scores, catalogue: Catalogue) {
        let own = catalogue.homework().filter(|entry| entry.is_own() && scores.has_results_in(entry.slug));
        for entry in own.filter(|entry| !scores.in_lesson(entry.slug, entry.graded_count()).is_complete()) {
            let reached = self.lessons.get_or_insert(entry.slug.to_owned(), Reached::default());
            reached.is_done = false;
        }
    }
}
