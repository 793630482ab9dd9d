//! Keeps a part's heading from running ahead of its picture.

use crate::app::AppState;
use crate::app::lecture::item::Material;

/// The headings of built-in lessons that state an event.
const DELAYS: &str = include_str!("../../../static/headings.txt");

/// The number of a part's steps after which its heading is true.
fn delay(slug: &str, part: usize) -> Option<usize> {
    let mut entries = DELAYS.lines().find_map(|line| line.strip_prefix(slug)?.strip_prefix(' '))?.split(' ');
    let prefix = format!("{}:", part + 1);
    entries.find_map(|entry| entry.strip_prefix(&prefix))?.parse().ok()
}

impl AppState {
    /// The heading of the open lesson's part, unless it states something that has yet to happen.
    #[doc(hidden)]
    pub fn part_heading(&self) -> Option<&str> {
        let page = self.page.shown_lesson()?;
        let part = page.at().part;
        // A lecture's item numbers its parts afresh.
        let (whole, first) = match self.shown_lecture().map(|player| &player.item().material) {
            Some(Material::Lesson(cited, parts)) => (&cited.whole, *parts.start()),
            _ => (&page.course, 0),
        };
        let slug = &whole.lesson.slug;
        let is_built_in = self.catalogue().find(slug).is_some_and(|entry| !entry.is_own());
        let steps = delay(slug, first + part).filter(|_| is_built_in).unwrap_or(0);
        (page.stop >= page.first_stop(part) + steps).then_some(&page.part().title)
    }

    /// The part's heading, or the lesson's title while that waits.
    #[doc(hidden)]
    pub fn shown_heading(&self) -> Option<&str> {
        self.part_heading().or_else(|| Some(self.page.shown_lesson()?.course.title_in(self.catalogue())))
    }
}
