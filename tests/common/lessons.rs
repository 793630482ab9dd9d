//! Plays lessons and returns their histories.

use paxoscope::lesson::{Lesson, library, parse, run};
use paxoscope::scene::View;
use paxoscope::sim::History;

fn history(lesson: &Lesson) -> History {
    run(lesson).expect("the lesson passes").history(lesson).expect("enabled")
}

/// Plays a script, whose lines may be separated by semicolons.
pub fn played(settings: &str, script: &str) -> History {
    let source = format!(
        "---\ntitle: T\nsummary: S\n{settings}\n---\n## P\n```run\n{}\n```\n",
        script.replace(';', "\n")
    );
    history(&parse("test", &source).expect("a lesson"))
}

/// Visits every step of every built-in lesson.
pub fn for_every_step(mut visit: impl FnMut(&str, &History, &View<'_>)) {
    for lesson in library().iter() {
        let mut history = history(lesson);
        for at in 0..history.len() {
            history.seek(at);
            visit(&lesson.slug, &history, &View::of(&history, lesson.terms));
        }
    }
}
