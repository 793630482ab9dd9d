//! The lesson editor. Every edit is parsed and played; the last version without errors stays on screen.

use crate::storage::drafts::Drafts;
use crate::{AppState, EditorAction, ExportFormat, LessonPage, Page, PlayedLesson};
use crate::{Problem, Route};
use lesson::editing::stop_lines;
use lesson::public::SpeakerNotes;
use lesson::share::{OWN, OwnPlace, public_source};
use lesson::{LessonError, could_be_repaired, warnings};
use std::rc::Rc;
use text::say;
use tools::drafts;

/// The state of the lesson editor.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Author {
    /// The current source of the open lesson, or an empty string if there is none.
    pub source: Rc<str>,
    /// The error as `line:column: message`, or empty if there is none.
    pub mistake: Rc<str>,
    /// Whether the source is shown beside the lesson.
    pub is_open: bool,
    /// The link to the lesson, if it was requested and the source has not changed since.
    pub link: Option<Rc<str>>,
    /// Whether that link has the notes and comments.
    pub link_has_notes: bool,
    /// All local drafts, newest first, in their storage format.
    pub kept: Rc<str>,
}

impl Author {
    /// Returns the title and source of every local draft, newest first.
    pub fn drafts(&self) -> impl Iterator<Item = (&str, &str)> {
        Drafts::parse(&self.kept).into_iter().map(|draft| (title(draft), draft))
    }

    fn draft_behind(&self, code: &str) -> Option<String> {
        let mut sources = Drafts::parse(&self.kept).into_iter();
        sources.find(|draft| drafts::public_code(draft) == code).map(str::to_owned)
    }
}

/// Formats an error with the lesson's warnings, because a misspelt key is often its cause.
fn describe(error: &LessonError, source: &str) -> String {
    warnings(source)
        .iter()
        .fold(drafts::describe(error, source), |text, warning| format!("{text}\n{warning}"))
}

fn title(draft: &str) -> &str {
    let mut entries = draft.lines().filter_map(|line| line.split_once(':'));
    entries
        .find(|(key, _)| key.eq_ignore_ascii_case("title"))
        .map(|(_, title)| title)
        .or_else(|| draft.lines().find_map(|line| line.strip_prefix("# ")))
        .map_or("…", |title| title.trim().trim_matches('"'))
}

/// An action of the lesson editor.
#[derive(Clone, Debug, PartialEq)]
pub enum AuthorAction {
    /// Records the open run as a lesson with this title.
    Record(Rc<str>),
    /// Replaces the source.
    Edit(Rc<str>),
    /// Resumes editing a draft.
    Resume(Rc<str>),
    /// Opens or closes the editor.
    Toggle,
    /// Downloads the source.
    Save,
    /// Requests a link to the lesson, without its notes and comments.
    Link,
    /// Requests a link that has them too.
    LinkWithNotes,
}

impl AppState {
    /// Handles an action of the editor.
    pub(crate) fn handle_editor_action(&mut self, action: &AuthorAction) {
        match action {
            AuthorAction::Record(title) => {
                // A lesson that the user has only followed keeps its text and questions.
                let followed = self.page.shown_lesson().filter(|page| page.is_on_path());
                if let Some(page) = followed
                    && let Some(entry) = self.catalogue.find(&page.played.lesson.slug)
                {
                    return self.resume_draft(entry.source(), Some(page.stop));
                }
                let Some(session) = self.session() else { return };
                match drafts::record(title, &session.history, session.terms) {
                    Ok(source) => self.resume_draft(&source, Some(0)),
                    Err(reason) => self.problem = Some(Problem::Refused(reason)),
                }
            }
            AuthorAction::Edit(source) => {
                let before = Rc::clone(&self.author.source);
                self.store_draft(source, &before);
                self.play_draft(None);
            }
            AuthorAction::Resume(draft) => self.resume_draft(draft, Some(0)),
            AuthorAction::Toggle => self.author.is_open = !self.author.is_open,
            AuthorAction::Save => {
                let name = self.editor.file_name.clone();
                let name = name.unwrap_or_else(|| ExportFormat::Lesson.file_name(title(&self.author.source)));
                let source = Rc::clone(&self.author.source);
                self.requests.offer(name, source);
            }
            AuthorAction::Link => {
                self.show_link(&public_source(&self.author.source, SpeakerNotes::Omitted), false);
            }
            AuthorAction::LinkWithNotes => self.show_link(&Rc::clone(&self.author.source), true),
        }
    }

    fn show_link(&mut self, source: &str, has_notes: bool) {
        match drafts::link(source) {
            Ok(link) => {
                self.author.link = Some(link.into());
                self.author.link_has_notes = has_notes;
            }
            Err(reason) => self.problem = Some(Problem::Refused(reason)),
        }
    }

    /// Makes `source` the latest draft, replacing the draft `before`.
    fn store_draft(&mut self, source: &str, before: &str) {
        let source = Drafts::storable(source);
        self.author.kept = Drafts::parse(&self.author.kept).replace(before, &source).write().into();
        self.author.source = source.into();
        self.author.link = None;
    }

    fn resume_draft(&mut self, draft: &str, stop: Option<usize>) {
        self.author.is_open = true;
        self.editor.begin_file();
        self.store_draft(draft, "");
        self.play_draft(stop);
        if self.draft_error_line().is_some() {
            self.handle_caret_action(EditorAction::GoToError);
        }
    }

    /// The line of the draft's error, from 1.
    pub fn draft_error_line(&self) -> Option<usize> {
        self.editor.error_line.filter(|_| !self.author.mistake.is_empty())
    }

    /// Plays and shows the current draft. If a `stop` is asked for, a draft with errors opens without its faulty lines.
    pub(crate) fn play_draft(&mut self, stop: Option<usize>) {
        if let Some(played) = self.load_draft(stop.is_some()) {
            self.show_custom_lesson(played, stop);
        } else if !self.is_writing() {
            self.problem = Some(Problem::Refused(self.author.mistake.to_string()));
        }
    }

    /// Plays the current draft and records its error. With `must_play`, a draft with errors plays without its faulty lines.
    pub(crate) fn load_draft(&mut self, must_play: bool) -> Option<Rc<PlayedLesson>> {
        let source = Rc::clone(&self.author.source);
        self.author.mistake = Rc::default();
        let error = match self.load_custom_lesson(&source) {
            Ok(played) => return Some(played),
            Err(error) => error,
        };
        let played =
            must_play.then(|| self.load_custom_lesson(&drafts::without_errors(&source)).ok()).flatten();
        self.author.mistake = describe(&error, &source).into();
        let editor = &mut self.editor;
        (editor.error_line, editor.warnings) = (Some(error.line), Rc::default());
        played
    }

    /// Opens a lesson from a file, or from a link at its `stop`. A file with an error becomes a draft, and opens in the editor.
    pub(crate) fn import_lesson(&mut self, source: &str, stop: Option<usize>) {
        match self.load_custom_lesson(source) {
            Ok(played) => {
                self.author.source = source.into();
                (self.author.mistake, self.author.link) = (Rc::default(), None);
                self.editor.begin_file();
                self.show_custom_lesson(played, stop);
            }
            // A presentation hides the editor, so the class would see the lesson without its faulty lines.
            Err(error) if self.presentation.is_on => {
                let heading = say("problem-faulty-lesson", &[]);
                self.problem = Some(Problem::Refused(format!("{heading}\n{}", describe(&error, source))));
            }
            Err(_) if stop.is_none() && could_be_repaired(source) => self.resume_draft(source, Some(0)),
            Err(error) => self.problem = Some(Problem::Refused(describe(&error, source))),
        }
    }

    /// Returns a shareable route that embeds the open lesson, unless it is built in, has an error or is too long.
    pub(crate) fn custom_lesson_route(&self) -> Option<Route> {
        let Page::Lesson(page) = &self.page else { return None };
        let has_route = !page.played.code.is_empty() && self.author.mistake.is_empty();
        has_route.then(|| Route::Own(OwnPlace { code: page.played.code.to_string(), stop: page.stop }))
    }

    /// Opens the lesson of a route if it is neither built in nor loaded. Otherwise returns the route to follow.
    pub(crate) fn open_custom_lesson(&mut self, route: &Route) -> Option<Route> {
        let played = self.lesson_cache.played(OWN);
        match route {
            Route::Own(place) => {
                let here = Route::Lesson { slug: OWN.to_owned(), stop: place.stop };
                if played.is_some_and(|played| *played.code == *place.code) {
                    return Some(here).filter(|here| *here != self.page.route());
                }
                // In the author's browser, the link leads to the draft, which has the notes.
                let draft = self.author.draft_behind(&place.code);
                match draft.map_or_else(|| drafts::source(&place.code), Ok) {
                    Ok(source) => {
                        self.author.is_open = false;
                        self.import_lesson(&source, Some(place.stop));
                    }
                    Err(reason) => self.problem = Some(Problem::Refused(reason)),
                }
            }
            // A URL without an embedded lesson refers to this tab's lesson if no link can hold it, and else to the latest draft.
            Route::Lesson { slug, stop } if slug == OWN => {
                let is_local =
                    played.is_some_and(|played| played.code.is_empty() || !self.author.mistake.is_empty());
                let draft = self.author.drafts().next().map(|(_, draft)| draft);
                let draft =
                    draft.filter(|draft| !is_local && (played.is_none() || **draft != *self.author.source));
                let last = played.map_or(*stop, |played| played.last_stop());
                let Some(draft) = draft.map(str::to_owned) else {
                    return Some(Route::Lesson { slug: slug.clone(), stop: last.min(*stop) });
                };
                self.resume_draft(&draft, Some(*stop));
            }
            _ => return Some(route.clone()),
        }
        None
    }

    /// Whether the editor is showing a lesson's source.
    pub fn is_writing(&self) -> bool {
        self.author.is_open && matches!(&self.page, Page::Lesson(page) if page.played.lesson.slug == OWN)
    }

    /// Plays a lesson and caches it as the custom one.
    fn load_custom_lesson(&mut self, source: &str) -> Result<Rc<PlayedLesson>, LessonError> {
        let (played, warning) = PlayedLesson::play(self.catalogue, OWN, source)?;
        let code = drafts::public_code(source).into();
        let played = Rc::new(PlayedLesson { code, own_source: source.into(), ..played });
        let warning = warning.iter().map(|problem| drafts::describe(problem, source));
        let editor = &mut self.editor;
        editor.warnings = warning.chain(warnings(source).iter().map(ToString::to_string)).collect();
        editor.stop_lines = stop_lines(source, &played.lesson).into();
        // The open run is saved while the cache still has its lesson.
        self.save_open_run();
        self.lesson_cache.put(Rc::clone(&played));
        Ok(played)
    }

    /// Shows a lesson at `stop`, or else at the current stop.
    fn show_custom_lesson(&mut self, played: Rc<PlayedLesson>, stop: Option<usize>) {
        let warnings = self.editor.warnings.join("\n");
        // While the author types, the editor lists them.
        if !warnings.is_empty() && (stop.is_some() || !self.author.is_open) {
            self.problem = Some(Problem::Warning(warnings));
        }
        let shown = match &self.page {
            Page::Lesson(page) if page.played.lesson.slug == OWN => Some(page.stop),
            _ => None,
        };
        let stop = stop.or(shown).unwrap_or(0).min(played.last_stop());
        // A retained page with this slug belongs to a different lesson.
        drop(self.kept.take(&Route::Lesson { slug: OWN.to_owned(), stop: 0 }));
        let left = std::mem::replace(&mut self.page, Page::Lesson(LessonPage::new(played, stop)));
        // While the author types, the view changes only with the key `beside`.
        let beside = |page: &Page| page.lesson()?.played.lesson.beside();
        if !self.author.is_open || beside(&self.page) != beside(&left) {
            self.open_companion(&left);
        }
        if shown.is_none() {
            self.kept.put(left, &mut self.lab);
            self.dialog = None;
        }
    }
}
