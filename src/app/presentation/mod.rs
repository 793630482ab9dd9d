//! Presenting: what a hall sees of the page.

pub(crate) mod report;

use super::{Action, AppState, LessonPage, Page, TimeTab, TimeView};
use crate::lesson::{Block, Item};

/// What a hall sees of the page.
#[expect(clippy::struct_excessive_bools, reason = "each is a state of its own")]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PresentationState {
    /// Whether the page is presented: one or two regions large, the story in a line below.
    pub is_on: bool,
    /// Whether presenting was broken off by Escape: the button of a remote that ends a slide show also begins it again.
    pub is_broken_off: bool,
    /// Whether the page stands in a frame of another page: it is shown as to a hall, for good.
    pub is_framed: bool,
    /// What is large.
    pub view: PresentationView,
    /// Whether the screen is blank.
    pub is_blank: bool,
    /// What the pointer is.
    pub pointer: Pointer,
    /// Whether the page is being put on paper.
    pub is_on_paper: bool,
    /// How often the speaker's window has been asked for.
    pub speakers: u32,
}

/// What is large.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PresentationView {
    /// The stage.
    #[default]
    Stage,
    /// The space–time diagram.
    Diagram,
    /// Both, side by side where there is room.
    Both,
}

impl PresentationView {
    /// Its name in style sheets, and in what a tab keeps.
    pub fn key(self) -> &'static str {
        match self {
            PresentationView::Stage => "stage",
            PresentationView::Diagram => "diagram",
            PresentationView::Both => "both",
        }
    }

    /// What has this name, or else the stage.
    pub fn of_key(key: &str) -> Self {
        [PresentationView::Diagram, PresentationView::Both]
            .into_iter()
            .find(|view| view.key() == key)
            .unwrap_or_default()
    }
}

/// What the pointer is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Pointer {
    /// It acts on what it is at, as ever.
    #[default]
    Hand,
    /// It lights up a circle, and all else is dimmed.
    Spotlight,
    /// It draws on the picture, until the next step.
    Pen,
}

/// Something that a lecturer does with what the hall sees.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PresentationAction {
    /// Presents the page, or ends that.
    Present,
    /// Presents the page from its beginning on, with this large.
    Begin(PresentationView),
    /// Ends presenting: the browser has left the full screen.
    Leave,
    /// Shows something else large.
    NextView,
    /// Makes the screen blank, or shows it again.
    Blank,
    /// Takes this pointer, or puts it away.
    Point(Pointer),
    /// Opens the speaker's window. That is for the browser; nothing of ours changes but the count.
    Speaker,
    /// Goes on presenting, where it was broken off; the key is kept from the browser.
    Stay,
    /// The page stands in a frame of another page.
    Frame,
    /// The page is put on paper, or is back on the screen.
    Print(bool),
}

impl PresentationState {
    /// Whether the page is laid out for a hall.
    pub fn is_seen(self) -> bool {
        self.is_on || self.is_framed
    }

    /// Whether the stage is to be seen.
    pub fn has_stage(self) -> bool {
        self.view != PresentationView::Diagram
    }

    /// Whether the diagram is to be seen.
    pub fn has_diagram(self) -> bool {
        self.view != PresentationView::Stage
    }
}

impl AppState {
    /// Does something with what the hall sees.
    pub(super) fn present(&mut self, action: PresentationAction) {
        let hall = &mut self.hall;
        match action {
            PresentationAction::Present | PresentationAction::Leave => {
                hall.is_broken_off =
                    action == PresentationAction::Leave && (hall.is_on || hall.is_broken_off);
                hall.is_on = action == PresentationAction::Present && !hall.is_on;
                hall.is_blank = false;
                hall.pointer = Pointer::Hand;
                self.sheet = None;
            }
            PresentationAction::Begin(view) => (hall.is_on, hall.view) = (true, view),
            PresentationAction::NextView => {
                hall.view = match hall.view {
                    PresentationView::Stage => PresentationView::Diagram,
                    PresentationView::Diagram => PresentationView::Both,
                    PresentationView::Both => PresentationView::Stage,
                };
            }
            PresentationAction::Blank => hall.is_blank = !hall.is_blank,
            PresentationAction::Point(pointer) => {
                hall.pointer = if hall.pointer == pointer { Pointer::Hand } else { pointer };
            }
            PresentationAction::Speaker => hall.speakers += 1,
            PresentationAction::Stay => hall.is_on = true,
            PresentationAction::Frame => hall.is_framed = true,
            PresentationAction::Print(is_on_paper) => hall.is_on_paper = is_on_paper,
        }
        self.time.is_large = self.hall.is_seen();
    }

    /// How the region Space–time is set for whoever looks: a hall sees a picture of it, whatever else was open.
    pub fn time_in_sight(&self) -> TimeView {
        let mut time = self.time;
        if self.hall.is_seen() {
            time.is_open = true;
            // The specification is as much of a picture.
            if time.tab != TimeTab::Spec {
                time.tab = TimeTab::Diagram;
            }
        }
        time
    }

    /// On a blank screen whoever steps shows the screen again, and no more: a hall that looked away has missed nothing.
    /// The answer is whether that was so.
    pub(super) fn shows_again(&mut self, action: &Action) -> bool {
        let moves = matches!(
            action,
            Action::Step | Action::Back | Action::Play | Action::First | Action::Last | Action::Close
        );
        let was_blank = self.hall.is_blank && moves;
        if was_blank {
            self.hall.is_blank = false;
        }
        was_blank
    }

    /// Closes what a lecturer has open, the pointer first, then presenting itself. The answer is whether anything was.
    pub(super) fn close_in_presentation(&mut self) -> bool {
        if !self.hall.is_on {
            return false;
        }
        let action = match self.hall.pointer {
            Pointer::Hand => PresentationAction::Leave,
            pointer => PresentationAction::Point(pointer),
        };
        self.present(action);
        true
    }

    /// What the lesson tells at this moment, in blocks; nothing beside its path.
    pub fn narration(&self) -> Vec<&Block> {
        match &self.page {
            Page::Lesson(page) if page.is_on_path() => page.story().0,
            _ => Vec::new(),
        }
    }

    /// The question that the hall has before it, by its place in the part: the one that waits for an answer, or the one
    /// that the last step has answered.
    pub fn current_question(&self) -> Option<usize> {
        let Page::Lesson(page) = &self.page else { return None };
        let items = page.visible();
        let last = items.iter().rposition(|item| matches!(item, Item::Ask(_)))?;
        let is_news = page.is_news(last) || page.is_undecided(last) || page.has_just_decided();
        (is_news && page.is_on_path()).then_some(last)
    }

    /// Counts hands for an answer, so many more or fewer.
    pub(super) fn count_hands(&mut self, item: usize, choice: usize, by: i16) {
        let Page::Lesson(page) = &mut self.page else { return };
        let place = (page.at().part, item, choice);
        let count = page.hands_for(item, choice).saturating_add_signed(by);
        page.hands.insert(place, count);
    }
}

impl LessonPage {
    /// What the lesson told last, all that came to sight together, and whether that was with this very stop.
    pub fn story(&self) -> (Vec<&Block>, bool) {
        let part = self.at().part;
        let last = self.visible().iter().rposition(|item| prose(item).is_some());
        let earlier = self.course.run.stops[..self.stop].iter().rev().take_while(|stop| stop.part == part);
        let before = last.and_then(|last| earlier.map(|stop| stop.items).find(|&items| items <= last));
        // What stands before the first part came with what that begins with.
        let intro = if part == 0 && before.is_none() { &self.course.lesson.intro[..] } else { &[] };
        let told = self.visible()[before.unwrap_or(0)..].iter().filter_map(prose);
        let is_news = last.map_or(self.stop == 0, |last| self.is_news(last));
        (intro.iter().chain(told).collect(), is_news)
    }

    /// Whether something has happened between the stop before and this one.
    pub fn has_stepped(&self) -> bool {
        let before = self.course.run.stops[..self.stop].last();
        before.is_some_and(|before| before.events < self.at().events)
    }
}

fn prose(item: &Item) -> Option<&Block> {
    if let Item::Prose(block) = item { Some(block) } else { None }
}
