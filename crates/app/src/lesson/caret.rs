//! The editor's caret. It follows the current stop, and the stop follows it.

use crate::{AppState, AuthorAction, Page, PlayedLesson};
use lesson::editing::{insert_block, split_line};
use lesson::share::OWN;
use std::rc::Rc;
use text::say;

/// A request about the caret of the lesson editor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EditorAction {
    /// The author has moved the caret to this line, counted from 1.
    MoveCaret(usize),
    /// Inserts a paragraph that appears at the caret's stop.
    AddText,
    /// Inserts a question there.
    AddQuestion,
    /// Selects the line of the error.
    GoToError,
}

/// The editor's state, besides [`Author`](crate::Author).
#[derive(Clone, Debug, Default)]
pub(crate) struct Editor {
    /// The line of the error, from 1.
    pub error_line: Option<usize>,
    pub warnings: Rc<[String]>,
    /// The line of each stop of the lesson on screen.
    pub stop_lines: Rc<[usize]>,
    /// The caret as the author placed it. It holds until the stop changes.
    caret: Option<Caret>,
    /// The name of the file that the lesson came from, if any.
    pub file_name: Option<String>,
    /// The number of selections so far.
    selections: u32,
}

impl Editor {
    /// Forgets the caret and the name of the previous lesson.
    pub fn begin_file(&mut self) {
        (self.caret, self.file_name) = (None, None);
    }
}

#[derive(Clone, Copy, Debug)]
struct Caret {
    line: usize,
    stop: usize,
    selection: Option<Selection>,
}

/// A request to focus the editor and select the caret's line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Selection {
    /// Distinguishes this request from earlier ones.
    pub serial: u32,
}

/// What the editor shows besides the source.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EditorView {
    /// The line of the caret, from 1.
    pub caret_line: usize,
    /// The line of the current stop. It is unknown while the source has an error.
    pub stop_line: Option<usize>,
    /// The line of the error.
    pub error_line: Option<usize>,
    /// The pending selection, if any.
    pub selection: Option<Selection>,
    /// The warnings, each as `line:column: message`.
    pub warnings: Rc<[String]>,
}

impl AppState {
    /// The editor, if it is open.
    pub fn editor(&self) -> Option<EditorView> {
        let editor = &self.editor;
        let stop = self.page.shown_lesson().filter(|_| self.is_writing())?.stop;
        let caret = editor.caret.filter(|caret| caret.stop == stop);
        let stop_line = editor.stop_lines.get(stop).copied();
        Some(EditorView {
            caret_line: caret.map(|caret| caret.line).or(stop_line).unwrap_or(1),
            stop_line: stop_line.filter(|_| self.author.mistake.is_empty()),
            error_line: self.draft_error_line(),
            selection: caret.and_then(|caret| caret.selection),
            warnings: Rc::clone(&editor.warnings),
        })
    }

    pub(crate) fn handle_caret_action(&mut self, action: EditorAction) {
        let Some(editor) = self.editor() else { return };
        match action {
            EditorAction::MoveCaret(line) => self.move_caret(line, None),
            EditorAction::AddText => self.insert_at(editor.caret_line, &say("own-new-text", &[]), 0),
            EditorAction::AddQuestion => {
                let [question, right, wrong, consequence, explanation] = [
                    "own-new-question",
                    "own-new-right",
                    "own-new-wrong",
                    "own-new-consequence",
                    "own-new-explanation",
                ]
                .map(|key| say(key, &[]));
                let block = format!(
                    "```ask\n{question}\n+ {right}\n- {wrong}\n> {consequence}\n= {explanation}\n```"
                );
                self.insert_at(editor.caret_line, &block, 1);
            }
            EditorAction::GoToError => self.select_line(editor.error_line.unwrap_or(editor.caret_line)),
        }
    }

    /// Inserts a block and selects one of its lines, counted from 0, so that typing replaces it.
    fn insert_at(&mut self, line: usize, block: &str, selected: usize) {
        let source = self.source_split_at_stop(line);
        let (source, first_line) =
            insert_block(source.as_deref().unwrap_or(&self.author.source), line, block);
        self.handle_editor_action(&AuthorAction::Edit(source.into()));
        self.select_line(first_line + selected);
    }

    /// If the current stop is in the middle of `line`, returns the source with that line split there.
    fn source_split_at_stop(&self, line: usize) -> Option<String> {
        let page = self.page.shown_lesson()?;
        let lines = &self.editor.stop_lines;
        let is_within =
            lines.get(page.stop..page.stop + 2) == Some(&[line; 2]) && self.author.mistake.is_empty();
        let done = lines.iter().take(page.stop + 1).filter(|other| **other == line).count();
        let source = split_line(&self.author.source, line, done).filter(|_| is_within)?;
        let (played, _) = PlayedLesson::play(self.catalogue, OWN, &source).ok()?;
        (played.run.events == page.played.run.events).then_some(source)
    }

    fn select_line(&mut self, line: usize) {
        let editor = &mut self.editor;
        editor.selections += 1;
        let serial = editor.selections;
        self.move_caret(line, Some(Selection { serial }));
    }

    /// Places the caret, and goes to the last stop at or before its line.
    fn move_caret(&mut self, line: usize, selection: Option<Selection>) {
        let lines = Rc::clone(&self.editor.stop_lines);
        let Page::Lesson(page) = &mut self.page else { return };
        let stop = lines.iter().rposition(|start| *start <= line).unwrap_or(0);
        // A line may have several stops. Moving within it does not choose among them.
        if self.author.mistake.is_empty() && stop != page.stop && lines.get(page.stop) != Some(&line) {
            page.session.is_playing = false;
            page.go(stop);
        }
        let stop = page.stop;
        self.editor.caret = Some(Caret { line, stop, selection });
    }
}
