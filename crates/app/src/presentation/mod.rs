//! Presentation mode: the same stage and diagram, enlarged for an audience.
//!
//! A presentation must work with only a remote. For that reason `?present` opens the page in this mode, the mode
//! survives a reload, and stepping alone reveals answers and opens the next lesson.
//!
//! The layout's constants mirror `presentation.css`. The browser test `views/slides.rs` finds the slides on which the
//! two disagree.

mod cards;
mod formula;
pub(crate) mod layout;
pub(crate) mod narration;
mod pages;
pub(crate) mod report;
pub(crate) mod slides;

use super::feature::Claim;
use super::{Effect, Jump, LessonPage, Playback, Request, ViewChange};
use lesson::{Block, Item};

/// The state of presentation mode.
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent")]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PresentationState {
    /// Whether presentation mode is on: one or two enlarged views, with narration.
    pub is_on: bool,
    /// Whether Escape interrupted the presentation. A remote uses one button to end and to resume a slide show.
    pub is_broken_off: bool,
    /// Whether the page is embedded in a frame, where it always uses the presentation layout.
    pub is_framed: bool,
    /// The enlarged view.
    pub view: PresentationView,
    /// Whether the screen is blank.
    pub is_blank: bool,
    /// The pointer tool.
    pub pointer: Pointer,
    /// Whether the page is being printed.
    pub is_on_paper: bool,
    /// The number of requests to open the speaker window.
    pub speakers: u32,
}

/// The view that a presentation enlarges.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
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
    /// The name used in style sheets and tab storage.
    pub fn key(self) -> &'static str {
        self.into()
    }

    /// Parses a name, defaulting to the stage.
    pub fn of_key(key: &str) -> Self {
        [PresentationView::Diagram, PresentationView::Both]
            .into_iter()
            .find(|view| view.key() == key)
            .unwrap_or_default()
    }
}

/// The presenter's pointer tool.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum Pointer {
    /// The normal pointer.
    #[default]
    Hand,
    /// Highlights a circle and dims everything else.
    Spotlight,
    /// Draws on the picture. The next step clears the drawing.
    Pen,
}

/// An action that controls presentation mode.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PresentationAction {
    /// Toggles presentation mode.
    Present,
    /// Starts the page in presentation mode with this view.
    Begin(PresentationView),
    /// Ends the presentation because the browser left full screen.
    Leave,
    /// Switches to the next view.
    NextView,
    /// Blanks or restores the screen.
    Blank,
    /// Toggles a pointer tool.
    Point(Pointer),
    /// Requests the speaker window. This only increments a counter; the UI opens the window.
    Speaker,
    /// Resumes an interrupted presentation and suppresses the key's default browser action.
    Stay,
    /// Marks the page as embedded in a frame.
    Frame,
    /// Records that printing has started or ended.
    Print(bool),
}

impl PresentationState {
    /// Whether the page uses the presentation layout.
    pub fn is_seen(self) -> bool {
        self.is_on || self.is_framed
    }

    /// Whether the stage is visible.
    pub fn has_stage(self) -> bool {
        self.view != PresentationView::Diagram
    }

    /// Whether the diagram is visible.
    pub fn has_diagram(self) -> bool {
        self.view != PresentationView::Stage
    }

    /// Applies a presentation action.
    pub(super) fn update(&mut self, action: PresentationAction) -> Vec<Effect> {
        match action {
            PresentationAction::Present | PresentationAction::Leave => {
                self.is_broken_off =
                    action == PresentationAction::Leave && (self.is_on || self.is_broken_off);
                self.is_on = action == PresentationAction::Present && !self.is_on;
                self.is_blank = false;
                self.pointer = Pointer::Hand;
                return vec![Effect::CloseDialog];
            }
            PresentationAction::Begin(view) => (self.is_on, self.view) = (true, view),
            PresentationAction::NextView => {
                self.view = match self.view {
                    PresentationView::Stage => PresentationView::Diagram,
                    PresentationView::Diagram => PresentationView::Both,
                    PresentationView::Both => PresentationView::Stage,
                };
            }
            PresentationAction::Blank => self.is_blank = !self.is_blank,
            PresentationAction::Point(pointer) => {
                self.pointer = if self.pointer == pointer { Pointer::Hand } else { pointer };
            }
            PresentationAction::Speaker => self.speakers += 1,
            PresentationAction::Stay => self.is_on = true,
            PresentationAction::Frame => self.is_framed = true,
            PresentationAction::Print(is_on_paper) => self.is_on_paper = is_on_paper,
        }
        Vec::new()
    }

    /// On a blank screen, a step only restores the screen, so that the audience misses nothing.
    pub(super) fn claim_for_blank_screen(&mut self, request: &Request) -> Claim {
        let moves = matches!(
            request,
            Request::Playback(Playback::Step | Playback::Play)
                | Request::Jump(Jump::Back | Jump::First | Jump::Last)
                | Request::View(ViewChange::Close)
        );
        self.is_blank = !moves;
        if moves { Claim::DONE } else { Claim::NONE }
    }

    /// Escape closes the pointer tool first, and then the presentation.
    pub(super) fn claim(self, request: &Request) -> Option<Vec<Effect>> {
        let action = match self.pointer {
            Pointer::Hand => PresentationAction::Leave,
            pointer => PresentationAction::Point(pointer),
        };
        (self.is_on && *request == ViewChange::Close.into()).then(|| vec![Effect::request(action)])
    }
}

impl LessonPage {
    /// The most recently revealed group of narration blocks, and whether this stop revealed it.
    pub fn story(&self) -> (Vec<&Block>, bool) {
        let part = self.at().part;
        let last = self.readable().iter().rposition(|item| prose(item).is_some());
        let earlier = self.played.run.stops[..self.stop].iter().rev().take_while(|stop| stop.part == part);
        let before = last.and_then(|last| earlier.map(|stop| stop.items).find(|&items| items <= last));
        // The introduction appears together with the beginning of the first part.
        let intro = if part == 0 && before.is_none() { &self.played.lesson.intro[..] } else { &[] };
        let blocks = self.readable()[before.unwrap_or(0)..].iter().filter_map(prose);
        let is_new = last.map_or(self.stop == 0, |last| self.is_news(last));
        (intro.iter().chain(blocks).collect(), is_new)
    }

    /// Whether any event occurred between the previous stop and this one.
    pub fn has_stepped(&self) -> bool {
        let before = self.played.run.stops[..self.stop].last();
        before.is_some_and(|before| before.events < self.at().events)
    }

    /// Replaces the counts of raised hands for the current question.
    pub(super) fn set_hands(&mut self, hands: &[u16]) {
        let Some(item) = self.current_question() else { return };
        for (choice, &count) in hands.iter().enumerate() {
            self.hands.insert((self.at().part, item, choice), count);
        }
    }

    /// The index in this part of the current question: one that awaits an answer or that the last step answered.
    pub(crate) fn current_question(&self) -> Option<usize> {
        let items = self.visible();
        let last = items.iter().rposition(|item| matches!(item, Item::Ask(_)))?;
        let is_news = self.is_news(last) || self.is_undecided(last) || self.has_just_decided();
        (is_news
            && self.follows_script()
            && self.task().is_none_or(|task| task.item < last || self.stop == task.start))
        .then_some(last)
    }

    /// Adds `by` to the count of raised hands for an answer.
    pub(super) fn count_hands(&mut self, item: usize, choice: usize, by: i16) {
        let key = (self.at().part, item, choice);
        let count = self.hands_for(item, choice).saturating_add_signed(by);
        self.hands.insert(key, count);
    }
}

fn prose(item: &Item) -> Option<&Block> {
    if let Item::Prose(block) = item { Some(block) } else { None }
}
