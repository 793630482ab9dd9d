//! Handles selection, dialogs and the other changes to what is shown.

use crate::{
    AppState, DialogKind, FIRST_LESSON, KeyHint, ListEntry, Locale, LocaleSource, PreferenceChange, Problem,
    Route, ViewChange,
};
use protocol::NodeId;
use scene::Target;
use text::{current_language, languages, set_language};

impl AppState {
    pub(crate) fn change_view(&mut self, change: ViewChange) {
        match change {
            ViewChange::Highlight(target) => self.highlight = target,
            ViewChange::Select(target) => self.select(target, false),
            ViewChange::SelectInDiagram(target) => self.select(Some(target), true),
            ViewChange::Inspect(node) => {
                self.select(Some(Target::Node(node)), false);
                self.layout.is_inspector_open = true;
                self.layout.is_menu_closed = true;
            }
            ViewChange::ShowKeyHint(hint) => self.show_key_hint(hint),
            ViewChange::ToggleTable => self.toggle_table_view(),
            ViewChange::ToggleDialog(dialog) => {
                self.dialog = (self.dialog != Some(dialog)).then_some(dialog);
            }
            ViewChange::Tour(is_wanted) => self.set_tour(is_wanted),
            ViewChange::ShowError(problem) => self.problem = Some(problem),
            // One of the modes has taken `Close`, and every input dismisses the messages.
            ViewChange::Close | ViewChange::Dismiss => {}
            ViewChange::FocusSearch => self.asked_to_search += 1,
            ViewChange::Search(text) => self.search_query = text,
            ViewChange::Resize(size) => self.stage_size = size,
            ViewChange::NextRound(row) => self.round_bar.rows.turn(row),
            ViewChange::ResizeScreen(size) => self.slides.screen = size,
        }
    }

    fn select(&mut self, target: Option<Target>, is_in_diagram: bool) {
        self.time.has_menu = is_in_diagram;
        self.layout.is_inspector_open = false;
        self.layout.is_menu_closed = false;
        self.page.with_session(|session| session.selection = target.filter(|target| session.has(*target)));
    }

    /// Whether the reader follows *Paxos in 30 minutes*.
    pub fn is_in_introduction(&self) -> bool {
        self.player().is_some_and(|player| player.minutes_left().is_some())
    }

    /// The results for the text in the question box, or `None` if that is empty.
    pub fn search_results(&self) -> Option<Vec<ListEntry>> {
        (!self.search_query.trim().is_empty()).then(|| crate::search(self.catalogue, &self.search_query))
    }

    /// The node whose full state the user has asked for.
    pub fn inspected_node(&self) -> Option<NodeId> {
        match self.marks().selected? {
            Target::Node(node) if self.layout().is_inspector_open => Some(node),
            _ => None,
        }
    }

    pub(crate) fn show_key_hint(&mut self, hint: KeyHint) {
        self.key_hint = Some(hint);
        self.key_hint_count += 1;
    }

    /// The hint for the last key, and a number that tells it from an earlier hint with the same text.
    pub fn key_hint(&self) -> Option<(KeyHint, u32)> {
        Some((self.key_hint?, self.key_hint_count))
    }

    pub(crate) fn change_preference(&mut self, change: PreferenceChange) {
        match change {
            PreferenceChange::NextTheme => self.progress.theme = self.progress.theme.next(),
            PreferenceChange::ToggleShortcuts => self.progress.lacks_letters ^= true,
            PreferenceChange::Language(tag, source) => self.set_language(&tag, source),
            PreferenceChange::Restore(progress) => self.progress = progress,
        }
    }

    /// Restarts the tour from any page, or ends it permanently.
    pub(crate) fn set_tour(&mut self, is_wanted: bool) {
        self.progress.has_toured = !is_wanted;
        self.is_touring = false;
        self.layout.is_duel_guided = false;
        if is_wanted {
            self.dialog = self.dialog.filter(|dialog| *dialog != DialogKind::Help);
            self.go(&Route::Lesson { slug: FIRST_LESSON.to_owned(), stop: 0 });
        }
    }

    /// Switches the language. More specific tags, such as `de-AT`, are accepted.
    pub(crate) fn set_language(&mut self, tag: &str, by: LocaleSource) {
        let general = tag.split('-').next().unwrap_or_default();
        let Some(language) = languages().find(|language| language.tag.eq_ignore_ascii_case(general)) else {
            return;
        };
        self.locale = Locale { wanted: language.tag, by };
        if language.tag != current_language() && set_language(language.tag) {
            self.retranslate();
        }
    }

    /// Regenerates the text stored in the state. All other text is translated at render time.
    fn retranslate(&mut self) {
        if self.problem.as_ref().is_some_and(Problem::has_localized_text) {
            self.problem = None;
        }
        if !self.author.mistake.is_empty() {
            self.play_draft(None);
        }
        self.translate_prediction();
    }

    /// Switches the stage and the diagram between pictures and their text forms: a table and a list of steps.
    pub(crate) fn toggle_table_view(&mut self) {
        self.progress.reads_tables = !self.progress.reads_tables;
        self.time.show_as_text(self.progress.reads_tables);
    }
}
