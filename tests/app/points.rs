//! A student's points survive reloads, the browser's history and other tabs. Only an explicit choice gives one up.

use crate::common::seeds;
use crate::common::student::hear;
use crate::common::student::{Student, act, at, at_task, make, page};
use app::homework::{self, AnswerKey, HandIn};
use app::{
    AppState, CourseAction, Jump, Navigation, Playback, Progress, Quiz, Reading, Request, Scores, Simulation,
    TaskAction, TaskStatus, Work,
};
use paxoscope::lesson::Catalogue;
use proptest::prelude::RngExt;
use proptest::test_runner::{RngAlgorithm, TestRng};

/// A tab, and the scores that it last loaded or saved.
struct Tab {
    state: AppState,
    base: Scores,
}

/// The tabs of a browser and their shared storage, connected as in the page.
#[derive(Default)]
struct Browser {
    /// The first is in front.
    tabs: Vec<Tab>,
    scores: Scores,
    progress: Progress,
    runs: String,
}

impl Browser {
    fn open(&mut self, address: &str) {
        let mut state = AppState::new(self.progress.clone());
        state.handle(CourseAction::Restore(self.scores.clone()));
        state.take_up(&self.runs);
        state.handle(Navigation::Arrive(address.to_owned()));
        self.tabs.insert(0, Tab { state, base: self.scores.clone() });
        self.tabs.truncate(2);
    }

    fn front(&mut self) -> &mut AppState {
        &mut self.tabs[0].state
    }

    fn save(&mut self, index: usize) {
        let tab = &mut self.tabs[index];
        self.scores = Scores::from_json(&tab.state.scores().merge(&tab.base, &self.scores).to_json());
        tab.base = Scores::clone(tab.state.scores());
        self.progress = tab.state.progress.merge(&Progress::default(), &self.progress);
    }

    /// Saves the front tab, and tells the other one.
    fn synchronize(&mut self) {
        self.save(0);
        self.runs = self.tabs[0].state.to_save().unwrap_or_default();
        if let Some(other) = self.tabs.get_mut(1) {
            other.base = self.scores.clone();
            hear(&mut other.state, Work::Scores, &self.scores.to_json());
            self.save(1);
        }
    }

    /// Does something that has nothing to do with the answers.
    fn wander(&mut self, rng: &mut TestRng, visited: &[String]) {
        let address = self.front().address();
        let recent = &visited[visited.len().saturating_sub(rng.random_range(1..=4))];
        match rng.random_range(0..=7) {
            0 => {
                self.tabs.remove(0);
                self.open(&address);
            }
            1 => self.open(&address),
            2 => self.tabs.reverse(),
            3 => self.front().handle_input(Navigation::Arrive(recent.clone())),
            4 => {
                let away = if rng.random_range(0..=1) == 0 { "#/learn" } else { recent };
                self.front().handle_input(Navigation::Arrive(away.to_owned()));
                self.front().handle_input(Navigation::Arrive(address));
            }
            5 => self.front().handle_input(Jump::Back),
            6 => self.front().handle_input(Playback::Undo),
            _ if self.front().has_point_at_stake() => self.front().handle_input(Playback::Step),
            _ => {}
        }
    }
}

/// The numbers of right first and latest answers that `grade` finds in a lesson.
fn graded(key: &AnswerKey, state: &mut AppState, slug: &str) -> [usize; 2] {
    state.handle(CourseAction::Identify(homework::Student::new("Ada", "1")));
    state.handle(CourseAction::Download("2027-01-15T10:00:00.000Z".to_owned()));
    let file =
        HandIn::parse(&state.requests.finished().last().expect("a download").text).expect("a hand-in file");
    let index = key.lessons().iter().position(|lesson| lesson.slug == slug).expect("a graded lesson");
    let marks: Vec<_> = key.mark(&file).lessons.remove(index).into_iter().flatten().collect();
    [marks.iter().filter(|mark| mark.first).count(), marks.iter().filter(|mark| mark.latest).count()]
}

#[test]
fn right_answers_get_full_marks_whatever_comes_between_them() {
    let key = AnswerKey::new(None).expect("the course plays");
    for seed in seeds::of(0..240) {
        let lesson = &key.lessons()[usize::try_from(seed).unwrap() % key.lessons().len()];
        let mut rng = TestRng::from_seed(RngAlgorithm::ChaCha, &seed.to_le_bytes().repeat(4));
        let mut browser = Browser::default();
        browser.open(&format!("#/lesson/{}", lesson.slug));
        let mut visited = Vec::new();
        while !browser.front().lesson_score().expect("a score").is_complete() {
            visited.push(browser.front().address());
            let is_lost = page(browser.front()).played.lesson.slug != lesson.slug || visited.len() > 2_000;
            assert!(!is_lost, "seed {seed} has left a point behind: {:?}", browser.scores);
            if rng.random_range(0..=3) == 0 {
                browser.wander(&mut rng, &visited);
            } else {
                act(browser.front(), Student::Diligent);
            }
            browser.synchronize();
        }
        browser.open(&format!("#/lesson/{}", lesson.slug));
        for Tab { state, .. } in &mut browser.tabs {
            assert!(state.first_lesson_score().is_some_and(app::Score::is_complete), "seed {seed}");
            assert!(state.progress.lessons.get(lesson.slug).is_some_and(|it| it.is_done), "seed {seed}");
            assert_eq!(graded(&key, state, lesson.slug), [lesson.items.len(); 2], "seed {seed}");
        }
    }
}

#[test]
fn stepping_stops_at_an_untried_question_or_task_and_says_why() {
    let forward: [Request; 3] =
        [Playback::Step.into(), Playback::Play.into(), Playback::RunTo(app::Goal::Decision).into()];
    for mut state in [at("#/lesson/course-problem/9"), at_task("phases")] {
        for _ in 0..5 {
            state.handle_input(Playback::Step);
        }
        let address = state.address();
        for request in &forward {
            state.handle_input(request.clone());
            state.handle_input(Playback::Tick);
            assert!(
                state.notice.as_deref().is_some_and(|notice| notice.contains("counts as missed")),
                "{request:?}"
            );
            assert_eq!((state.address(), state.lesson_score().unwrap().missed), (address.clone(), 0));
        }
        state.handle_input(Quiz::Skip);
        assert_eq!(state.lesson_score().unwrap().missed, 1);
        assert!(!state.has_point_at_stake() && state.notice.is_none());
    }
}

#[test]
fn presenter_steps_past_questions() {
    let mut state = at("#/lesson/course-problem");
    state.handle(app::PresentationAction::Present);
    for _ in 0..80 {
        state.handle_input(Playback::Step);
    }
    assert_ne!(page(&state).played.lesson.slug, "course-problem");
}

#[test]
fn link_into_a_solution_earns_nothing() {
    let mut shown = at_task("phases");
    shown.handle(TaskAction::Show);
    let mut state = at(&shown.address());
    make(&mut state, "P2>A2 prepare; P2>A3 prepare");
    assert_eq!((state.task().unwrap().status, state.lesson_score().unwrap().passed), (TaskStatus::Shown, 0));
}

#[test]
fn wrong_answer_after_a_right_one_keeps_the_point() {
    let mut first = at("#/lesson/course-phases/15");
    act(&mut first, Student::Diligent);
    let mut second = at("#/lesson/course-phases/15");
    let mut unaware = second.clone();
    hear(&mut second, Work::Scores, &first.scores().to_json());
    for state in [&mut second, &mut unaware] {
        state.handle(Simulation::Choose(1));
        let stored = state.scores().merge(&Scores::default(), first.scores());
        state.handle(CourseAction::Restore(stored));
        assert_eq!(state.lesson_score().unwrap().passed, 1);
        assert_eq!(graded(&AnswerKey::new(None).unwrap(), state, "course-phases")[1], 1);
    }
}

#[test]
fn stored_full_marks_finish_a_lesson() {
    let mut state = at("#/learn");
    let stored = r#"{"lessons":{"course-phases":{"0":"passed","1":"passed","2":"passed","3":"passed"},"course-duel":{"0":"passed"}}}"#;
    state.handle(CourseAction::Restore(Scores::from_json(stored)));
    let done = state
        .progress
        .learning_path(Catalogue::default())
        .into_iter()
        .filter(|lesson| lesson.reading == Reading::Done);
    assert_eq!(done.map(|lesson| lesson.entry.slug).collect::<Vec<_>>(), ["course-phases"]);
}
