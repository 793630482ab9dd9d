//! Per-tab state that survives a reload, besides the saved runs: the slide, live runs, hand counts, the active challenge
//! and the open custom lesson.

use super::restore::merge_branches;
use crate::lecture::{LectureRoute, Lectures};
use crate::{AppState, CHALLENGES, ExportFormat, LessonPage, Page, Route, Sandbox, Section, Session};
use lesson::share::{OWN, OwnPlace};
use scene::Target;
use serde::{Deserialize, Serialize};
use sim::{MomentId, MsgId};
use std::rc::Rc;

/// The most moments of a run that a tab keeps only to return to its own branch.
const SHORT_RUN_MAX: usize = 2_000;

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Tab {
    lessons: Vec<LessonHands>,
    question: Option<QuestionHands>,
    challenge: Option<String>,
    exploration: Option<Exploration>,
    #[serde(skip_serializing_if = "Option::is_none")]
    lecture: Option<LecturePlace>,
    /// The address of a lecture's outline, with the notes that the address bar lacks.
    #[serde(skip_serializing_if = "Option::is_none")]
    outline: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    run: Option<OpenRun>,
}

/// A run from a file or a link. Its address leads to an empty sandbox, or to the link's own step.
#[derive(Serialize, Deserialize)]
struct OpenRun {
    address: String,
    packed: String,
    is_imported: bool,
}

/// The slide of a running lecture. The address bar lags behind it, lacks the notes, and shows another page during a detour.
#[derive(Serialize, Deserialize)]
struct LecturePlace {
    slide: String,
    /// The packed run of a live sandbox.
    run: Option<String>,
    /// The stage of a construction that this sandbox runs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    attempt: Option<usize>,
    /// The packed runs of the other live sandboxes, by item.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    other_runs: Vec<(usize, String)>,
}

/// The place in a sandbox that was opened from a custom lesson. Its address holds only the lesson's steps.
#[derive(Serialize, Deserialize)]
struct Exploration {
    address: String,
    stop: usize,
    cursor: u32,
    end: u32,
}

/// The custom lesson of a tab. Its address does not hold it if it is long or has errors.
#[derive(Serialize, Deserialize)]
struct CustomLesson {
    source: String,
    is_editing: bool,
    file_name: Option<String>,
}

#[derive(Serialize, Deserialize)]
struct LessonHands {
    slug: String,
    /// The encoded source, which distinguishes custom lessons.
    code: String,
    /// The counts by part, item and choice.
    hands: Vec<((usize, usize, usize), u16)>,
}

/// The hand counts for an open prediction question.
#[derive(Serialize, Deserialize)]
struct QuestionHands {
    address: String,
    moment: u32,
    message: Option<u32>,
    hands: Vec<u16>,
}

impl AppState {
    /// Serializes the tab's state for [`AppState::restore_tab`].
    pub fn tab_state(&self) -> String {
        self.tab_state_with(|session| session.packed(ExportFormat::Run))
    }

    /// Changes whenever the tab's state does, apart from its runs, which take long to write.
    pub fn tab_version(&self) -> String {
        self.tab_state_with(|_| String::new())
    }

    fn tab_state_with(&self, pack: fn(&Session) -> String) -> String {
        if let Some(earlier) = self.lectures.tab.as_ref().filter(|_| self.awaits_lecture()) {
            return earlier.clone();
        }
        let pages = self.kept.pages().iter().chain([&self.page]).filter_map(Page::lesson);
        let lessons = pages.filter(|page| !page.hands.is_empty()).map(|page| LessonHands {
            slug: page.played.lesson.slug.clone(),
            code: page.played.code.to_string(),
            hands: page.hands.iter().map(|(place, count)| (*place, *count)).collect(),
        });
        let open =
            self.guess.as_ref().filter(|guess| !guess.is_told && guess.hands.iter().any(|&count| count > 0));
        let question = open.zip(self.session()).map(|(guess, session)| QuestionHands {
            address: self.address(),
            moment: session.history.cursor().0,
            message: guess.prediction.event.message().map(|id| id.0),
            hands: guess.hands.clone(),
        });
        // After a reload, a solution that the search found would count as the student's own.
        let challenge = self
            .active_challenge()
            .filter(|run| !run.is_found())
            .map(|run| run.taken_up.challenge.key.to_owned());
        serde_json::to_string(&Tab {
            lessons: lessons.collect(),
            question,
            challenge,
            exploration: self.exploration(),
            lecture: self.lecture_place(pack),
            run: self.open_run_to_keep(pack),
            outline: self
                .lecture_route()
                .filter(LectureRoute::is_linked_outline)
                .map(|route| route.to_string()),
        })
        .expect("the tab state is serializable")
    }

    fn open_run_to_keep(&self, pack: fn(&Session) -> String) -> Option<OpenRun> {
        let Page::Sandbox(sandbox) = &self.page else { return None };
        let is_imported = sandbox.is_unmodified_import();
        let has_own_keeper =
            self.shown_lecture().is_some() || self.is_in_what_if() || self.page.script().is_some();
        // The saved runs have this one too, but not which of their branches is this tab's. A long one is not packed twice.
        let is_short_run = self.page.has_changes() && sandbox.session.history.len() <= SHORT_RUN_MAX;
        ((is_imported || sandbox.link.is_some() || is_short_run) && !has_own_keeper).then(|| OpenRun {
            address: self.page.route().to_string(),
            packed: pack(&sandbox.session),
            is_imported,
        })
    }

    /// Returns to the run and step that a tab showed before a reload. Call it after the address has been opened.
    pub fn restore_open_run(&mut self, tab: &str) {
        let run = serde_json::from_str::<Tab>(tab).ok().and_then(|tab| tab.run);
        let Some(run) = run.filter(|run| run.address == self.page.route().to_string()) else { return };
        let Some(mut session) = Session::unpack(&run.packed) else { return };
        if run.is_imported {
            self.open_run(Sandbox::imported(session));
        } else if let Page::Sandbox(sandbox) = &mut self.page {
            // Other tabs may have added branches.
            merge_branches(&mut session.history, &sandbox.session.history);
            sandbox.session = session;
        }
    }

    fn lecture_place(&self, pack: fn(&Session) -> String) -> Option<LecturePlace> {
        let attempt = self.lectures.open_attempt(self.context()).map(|attempt| attempt.stage);
        let kept = self.player()?.kept_page().filter(|page| page.has_changes());
        let live = attempt.map(|_| &self.page).or(kept);
        let session = live.and_then(Page::session);
        let other_runs = self.player()?.other_live_runs();
        let other_runs = other_runs.map(|(item, session)| (item, pack(session)));
        Some(LecturePlace {
            slide: self.player()?.private_address(),
            run: session.map(pack),
            attempt,
            other_runs: other_runs.collect(),
        })
    }

    /// The address of the slide or outline that a tab showed before a reload, if it was in a lecture.
    pub fn slide_before_reload(tab: &str) -> Option<String> {
        let tab: Tab = serde_json::from_str(tab).ok()?;
        tab.lecture.map(|place| place.slide).or(tab.outline)
    }

    fn awaits_lecture(&self) -> bool {
        matches!(self.page.section(), Some(Section::Lectures(LectureRoute::Slide(..))))
    }

    fn restore_live_run(&mut self, LecturePlace { slide, run, attempt, other_runs }: LecturePlace) {
        if self.player().is_none_or(|player| player.private_address() != slide) {
            return;
        }
        // Earlier releases stored links.
        let open = |run: &str| match run.parse::<Route>() {
            Ok(Route::Run(run)) => Session::of_run(&run).ok(),
            _ => Session::unpack(run),
        };
        let other_runs = other_runs.iter().filter_map(|(item, run)| Some((*item, open(run)?)));
        let effects = self.lectures.restore_live_runs(other_runs);
        self.perform(effects);
        let session = run.as_deref().and_then(open);
        if let Some(stage) = attempt {
            let effect = self.lectures.begin_attempt(stage, session.map(|session| session.history));
            self.perform(effect);
        } else if let (Some(session), Page::Sandbox(sandbox)) = (session, &mut self.page) {
            sandbox.session = session;
            self.with_context(|lectures: &mut Lectures, context| lectures.bookmark(0, context));
        }
    }

    fn exploration(&self) -> Option<Exploration> {
        let Page::Sandbox(Sandbox { origin: Some(lesson), session, .. }) = &self.page else { return None };
        let cursor = session.history.cursor().0;
        let end = session.history.line().last()?.0;
        (lesson.played.lesson.slug == OWN).then(|| Exploration {
            address: self.address(),
            stop: lesson.stop,
            cursor,
            end,
        })
    }

    fn restore_exploration(&mut self, Exploration { stop, cursor, end, .. }: Exploration) {
        let lesson = self.library().open_lesson(OWN, stop).ok();
        let Page::Sandbox(sandbox) = &mut self.page else { return };
        sandbox.origin = lesson.map(Rc::new);
        for moment in [end, cursor].map(MomentId) {
            if moment.index() < sandbox.session.history.len() {
                sandbox.session.history.travel(moment);
            }
        }
    }

    /// Serializes the tab's custom lesson for [`AppState::restore_custom_lesson`]. It changes only when the source does, or
    /// the editor opens or closes.
    pub fn custom_lesson_state(&self) -> String {
        let lesson = CustomLesson {
            source: self.author.source.to_string(),
            is_editing: self.author.is_open,
            file_name: self.editor.file_name.clone(),
        };
        serde_json::to_string(&lesson).expect("a lesson is serializable")
    }

    /// Loads the custom lesson that the tab had before a reload. Call it before the address is opened.
    pub fn restore_custom_lesson(&mut self, text: &str) {
        if let Ok(CustomLesson { source, is_editing, file_name }) = serde_json::from_str(text)
            && !source.is_empty()
        {
            (self.author.source, self.author.is_open) = (source.into(), is_editing);
            self.editor.file_name = file_name;
            self.load_draft(true);
        }
    }

    /// Returns the address to open after a reload. The URL lags behind the editor, so it may hold an older text.
    pub fn address_after_reload(&self, hash: &str) -> String {
        let stop = match hash.parse::<Route>() {
            Ok(Route::Own(place)) => place.stop,
            Ok(Route::Lesson { slug, stop }) if slug == OWN => stop,
            _ => return hash.to_owned(),
        };
        let Some(course) = self.lesson_cache.played(OWN).filter(|_| self.author.is_open) else {
            return hash.to_owned();
        };
        let stop = stop.min(course.last_stop());
        if course.code.is_empty() || !self.author.mistake.is_empty() {
            Route::Lesson { slug: OWN.to_owned(), stop }
        } else {
            Route::Own(OwnPlace { code: course.code.to_string(), stop })
        }
        .to_string()
    }

    /// Restores counted hands and the challenge in progress. Call it after the address has been opened.
    pub fn restore_tab(&mut self, text: &str) {
        if self.awaits_lecture() {
            self.lectures.tab = Some(text.to_owned());
            return;
        }
        let tab: Tab = serde_json::from_str(text).unwrap_or_default();
        if let Some(place) = tab.lecture {
            self.restore_live_run(place);
        }
        if let Some(exploration) = tab.exploration.filter(|saved| saved.address == self.address()) {
            self.restore_exploration(exploration);
        }
        for lesson in tab.lessons {
            self.restore_hands(lesson);
        }
        if let Some(question) = tab.question.filter(|question| question.address == self.address())
            && let Some(session) =
                self.session_mut().filter(|session| session.history.cursor().0 == question.moment)
        {
            session.selection = question.message.map(|id| Target::Message(MsgId(id)));
            self.toggle_prediction();
            self.page.with_session(|session| session.selection = None);
            if let Some(guess) = self.guess.as_mut().filter(|guess| guess.hands.len() == question.hands.len())
            {
                guess.hands = question.hands;
            }
        }
        if let Some(challenge) =
            CHALLENGES.iter().find(|challenge| Some(challenge.key) == tab.challenge.as_deref())
            && let (Some(setup), Page::Sandbox(sandbox)) = (challenge.setup(), &self.page)
            && setup == **sandbox.session.history.world().setup()
        {
            self.checker.set_challenge(challenge, setup);
            self.apply_terms();
        }
    }

    fn restore_hands(&mut self, LessonHands { slug, code, hands }: LessonHands) {
        let is_match = |page: &LessonPage| page.played.lesson.slug == slug && *page.played.code == *code;
        let hands = hands.into_iter().collect();
        match &mut self.page {
            Page::Lesson(page) if is_match(page) => page.hands = hands,
            Page::Sandbox(Sandbox { origin: Some(page), .. }) if is_match(page) => {
                Rc::make_mut(page).hands = hands;
            }
            _ => {
                if let Some(course) = self.library().load(&slug) {
                    self.kept
                        .put(Page::Lesson(LessonPage { hands, ..LessonPage::new(course, 0) }), &mut self.lab);
                }
            }
        }
    }
}
