//! Keeps a part's heading from running ahead of its picture.

use crate::LessonPage;
use crate::lecture::item::Material;
use lesson::Catalogue;

/// The headings of built-in lessons that state an event.
const DELAYS: &str = include_str!("../../../../static/headings.txt");

/// The number of a part's steps after which its heading is true.
fn delay(slug: &str, part: usize) -> Option<usize> {
    let mut entries = DELAYS.lines().find_map(|line| line.strip_prefix(slug)?.strip_prefix(' '))?.split(' ');
    let prefix = format!("{}:", part + 1);
    entries.find_map(|entry| entry.strip_prefix(&prefix))?.parse().ok()
}

impl LessonPage {
    /// The part's heading, unless it states something that has yet to happen. `cited` is what a lecture's item shows.
    pub(crate) fn due_heading(&self, cited: Option<&Material>, catalogue: Catalogue) -> Option<&str> {
        let part = self.at().part;
        let title = &self.part().title;
        // A lecture's item numbers its parts afresh, and may reword them.
        let (lesson, original) = match cited {
            Some(Material::Lesson(cited, parts)) => (&cited.whole.lesson, parts.start() + part),
            _ => (&self.played.lesson, part),
        };
        let is_ours = catalogue.find(&lesson.slug).is_some_and(|entry| !entry.is_own())
            && lesson.parts.get(original).is_some_and(|part| part.title == *title);
        let steps = delay(&lesson.slug, original).filter(|_| is_ours).unwrap_or(0);
        (self.stop >= self.first_stop(part) + steps).then_some(title)
    }
}
