//! The command table. The toolbar, shortcuts, help dialog and presentation remote share it, so they stay consistent.

use super::lecture::{Direction, LectureAction, LectureDialog};
use super::{
    AppState, CheckAction, DialogKind, Goal, Jump, KeyHint, LayoutChange, MessageAction, Mode, Navigation,
    Page, Playback, Pointer, PresentationAction, Quiz, Request, Simulation, TimeChange, ViewChange,
    WhatIfAction,
};
use crate::Route;
use scene::{Target, Verb};
use text::say;

/// A command with its shortcuts, label and precondition.
#[derive(Clone, Copy)]
pub struct Command {
    /// The catalogue key, without the `command-` prefix.
    pub id: &'static str,
    /// The shortcuts, as the browser's key names with optional `Ctrl+` and `Shift+` prefixes.
    pub keys: &'static [&'static str],
    /// The keys as shown in the help dialog.
    pub shown: &'static str,
    /// Whether the command is available in a given state.
    enabled: fn(&AppState) -> bool,
    /// Builds the request for the focused target.
    request: fn(Option<Target>, &KeyPress) -> Request,
}

/// A key press with its modifiers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KeyPress {
    /// The browser's name for the key.
    pub key: String,
    /// Whether Ctrl, or Command on a Mac, is down.
    pub ctrl: bool,
    /// Whether Shift is down.
    pub shift: bool,
}

impl KeyPress {
    /// Whether the key types a character. Space is excluded because voice control does not press it by accident.
    fn types_character(&self) -> bool {
        !self.ctrl && self.key != " " && self.key.chars().count() == 1
    }
}

impl Command {
    /// The command's localized label.
    pub fn label(&self) -> String {
        say(&format!("command-{}", self.id), &[])
    }
}

const fn command(
    id: &'static str,
    keys: &'static [&'static str],
    shown: &'static str,
    enabled: fn(&AppState) -> bool,
    request: fn(Option<Target>, &KeyPress) -> Request,
) -> Command {
    Command { id, keys, shown, enabled, request }
}

const DIGITS: &[&str] = &["1", "2", "3", "4", "5", "6", "7", "8", "9"];

/// All commands, in help dialog order.
static COMMANDS: &[Command] = &[
    command("step", &["ArrowRight", "PageDown", "n"], "→ PgDn N", has_steps, |_, _| Playback::Step.into()),
    command("back", &["ArrowLeft", "PageUp", "p"], "← PgUp P", has_steps, |_, _| Jump::Back.into()),
    command("first", &["Home"], "Home", has_steps, |_, _| Jump::First.into()),
    command("last", &["End"], "End", has_steps, |_, _| Jump::Last.into()),
    command("play", &[" "], "Space", has_run, |_, _| Playback::Play.into()),
    command("decide", &["Shift+ArrowRight"], "Shift →", AppState::shows_cluster, |_, _| {
        Playback::RunTo(Goal::Decision).into()
    }),
    command("previous-part", &["["], "[", has_parts, |_, _| Jump::PreviousPart.into()),
    command("next-part", &["]"], "]", has_parts, |_, _| Jump::NextPart.into()),
    command("faster", &["+", "="], "+", has_run, |_, _| Playback::Faster.into()),
    command("slower", &["-"], "−", has_run, |_, _| Playback::Slower.into()),
    command("choose", DIGITS, "1 – 9", has_choices, |_, press| {
        Simulation::Choose(press.key.parse().unwrap_or(0)).into()
    }),
    command("skip", &["0"], "0", AppState::has_point_at_stake, |_, _| Quiz::Skip.into()),
    command("deliver-round", &["Shift+d"], "Shift D", AppState::shows_cluster, |target, _| {
        Simulation::Round(MessageAction::Deliver, target).into()
    }),
    command("drop-round", &["Shift+x"], "Shift X", AppState::shows_cluster, |target, _| {
        Simulation::Round(MessageAction::Drop, target).into()
    }),
    command("finish", &["Shift+End"], "Shift End", AppState::shows_cluster, |_, _| {
        Simulation::Finish(None).into()
    }),
    command("step-size", &["m"], "M", AppState::shows_cluster, |_, _| LayoutChange::ToggleStepSize.into()),
    command("deliver", &["d"], "D", AppState::shows_cluster, |target, _| {
        Simulation::Apply(Verb::Deliver, target).into()
    }),
    command("drop", &["x"], "X", AppState::shows_cluster, |target, _| {
        Simulation::Apply(Verb::Drop, target).into()
    }),
    command("duplicate", &["u"], "U", AppState::shows_cluster, |target, _| {
        Simulation::Apply(Verb::Duplicate, target).into()
    }),
    command("hold", &["h"], "H", AppState::shows_cluster, |target, _| {
        Simulation::Apply(Verb::Hold, target).into()
    }),
    command("crash", &["c"], "C", AppState::shows_cluster, |target, _| {
        Simulation::Apply(Verb::Crash, target).into()
    }),
    command("fire", &["t"], "T", AppState::shows_cluster, |target, _| {
        Simulation::Apply(Verb::Fire, target).into()
    }),
    command("undo", &["Ctrl+z"], "Ctrl Z", can_undo, |_, _| Playback::Undo.into()),
    command("redo", &["Ctrl+Shift+z", "Ctrl+y"], "Ctrl Shift Z", can_redo, |_, _| Playback::Redo.into()),
    command(
        "what-if",
        &["Shift+w"],
        "Shift W",
        |state| state.context().can_ask_what_if(),
        |_, _| WhatIfAction::Open.into(),
    ),
    command(
        "why",
        &["Shift+y"],
        "Shift Y",
        |state| state.can_ask_why() || state.is_asking_what_if(),
        |target, _| LayoutChange::ToggleWhy(target).into(),
    ),
    command("see-as", &["Shift+v"], "Shift V", AppState::shows_cluster, |target, _| {
        super::NodeViewAction::Toggle(target.and_then(Target::node)).into()
    }),
    command("explore", &["e"], "E", can_explore, |_, _| Navigation::Explore.into()),
    command("rules", &["Shift+r"], "Shift R", always, |_, _| LayoutChange::ToggleRules.into()),
    command("return", &["r"], "R", can_return, |_, _| Navigation::Return.into()),
    command("lessons", &["o"], "O", always, |_, _| Navigation::Go(Route::HOME).into()),
    command("search", &["/"], "/", has_search, |_, _| ViewChange::FocusSearch.into()),
    command("time", &["g"], "G", AppState::shows_cluster, |_, _| Request::Time(TimeChange::Toggle)),
    command("grid", &["j"], "J", has_grid, |_, _| LayoutChange::ToggleGrid.into()),
    command("details", &["z"], "Z", AppState::shows_cluster, |_, _| LayoutChange::ToggleDetails.into()),
    command("table", &["a"], "A", AppState::shows_cluster, |_, _| ViewChange::ToggleTable.into()),
    command("check", &["k"], "K", can_check, |_, _| Request::Check(CheckAction::Open)),
    command("share", &["l"], "L", has_run, |_, _| ViewChange::ToggleDialog(DialogKind::Share).into()),
    command("guess", &["q"], "Q", AppState::shows_cluster, |_, _| Quiz::TogglePrediction.into()),
    command("present", &["f"], "F", has_slides, |_, _| Request::Presentation(PresentationAction::Present)),
    command("speaker", &["s"], "S", has_slides, |_, _| Request::Presentation(PresentationAction::Speaker)),
    command("view", &["v"], "V", has_views, |_, _| Request::Presentation(PresentationAction::NextView)),
    command("algorithm", &["Shift+a"], "Shift A", AppState::can_show_exhibits, |_, _| {
        LayoutChange::ToggleExhibit(super::Exhibit::Algorithm).into()
    }),
    command("proof", &["Shift+p"], "Shift P", AppState::can_show_exhibits, |_, _| {
        LayoutChange::ToggleExhibit(super::Exhibit::Proof).into()
    }),
    command("costs", &["y"], "Y", shows_presentation, |_, _| LayoutChange::ToggleCosts.into()),
    command("blank", &["b", "."], "B  .", can_blank, |_, _| Request::Presentation(PresentationAction::Blank)),
    command("spotlight", &["w"], "W", shows_presentation, |_, _| {
        Request::Presentation(PresentationAction::Point(Pointer::Spotlight))
    }),
    command("pen", &["i"], "I", shows_presentation, |_, _| {
        Request::Presentation(PresentationAction::Point(Pointer::Pen))
    }),
    // A remote's "start slide show" button sends F5, which would reload the page during the presentation.
    command("stay", &["F5", "Shift+F5"], "F5", is_presented, |_, _| {
        Request::Presentation(PresentationAction::Stay)
    }),
    command("help", &["?"], "?", always, |_, _| ViewChange::ToggleDialog(DialogKind::Help).into()),
    command("close", &["Escape"], "Esc", always, |_, _| ViewChange::Close.into()),
];

fn always(_: &AppState) -> bool {
    true
}

fn has_run(state: &AppState) -> bool {
    // In an article, the keys for stepping scroll.
    state.session().is_some() && !state.shows_article()
}

fn has_grid(state: &AppState) -> bool {
    state.shows_cluster() && state.grid_kind().is_some()
}

fn has_choices(state: &AppState) -> bool {
    state.shows_cluster() || state.current_question().is_some()
}

fn can_explore(state: &AppState) -> bool {
    is_lesson(state) && state.shows_cluster()
}

fn has_slides(state: &AppState) -> bool {
    state.session().is_some() || has_steps(state)
}

fn has_steps(state: &AppState) -> bool {
    has_run(state)
        || state.page.section().is_some_and(super::Section::has_steps)
        || state.shown_lecture().is_some()
}

fn shows_presentation(state: &AppState) -> bool {
    has_run(state) && state.presentation.is_seen()
}

fn has_views(state: &AppState) -> bool {
    shows_presentation(state) || state.leads_with_diagram()
}

fn can_blank(state: &AppState) -> bool {
    shows_presentation(state) || has_steps(state) && state.presentation.is_on
}

fn is_presented(state: &AppState) -> bool {
    has_steps(state) && (state.presentation.is_on || state.presentation.is_broken_off)
}

fn has_search(state: &AppState) -> bool {
    matches!(state.page.section(), Some(super::Section::Front | super::Section::Questions))
}

fn is_lesson(state: &AppState) -> bool {
    matches!(state.page, Page::Lesson(_)) && !state.shows_article()
}

/// Without a cluster, the checker opens a new sandbox, which would end a lecture.
fn can_check(state: &AppState) -> bool {
    state.player().is_none() || state.shows_cluster()
}

fn has_parts(state: &AppState) -> bool {
    is_lesson(state) || state.shown_lecture().is_some()
}

fn can_undo(state: &AppState) -> bool {
    state.is_asking_what_if()
        || state.lectures.undoable_revision(state.context()).is_some()
        || state.session().is_some_and(|session| session.history.can_undo())
        || matches!(&state.page, Page::Sandbox(sandbox) if sandbox.previous.is_some())
}

fn can_redo(state: &AppState) -> bool {
    state.session().is_some_and(|session| session.history.can_redo())
        || matches!(&state.page, Page::Sandbox(sandbox) if sandbox.next.is_some())
}

fn can_return(state: &AppState) -> bool {
    match &state.page {
        _ if state.is_in_what_if() || state.player().is_some() && state.shown_lecture().is_none() => true,
        Page::Lesson(page) => !page.follows_script(),
        Page::Sandbox(sandbox) => sandbox.origin.is_some(),
        Page::Section(_) => false,
    }
}

/// Returns all commands, in help dialog order.
pub fn commands() -> &'static [Command] {
    COMMANDS
}

/// Whether the command with this id is currently available.
pub fn is_enabled(state: &AppState, id: &str) -> bool {
    COMMANDS.iter().any(|command| command.id == id && (command.enabled)(state))
}

/// Returns the request that a key press triggers for the focused target, if any.
pub fn request_for(state: &AppState, press: &KeyPress, focused: Option<Target>) -> Option<Request> {
    let command = command_for(state, press)?;
    if !state.admits_key(&press.key, command.id) {
        return None;
    }
    // In a new tab, the lecturer's next press resumes the presentation. It would otherwise show the answer during the vote.
    if command.id == "step" && state.class().is_some_and(|class| class.is_beside_open_vote(state.context())) {
        return Some(PresentationAction::Stay.into());
    }

    let in_lecture = match (command.id, press.key.as_str()) {
        ("lessons", _) if state.player().is_some() => LectureAction::Toggle(LectureDialog::Overview),
        (_, "PageDown") if state.is_improvising() => LectureAction::Turn(Direction::Forward),
        (_, "PageUp") if state.is_improvising() => LectureAction::Turn(Direction::Back),
        _ => return (command.enabled)(state).then(|| (command.request)(focused, press)),
    };
    Some(in_lecture.into())
}

/// For a key that triggers no request, returns the one that says so.
pub fn hint_for(state: &AppState, press: &KeyPress) -> Option<Request> {
    /// Where these do not apply, they scroll or reload the page.
    const BROWSER_KEYS: [&str; 6] = ["step", "back", "first", "last", "play", "stay"];
    const PRESENTER_KEYS: [&str; 7] = ["view", "algorithm", "proof", "costs", "blank", "spotlight", "pen"];
    let id = command_for(state, press)?.id;
    let expects_keys = has_steps(state) && !state.modes().contains(&Mode::Dialog);
    if !expects_keys || BROWSER_KEYS.contains(&id) && state.beat().is_none() || id == "stay" {
        return None;
    }
    let needs_presentation = PRESENTER_KEYS.contains(&id) && !state.presentation.is_on;
    let hint = if needs_presentation { KeyHint::OnlyWhilePresenting(id) } else { KeyHint::NotHere(id) };
    Some(ViewChange::ShowKeyHint(hint).into())
}

fn command_for(state: &AppState, press: &KeyPress) -> Option<&'static Command> {
    if state.progress.lacks_letters && press.types_character() {
        return None;
    }
    let shortcuts = COMMANDS.iter().flat_map(|command| command.keys.iter().map(move |key| (command, key)));
    // Shift+P also matches `p`, so a shortcut that names Shift wins.
    let matching = shortcuts.filter(|(_, key)| matches_key(key, press));
    matching.min_by_key(|(_, key)| !key.contains("Shift+")).map(|(command, _)| command)
}

fn matches_key(pattern: &str, press: &KeyPress) -> bool {
    let (ctrl, rest) = pattern.strip_prefix("Ctrl+").map_or((false, pattern), |rest| (true, rest));
    let (shift, key) = rest.strip_prefix("Shift+").map_or((false, rest), |rest| (true, rest));
    // A character already reflects Shift: `?` is reported as `?` on every keyboard layout.
    let is_character = key.chars().count() == 1;
    let shift_fits = press.shift == shift || (is_character && !ctrl && !shift);
    ctrl == press.ctrl && shift_fits && key.eq_ignore_ascii_case(&press.key)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn press(key: &str, ctrl: bool, shift: bool) -> KeyPress {
        KeyPress { key: key.to_owned(), ctrl, shift }
    }

    #[test]
    fn no_two_commands_share_a_key() {
        let mut keys: Vec<&str> = COMMANDS.iter().flat_map(|command| command.keys).copied().collect();
        keys.sort_unstable();
        let count = keys.len();
        keys.dedup();
        assert_eq!(keys.len(), count);
    }

    #[test]
    fn every_command_has_a_label() {
        for command in COMMANDS {
            assert!(text::has(&format!("command-{}", command.id)), "{}", command.id);
        }
    }

    #[test]
    fn only_character_keys_count_as_single_key_shortcuts() {
        let characters =
            COMMANDS.iter().flat_map(|command| command.keys).filter(|key| !key.contains('+') || **key == "+");
        let (characters, others): (Vec<&str>, Vec<&str>) =
            characters.partition(|key| press(key, false, false).types_character());
        assert!(
            ["n", "x", "c", "1", "?", ".", "[", "+"].iter().all(|key| characters.contains(key)),
            "{characters:?}"
        );
        assert!(
            [" ", "ArrowRight", "PageDown", "Escape", "F5"].iter().all(|key| others.contains(key)),
            "{others:?}"
        );
        assert!(!press("z", true, false).types_character(), "a Ctrl shortcut types no character");
    }

    #[test]
    fn shift_distinguishes_arrows_but_not_characters() {
        assert!(matches_key("ArrowRight", &press("ArrowRight", false, false)));
        assert!(!matches_key("ArrowRight", &press("ArrowRight", false, true)));
        assert!(matches_key("Shift+ArrowRight", &press("ArrowRight", false, true)));
        assert!(matches_key("?", &press("?", false, true)));
        assert!(matches_key("d", &press("D", false, true)));
        assert!(!matches_key("d", &press("d", true, false)), "browser shortcuts are not captured");
        assert!(matches_key("Ctrl+z", &press("z", true, false)));
        assert!(!matches_key("Ctrl+z", &press("z", true, true)));
        assert!(matches_key("Ctrl+Shift+z", &press("Z", true, true)));
    }
}
