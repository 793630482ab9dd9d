//! Decides who gets a step, Back or Escape.

use crate::class::Classroom;
use crate::feature::Claim;
use crate::lecture::{LectureDialog, Lectures};
use crate::what_if::WhatIf;
use crate::{AppState, DialogKind, Effect, Request, ViewChange};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    Dialog,
    Blank,
    WhatIf,
    /// A class votes from its phones.
    LiveQuestion,
    /// A question or task whose first try counts.
    Task,
    /// One node's view of the run.
    NodeView,
    /// A lecture, or any other presentation.
    Lecture,
    Run,
}

/// The modes, from the front of the screen to the back. The first active one that wants a request gets it.
pub(super) const MODES: [Mode; 8] = [
    Mode::Dialog,
    Mode::Blank,
    Mode::WhatIf,
    Mode::LiveQuestion,
    Mode::Task,
    Mode::NodeView,
    Mode::Lecture,
    Mode::Run,
];

/// The commands that a beat of a construction has. It shows neither the stage nor its panels.
const BEAT_COMMANDS: [&str; 20] = [
    "step",
    "back",
    "first",
    "last",
    "previous-part",
    "next-part",
    "choose",
    "what-if",
    "why",
    "explore",
    "rules",
    "lessons",
    "share",
    "present",
    "speaker",
    "blank",
    "spotlight",
    "pen",
    "stay",
    "help",
];

/// The commands that show the whole run, which a node's view leaves out.
const WHOLE_RUN_COMMANDS: [&str; 7] = ["what-if", "time", "grid", "details", "check", "view", "costs"];

/// Where a request comes from.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Source {
    User,
    /// Page Up or Page Down, which move through a lecture even where the arrows move through a run.
    PageKey,
    /// Another feature, or a user of the library.
    Program,
}

/// Something small that is open over the run. Escape closes it before it ends a lecture's detour or the presentation.
#[derive(Clone, Copy)]
enum Overlay {
    Tour,
    Error,
    ClockPanel,
    Prediction,
    Why,
    Selection,
    NodeView,
}

impl AppState {
    /// The active modes, from the front.
    pub fn modes(&self) -> Vec<Mode> {
        MODES.into_iter().filter(|&mode| self.is_in(mode)).collect()
    }

    fn is_in(&self, mode: Mode) -> bool {
        match mode {
            Mode::Dialog => {
                self.dialog.is_some() || self.lectures.dialog.is_some() || self.layout().shows_rules
            }
            Mode::Blank => self.presentation.is_blank,
            Mode::WhatIf => self.is_in_what_if(),
            // The vote stays open beneath *What if…*, whose steps and hands are about another run.
            Mode::LiveQuestion => self.class().is_some() && !self.is_in_what_if(),
            Mode::Task => self.has_point_at_stake(),
            Mode::NodeView => self.observer().is_some(),
            Mode::Lecture => self.player().is_some() || self.presentation.is_on,
            Mode::Run => true,
        }
    }

    pub(super) fn claim(&mut self, mode: Mode, source: Source, request: &Request) -> Claim {
        if !self.is_in(mode) {
            return Claim::NONE;
        }
        let is_escape = *request == ViewChange::Close.into();
        match mode {
            // A dialog blocks the keyboard, but an embedding page can still step.
            Mode::Dialog if is_escape => self.close_dialog(),
            Mode::Blank => self.presentation.claim_for_blank_screen(request),
            Mode::WhatIf => {
                let has_menu = self.marks().selected.is_some() && !self.layout().is_menu_closed;
                let has_overlay = has_menu
                    || self.layout().asked.is_some()
                    || self.guess.is_some()
                    || self.is_clock_open()
                    || self.is_blind();
                self.with_context(|what_if: &mut WhatIf, context| {
                    what_if.claim(request, has_overlay, context)
                })
            }
            Mode::LiveQuestion if Classroom::may_claim(request) => {
                let slide = self.shown_slide();
                self.with_context(|classroom: &mut Classroom, context| {
                    classroom.claim(request, &slide, context)
                })
            }
            Mode::Task if source == Source::User => {
                self.studied().map_or(Claim::NONE, |lesson| lesson.claim(request))
            }
            // The page keys move through the lecture, not through the run.
            Mode::NodeView if source == Source::PageKey && self.is_blind() && self.player().is_some() => {
                self.see_as(None);
                Claim::NONE
            }
            Mode::NodeView => self.claim_for_node_view(request),
            Mode::Lecture if is_escape && self.overlay().is_some() => Claim::NONE,
            Mode::Lecture => self.claim_for_lecture(source, request),
            Mode::Run => self.claim_for_run(request),
            Mode::Dialog | Mode::LiveQuestion | Mode::Task => Claim::NONE,
        }
    }

    /// Whether the modes in front let a key reach its command.
    pub(crate) fn admits_key(&self, key: &str, command: &str) -> bool {
        // A dialog's own shortcut closes it.
        let closes_dialog = match (self.dialog, self.lectures.dialog) {
            (Some(DialogKind::Help), _) => key == "?",
            (Some(DialogKind::Share), _) => key == "l",
            (None, Some(dialog)) => dialog == LectureDialog::Overview && key == "o",
            (None, None) => key == "R",
        };
        let is_for_question =
            ["step", "back", "what-if", "why", "return", "blank", "stay", "undo"].contains(&command);
        let is_blocked = self.is_in(Mode::Dialog) && !closes_dialog
            || self.is_asking_what_if() && !is_for_question
            || self.observer().is_some() && WHOLE_RUN_COMMANDS.contains(&command)
            || !BEAT_COMMANDS.contains(&command) && self.beat().is_some();
        command == "close" || !is_blocked
    }

    fn close_dialog(&mut self) -> Claim {
        if self.dialog.is_some() {
            self.dialog = None;
        } else if self.lectures.dialog.take().is_none() {
            self.layout.shows_rules = false;
        }
        Claim::DONE
    }

    /// The slides of a stop come before the lecture's next item, and a detour ends before the presentation does.
    fn claim_for_lecture(&mut self, source: Source, request: &Request) -> Claim {
        let effects = self
            .turn_slide(request)
            .or_else(|| self.close_proof(request))
            .or_else(|| {
                self.with_context(|lectures: &mut Lectures, context| lectures.claim(request, source, context))
            })
            .or_else(|| self.presentation.claim(request));
        effects.map_or(Claim::NONE, Claim::Take)
    }

    fn claim_for_run(&mut self, request: &Request) -> Claim {
        let is_presented = self.presentation.is_on;
        if let Some(section) = self.page.section().and_then(|section| section.after(request, is_presented)) {
            return Claim::Take(vec![Effect::ShowSection(section)]);
        }
        if *request != ViewChange::Close.into() {
            return Claim::NONE;
        }
        match self.overlay() {
            Some(Overlay::Tour) => self.set_tour(false),
            Some(Overlay::Error) => self.problem = None,
            Some(Overlay::ClockPanel) => self.is_clock_open = false,
            Some(Overlay::Prediction) => self.guess = None,
            Some(Overlay::Why) => self.end_why(),
            Some(Overlay::Selection) => self.page.with_session(|session| session.selection = None),
            Some(Overlay::NodeView) => self.see_as(None),
            None => {
                self.search_query = String::new();
                self.close_panel();
            }
        }
        Claim::DONE
    }

    /// The overlay in front.
    fn overlay(&self) -> Option<Overlay> {
        let overlays = [
            (Overlay::Tour, self.tour().is_some()),
            (Overlay::Error, self.problem.is_some()),
            (Overlay::ClockPanel, self.is_clock_open()),
            (Overlay::Prediction, self.guess.is_some()),
            (Overlay::Why, self.layout().asked.is_some()),
            (Overlay::Selection, self.marks().selected.is_some()),
            (Overlay::NodeView, self.is_blind()),
        ];
        overlays.into_iter().find_map(|(overlay, is_open)| is_open.then_some(overlay))
    }
}
