//! The command table. The toolbar, shortcuts, help dialog and presentation remote share it, so they stay consistent.

use super::{
    Action, AppState, CheckAction, DialogKind, Fate, Goal, Intent, LayoutChange, Page, Pointer,
    PresentationAction, TimeChange,
};
use crate::scene::{Target, Verb};
use crate::share::Route;
use crate::text::say;

/// Something that has a key, a word and a moment at which it makes sense.
#[derive(Clone, Copy)]
pub struct Command {
    /// Its key in the catalogue, behind `command-`.
    pub id: &'static str,
    /// The keys that give it, as the browser names them; `Shift+` and `Ctrl+` stand before.
    pub keys: &'static [&'static str],
    /// The keys as shown in the help dialog.
    pub shown: &'static str,
    /// Whether it makes sense now.
    enabled: fn(&AppState) -> bool,
    /// Builds the intent for the focused target.
    action: fn(Option<Target>, &KeyPress) -> Intent,
}

/// A key that was pressed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KeyPress {
    /// The key as the browser names it.
    pub key: String,
    /// Whether Ctrl, or Command on a Mac, is down.
    pub ctrl: bool,
    /// Whether Shift is down.
    pub shift: bool,
}

impl KeyPress {
    /// Whether the key types a character. Space is excluded because voice control does not press it by accident.
    fn types_a_sign(&self) -> bool {
        !self.ctrl && self.key != " " && self.key.chars().count() == 1
    }
}

impl Command {
    /// What it is called.
    pub fn label(&self) -> String {
        say(&format!("command-{}", self.id), &[])
    }
}

const fn command(
    id: &'static str,
    keys: &'static [&'static str],
    shown: &'static str,
    enabled: fn(&AppState) -> bool,
    action: fn(Option<Target>, &KeyPress) -> Intent,
) -> Command {
    Command { id, keys, shown, enabled, action }
}

const DIGITS: &[&str] = &["1", "2", "3", "4", "5", "6", "7", "8", "9"];

/// All commands, in help dialog order.
static COMMANDS: &[Command] = &[
    command("step", &["ArrowRight", "PageDown", "n"], "→ PgDn N", runs, |_, _| Action::Step.into()),
    command("back", &["ArrowLeft", "PageUp", "p"], "← PgUp P", runs, |_, _| Action::Back.into()),
    command("first", &["Home"], "Home", runs, |_, _| Action::First.into()),
    command("last", &["End"], "End", runs, |_, _| Action::Last.into()),
    command("play", &[" "], "Space", runs, |_, _| Action::Play.into()),
    command("decide", &["Shift+ArrowRight"], "Shift →", runs, |_, _| Action::RunTo(Goal::Decision).into()),
    command("previous-part", &["["], "[", is_lesson, |_, _| Action::PreviousPart.into()),
    command("next-part", &["]"], "]", is_lesson, |_, _| Action::NextPart.into()),
    command("faster", &["+", "="], "+", runs, |_, _| Action::Faster.into()),
    command("slower", &["-"], "−", runs, |_, _| Action::Slower.into()),
    command("choose", DIGITS, "1 – 9", runs, |_, press| {
        Action::Choose(press.key.parse().unwrap_or(0)).into()
    }),
    command("deliver-round", &["Shift+d"], "Shift D", runs, |target, _| Intent::Round(Fate::Deliver, target)),
    command("drop-round", &["Shift+x"], "Shift X", runs, |target, _| Intent::Round(Fate::Drop, target)),
    command("step-size", &["m"], "M", runs, |_, _| LayoutChange::ToggleStepSize.into()),
    command("deliver", &["d"], "D", runs, |target, _| Action::Act(Verb::Deliver, target).into()),
    command("drop", &["x"], "X", runs, |target, _| Action::Act(Verb::Drop, target).into()),
    command("duplicate", &["u"], "U", runs, |target, _| Action::Act(Verb::Duplicate, target).into()),
    command("hold", &["h"], "H", runs, |target, _| Action::Act(Verb::Hold, target).into()),
    command("crash", &["c"], "C", runs, |target, _| Action::Act(Verb::Crash, target).into()),
    command("fire", &["t"], "T", runs, |target, _| Action::Act(Verb::Fire, target).into()),
    command("undo", &["Ctrl+z"], "Ctrl Z", can_undo, |_, _| Action::Undo.into()),
    command("redo", &["Ctrl+Shift+z", "Ctrl+y"], "Ctrl Shift Z", can_redo, |_, _| Action::Redo.into()),
    command("explore", &["e"], "E", is_lesson, |_, _| Action::Explore.into()),
    command("return", &["r"], "R", can_return, |_, _| Action::Return.into()),
    command("lessons", &["o"], "O", always, |_, _| Action::Go(Route::Home).into()),
    command("search", &["/"], "/", is_home, |_, _| Action::AskToSearch.into()),
    command("time", &["g"], "G", runs, |_, _| Action::Time(TimeChange::Toggle).into()),
    command("grid", &["j"], "J", runs, |_, _| LayoutChange::ToggleGrid.into()),
    command("details", &["z"], "Z", runs, |_, _| LayoutChange::ToggleDetails.into()),
    command("table", &["a"], "A", runs, |_, _| Action::Table.into()),
    command("check", &["k"], "K", always, |_, _| Action::Check(CheckAction::Open).into()),
    command("share", &["l"], "L", runs, |_, _| Action::Toggle(DialogKind::Share).into()),
    command("guess", &["q"], "Q", runs, |_, _| Action::Guess.into()),
    command("present", &["f"], "F", runs, |_, _| Action::Hall(PresentationAction::Present).into()),
    command("speaker", &["s"], "S", runs, |_, _| Action::Hall(PresentationAction::Speaker).into()),
    command("view", &["v"], "V", shows_presentation, |_, _| {
        Action::Hall(PresentationAction::NextView).into()
    }),
    command("blank", &["b", "."], "B  .", shows_presentation, |_, _| {
        Action::Hall(PresentationAction::Blank).into()
    }),
    command("spotlight", &["w"], "W", shows_presentation, |_, _| {
        Action::Hall(PresentationAction::Point(Pointer::Spotlight)).into()
    }),
    command("pen", &["i"], "I", shows_presentation, |_, _| {
        Action::Hall(PresentationAction::Point(Pointer::Pen)).into()
    }),
    // A remote's "start slide show" button sends F5, which would reload the page during the presentation.
    command("stay", &["F5", "Shift+F5"], "F5", is_presented, |_, _| {
        Action::Hall(PresentationAction::Stay).into()
    }),
    command("help", &["?"], "?", always, |_, _| Action::Toggle(DialogKind::Help).into()),
    command("close", &["Escape"], "Esc", always, |_, _| Action::Close.into()),
];

fn always(_: &AppState) -> bool {
    true
}

fn runs(state: &AppState) -> bool {
    state.session().is_some()
}

fn shows_presentation(state: &AppState) -> bool {
    runs(state) && state.hall.is_seen()
}

fn is_presented(state: &AppState) -> bool {
    runs(state) && (state.hall.is_on || state.hall.is_broken_off)
}

fn is_home(state: &AppState) -> bool {
    state.section() == Some(&super::Section::Front)
}

fn is_lesson(state: &AppState) -> bool {
    matches!(state.page, Page::Lesson(_))
}

fn can_undo(state: &AppState) -> bool {
    state.session().is_some_and(|session| session.history.can_undo())
        || matches!(&state.page, Page::Sandbox(sandbox) if sandbox.previous.is_some())
}

fn can_redo(state: &AppState) -> bool {
    state.session().is_some_and(|session| session.history.can_redo())
        || matches!(&state.page, Page::Sandbox(sandbox) if sandbox.next.is_some())
}

fn can_return(state: &AppState) -> bool {
    match &state.page {
        Page::Lesson(page) => !page.is_on_path(),
        Page::Sandbox(sandbox) => sandbox.origin.is_some(),
        _ => false,
    }
}

/// All commands, in help dialog order.
pub fn commands() -> &'static [Command] {
    COMMANDS
}

/// Whether the command with this id makes sense now.
pub fn is_enabled(state: &AppState, id: &str) -> bool {
    COMMANDS.iter().any(|command| command.id == id && (command.enabled)(state))
}

/// The action that a key press triggers for the focused target, if any.
pub fn command_for(state: &AppState, press: &KeyPress, focused: Option<Target>) -> Option<Action> {
    match intent_for(state, press, focused)? {
        Intent::Action(action) => Some(action),
        _ => None,
    }
}

/// Like [`command_for`], including the commands that are not actions.
pub fn intent_for(state: &AppState, press: &KeyPress, focused: Option<Target>) -> Option<Intent> {
    if state.progress.lacks_letters && press.types_a_sign() {
        return None;
    }
    // Dialogs are modal. A dialog's own shortcut and Escape close it.
    let closes = |sheet: DialogKind| match sheet {
        DialogKind::Help => "?",
        DialogKind::Share => "l",
    };
    if state.sheet.is_some_and(|sheet| !["Escape", closes(sheet)].contains(&press.key.as_str())) {
        return None;
    }
    let command = COMMANDS.iter().find(|command| command.keys.iter().any(|key| matches_key(key, press)))?;
    (command.enabled)(state).then(|| (command.action)(focused, press))
}

fn matches_key(pattern: &str, press: &KeyPress) -> bool {
    let (ctrl, rest) = pattern.strip_prefix("Ctrl+").map_or((false, pattern), |rest| (true, rest));
    let (shift, key) = rest.strip_prefix("Shift+").map_or((false, rest), |rest| (true, rest));
    // A single character says by itself whether Shift was needed for it: `?` is `?` on every keyboard.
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
    fn every_command_has_its_word() {
        for command in COMMANDS {
            assert!(crate::text::has(&format!("command-{}", command.id)), "{}", command.id);
        }
    }

    #[test]
    fn letters_digits_and_signs_can_be_switched_off_and_all_other_keys_stay() {
        let signs =
            COMMANDS.iter().flat_map(|command| command.keys).filter(|key| !key.contains('+') || **key == "+");
        let (signs, others): (Vec<&str>, Vec<&str>) =
            signs.partition(|key| press(key, false, false).types_a_sign());
        assert!(
            ["n", "x", "c", "1", "?", ".", "[", "+"].iter().all(|sign| signs.contains(sign)),
            "{signs:?}"
        );
        assert!(
            [" ", "ArrowRight", "PageDown", "Escape", "F5"].iter().all(|key| others.contains(key)),
            "{others:?}"
        );
        assert!(!press("z", true, false).types_a_sign(), "with Ctrl nobody writes");
    }

    #[test]
    fn shift_tells_arrows_apart_but_not_characters() {
        assert!(matches_key("ArrowRight", &press("ArrowRight", false, false)));
        assert!(!matches_key("ArrowRight", &press("ArrowRight", false, true)));
        assert!(matches_key("Shift+ArrowRight", &press("ArrowRight", false, true)));
        assert!(matches_key("?", &press("?", false, true)));
        assert!(matches_key("d", &press("D", false, true)));
        assert!(!matches_key("d", &press("d", true, false)), "the browser's own shortcuts stay its own");
        assert!(matches_key("Ctrl+z", &press("z", true, false)));
        assert!(!matches_key("Ctrl+z", &press("z", true, true)));
        assert!(matches_key("Ctrl+Shift+z", &press("Z", true, true)));
    }
}
