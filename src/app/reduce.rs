//! The reducer, through which every change to the application state passes.

use super::catalogue::section::{Section, redirect};
use super::{Action, AppState, Intent, Page, Problem, Sandbox, Session};
use crate::lesson::Item;
use crate::protocol::Setup;
use crate::scene::erratum_notice;
use crate::scene::{Target, Verb, offers};
use crate::share::{OWN, Route, parse_route};
use crate::sim::{Event, Schedule};
use crate::text::Terms;
use std::rc::Rc;

impl AppState {
    /// Applies an action. An action that fails sets a [`Problem`] and changes nothing else.
    pub fn reduce(&mut self, action: Action) {
        if action.is_ignored() {
            return;
        }
        if let Action::Arrive(hash) = &action {
            return self.open_url(hash);
        }
        let is_check = matches!(action, Action::Check(_));
        let is_step = Self::is_step(&action);
        // A storage failure persists but is reported only once, so it stays until the user closes it.
        if action.dismisses_error() && self.problem != Some(Problem::NotKept) {
            self.problem = None;
        }
        if self.unblank_screen(&action) {
            return;
        }
        if self.undo_run_to(&action) {
            return self.record_progress();
        }
        match action {
            Action::Go(route) => self.go(&route),
            Action::AskToSearch => self.asked_to_search += 1,
            Action::Search(text) => self.wanted = text,
            Action::Fail(problem) => self.problem = Some(problem),
            Action::NextTheme => self.progress.theme = self.progress.theme.next(),
            Action::Letters => self.progress.lacks_letters = !self.progress.lacks_letters,
            Action::Toggle(dialog) => self.sheet = (self.sheet != Some(dialog)).then_some(dialog),
            Action::OpenText(text) => self.open_text(&text),
            Action::Tools(action) => self.handle_tools_action(&action),
            Action::Check(action) => self.check(&action),
            Action::Speak(tag, by) => self.set_language(&tag, by),
            Action::Close => self.close(),
            Action::Highlight(target) => self.highlight = target,
            Action::Resize(size) => self.stage_size = size,
            Action::Restore(progress) => self.progress = progress,
            Action::Tour(is_wanted) => self.set_tour(is_wanted),
            Action::Table => self.toggle_table_view(),
            Action::Know(node) => self.with_session(|session| session.ask(node)),
            Action::Time(change) => self.change_time_view(change),
            Action::Faster => self.speed = (self.speed + 1).min(Self::SPEED_MAX),
            Action::Slower => self.speed = (self.speed - 1).max(Self::SPEED_MIN),
            Action::Explore => self.explore(),
            Action::Return => self.return_to_lesson(),
            Action::Rebuild(setup) => self.rebuild(setup),
            Action::Climb { is_above } => self.climb(is_above),
            Action::KeepDuelling => self.keep_duelling(),
            Action::Answer { item, choice } => self.answer(item, choice),
            Action::Hands { item: Some(item), choice, by } => self.count_hands(item, choice, by),
            Action::Hands { item: None, choice, by } => self.count_prediction_hands(choice, by),
            Action::Guess => self.toggle_prediction(),
            Action::Author(action) => self.handle_editor_action(&action),
            Action::Hall(action) => self.present(action),
            Action::Choose(number) => self.choose(number),
            Action::Do(event) => self.act(&event),
            Action::Act(verb, target) => self.act_on(verb, target),
            Action::RunTo(goal) => self.run_to(&goal),
            Action::RunToTyped(text) => self.run_to_typed(&text),
            Action::Runs(change) => self.change_runs(&change),
            other => self.move_with_undo(other),
        }
        self.after_change(is_step, is_check);
    }

    fn open_url(&mut self, hash: &str) {
        if let Some(section) = Section::parse(hash) {
            self.apply(Intent::Open(section));
        } else if let Some(action) = redirect(hash) {
            self.reduce(Action::Check(action));
        } else {
            self.reduce(
                parse_route(hash).map_or_else(|error| Action::Fail(Problem::Route(error)), Action::Go),
            );
        }
    }

    /// Updates the state that is derived from the run.
    pub(super) fn after_change(&mut self, is_step: bool, is_check: bool) {
        self.translate_lesson();
        self.apply_terms();
        self.fit_checker();
        self.update_prediction(is_step);
        self.forget_lost_requests();
        self.record_progress();
        self.follow_tour();
        self.update_challenge(is_check);
        self.scroll_diagram();
    }

    pub(super) fn move_or_select(&mut self, action: Action) {
        let is_tick = matches!(action, Action::Tick);
        match action {
            Action::Step | Action::Tick => self.step(is_tick),
            Action::Play => self.play(),
            Action::Select(target) => self.select(target, false),
            Action::SelectInDiagram(target) => self.select(Some(target), true),
            Action::SetPlayer(player) => self.with_session(|session| {
                session.player = player;
                session.history.leave_line();
            }),
            Action::Undo => self.undo(),
            Action::Redo => self.redo(),
            Action::Travel(moment) => self.move_cursor(|session| {
                session.history.remember();
                session.history.travel(moment);
            }),
            Action::TravelTo(place) => self.move_cursor(|session| {
                session.history.remember();
                session.seek(place);
            }),
            Action::Back => {
                self.move_on_branch(&action);
                while self.is_inside_round() {
                    self.move_on_branch(&action);
                }
            }
            other => self.move_on_branch(&other),
        }
    }

    fn select(&mut self, target: Option<Target>, is_in_diagram: bool) {
        self.time.has_menu = is_in_diagram;
        self.time.layout.is_menu_closed = false;
        self.with_session(|session| session.selection = target.filter(|target| session.has(*target)));
    }

    /// Handles the playback controls. Each one pauses playback.
    fn move_on_branch(&mut self, action: &Action) {
        self.pause();
        if matches!(action, Action::Back) && self.open_adjacent_lesson(false) {
            return;
        }
        match (&mut self.page, action) {
            (Page::Lesson(page), Action::Back) => page.back(),
            (Page::Lesson(page), Action::Part(part)) => page.go(page.first_stop(*part)),
            (Page::Lesson(page), Action::NextPart) => {
                let part = page.at().part + 1;
                if part < page.course.lesson.parts.len() {
                    page.go(page.first_stop(part));
                }
            }
            (Page::Lesson(page), Action::PreviousPart) => {
                let start = page.first_stop(page.at().part);
                let is_at_start = page.stop == start && page.is_on_path();
                page.go(if is_at_start { page.first_stop(page.at().part.saturating_sub(1)) } else { start });
            }
            (Page::Lesson(page), Action::First) if page.is_on_path() => page.go(0),
            (Page::Lesson(page), Action::Last) if page.is_on_path() => page.go(usize::MAX),
            (Page::Lesson(page), Action::Seek(stop)) if page.is_on_path() => page.go(*stop),
            (_, Action::Back) => self.seek(|position, _| position.saturating_sub(1)),
            (_, Action::First) => self.seek(|_, _| 0),
            (_, Action::Last) => self.seek(|_, length| length),
            (_, Action::Seek(place)) => self.seek(|_, _| *place),
            _ => {}
        }
    }

    fn seek(&mut self, place: impl Fn(usize, usize) -> usize) {
        self.move_cursor(|session| {
            let position = place(session.history.position(), session.history.line().len() - 1);
            session.seek(position);
        });
    }

    pub(super) fn with_session(&mut self, change: impl FnOnce(&mut Session)) {
        if let Some(session) = self.session_mut() {
            change(session);
        }
    }

    /// Applies a change to the cursor, then updates a lesson's stop to match.
    pub(super) fn move_cursor(&mut self, change: impl FnOnce(&mut Session)) {
        self.pause();
        self.with_session(|session| {
            change(session);
            session.drop_stale_selection();
        });
        if let Page::Lesson(page) = &mut self.page {
            page.follow_cursor();
        }
    }

    pub(super) fn pause(&mut self) {
        self.with_session(|session| session.is_playing = false);
    }

    pub(super) fn go(&mut self, route: &Route) {
        if *route == Route::Home {
            self.kept.section = Section::Front;
        }
        if *route == self.route() {
            return;
        }
        let Some(route) = &self.open_custom_lesson(route) else { return };
        self.shelf.load_for(route);
        // Within an open lesson only the stop changes, so the user's branches are kept.
        if let (Page::Lesson(page), Route::Lesson { slug, stop }) = (&mut self.page, route)
            && page.course.lesson.slug == *slug
            && *stop <= page.course.last_stop()
        {
            page.go(*stop);
            return;
        }
        match self.restore_page(route).map_or_else(|| self.open(route), Ok) {
            Ok(page) => {
                self.save_open_run();
                let left = std::mem::replace(&mut self.page, page);
                // A run opened from a lesson, such as the consequence of an answer, links back to that lesson.
                if let (Page::Sandbox(sandbox), Page::Lesson(lesson)) = (&mut self.page, &left)
                    && matches!(route, Route::Run(_))
                    && sandbox.origin.is_none()
                {
                    sandbox.origin = Some(Rc::new(lesson.clone()));
                }
                self.open_companion(&left);
                self.kept.put(left);
                let notice = if let Route::Run(run) = route { erratum_notice(&run.setup) } else { None };
                self.problem = notice.map(|notice| Problem::Refused(notice.into()));
                self.sheet = None;
                self.guess = None;
            }
            Err(problem) => self.problem = Some(problem),
        }
    }

    fn close(&mut self) {
        if self.sheet.is_some() {
            self.sheet = None;
        } else if self.tour().is_some() {
            self.set_tour(false);
        } else if self.problem.is_some() {
            self.problem = None;
        } else if self.guess.is_some() {
            self.guess = None;
        } else if self.session().is_some_and(|session| session.selection.is_some()) {
            self.with_session(|session| session.selection = None);
        } else if !self.close_in_presentation() {
            self.wanted.clear();
            self.close_panel();
        }
    }

    fn step(&mut self, is_tick: bool) {
        if !is_tick {
            self.pause();
            if self.open_adjacent_lesson(true) {
                return;
            }
        }
        if self.guess.is_some()
            && let Some(event) = self.prediction_event()
        {
            return self.act(&event);
        }
        // Playback waits at an unanswered question.
        let waits = matches!(&self.page, Page::Lesson(page) if is_tick && page.waits_for_answer());
        let has_stepped = !waits && self.page.step();
        while has_stepped && self.is_inside_round() && self.page.step() {}
        // Playback pauses at the step that decides a question, so that the user sees it.
        let has_decided = matches!(&self.page, Page::Lesson(page) if is_tick && page.has_just_decided());
        if !has_stepped || has_decided || is_tick && self.is_at_finding() {
            self.pause();
        }
    }

    fn play(&mut self) {
        self.with_session(|session| {
            session.is_playing = !session.is_playing;
            if session.is_playing {
                session.history.remember();
            }
        });
    }

    pub(super) fn act(&mut self, event: &Event) {
        self.pause();
        let check = self.session().map_or(Ok(()), |session| session.history.world().check(event));
        if let Err(reason) = check {
            self.problem = Some(Problem::NotEnabled(reason));
            return;
        }
        self.with_session(|session| session.history.remember());
        let result = match &mut self.page {
            Page::Lesson(page) => page.act(event),
            page => page.session_mut().map_or(Ok(()), |session| session.act(event)),
        };
        self.time.layout.is_menu_closed = matches!(event, Event::Act(..) | Event::Fire(..));
        self.problem = result.err().map(Problem::NotEnabled);
    }

    fn act_on(&mut self, verb: Verb, target: Option<Target>) {
        let Some(session) = self.session() else { return };
        let Some(target) = target.or(session.selection).filter(|target| session.has(*target)) else { return };
        if let Some(offer) = offers(&session.view(), target).into_iter().find(|offer| offer.verb == verb) {
            self.act(&offer.event);
        }
    }

    fn choose(&mut self, number: usize) {
        let Some(index) = number.checked_sub(1) else { return };
        if self.answer_prediction(index) {
            return;
        }
        if let Page::Lesson(page) = &self.page
            && let Some((item, _)) = page.open_question()
        {
            return self.answer(item, index);
        }
        // An extra digit press must leave the answered question on screen, including in a presentation.
        if self.current_question().is_some() {
            return;
        }
        let event = self.session().and_then(|session| {
            let world = session.history.world();
            world.progress().into_iter().nth(index).map(|event| world.with_unused_ballot(event))
        });
        if let Some(event) = event {
            self.act(&event);
        }
    }

    fn answer(&mut self, item: usize, choice: usize) {
        let Page::Lesson(page) = &mut self.page else { return };
        let Some(Item::Ask(question)) = page.visible().get(item) else { return };
        let is_open = page.answer(item).is_none() && !page.is_settled(item);
        if choice >= question.choices.len() || !is_open {
            return;
        }
        let part = page.at().part;
        page.answers.get_or_insert((part, item), choice);
        // The run decides whether the answer is correct, so play until it does.
        if page.is_undecided(item) && page.is_on_path() {
            page.session.history.remember();
            page.step();
            page.session.is_playing = page.is_undecided(item);
        }
    }

    /// Opens the lesson's current state in the sandbox, with the earlier steps but not the later ones.
    pub(super) fn explore(&mut self) {
        self.save_open_run();
        let Page::Lesson(page) = &self.page else { return };
        let mut origin = page.clone();
        origin.session.is_playing = false;
        let history = page.session.history.until_cursor();
        let session = Session::with_history(history, page.session.terms);
        // Other users do not have a custom lesson, so the URL carries the run instead.
        let link = (page.course.lesson.slug == OWN).then(|| Box::new(session.run()));
        self.page = Page::Sandbox(Sandbox { link, ..Sandbox::new(session, Some(Rc::new(origin))) });
    }

    fn return_to_lesson(&mut self) {
        self.save_open_run();
        match &mut self.page {
            Page::Lesson(page) => {
                page.session.is_playing = false;
                page.session.player = Schedule::InOrder;
                page.go(page.stop);
            }
            Page::Sandbox(sandbox) => {
                if let Some(origin) = sandbox.origin.take() {
                    let mut page = super::LessonPage::clone(&origin);
                    page.go(page.stop);
                    self.page = Page::Lesson(page);
                    // Another custom lesson may have been loaded since, in which case this one is parsed again.
                    if let Some(route) = self.custom_lesson_route() {
                        self.go(&route);
                    }
                }
            }
            _ => {}
        }
    }

    fn rebuild(&mut self, setup: Setup) {
        self.save_open_run();
        if let Page::Sandbox(sandbox) = &mut self.page {
            sandbox.session.is_playing = false;
            let previous = Some(Rc::new(sandbox.clone()));
            let player = sandbox.session.player.clone();
            let terms = Terms::usual(&setup);
            let session = Session { player, ..Session::new(Rc::new(setup), terms) };
            *sandbox = Sandbox { previous, ..Sandbox::new(session, None) };
        }
    }

    /// Starts the duel. A lesson moves to the sandbox first, because the duel departs from its script.
    fn keep_duelling(&mut self) {
        let is_possible = |session: &Session| Schedule::Duel.next(session.history.world()).is_some();
        if !self.session().is_some_and(is_possible) {
            self.problem = Some(Problem::NoDuel);
            return;
        }
        self.explore();
        self.with_session(|session| {
            session.history.remember();
            session.history.leave_line();
            session.player = Schedule::Duel;
            session.is_playing = true;
        });
    }
}
