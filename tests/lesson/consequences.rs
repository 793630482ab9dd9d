//! Every wrong answer explains what would follow if it were right, with a run that shows this where possible.

use app::Route;
use paxoscope::lesson::{Inline, Item, Lesson, LessonRun, Question, library, parse, run};
use paxoscope::scene::invitation;

/// Returns the questions of a lesson, each with its part index and item index.
fn questions(lesson: &Lesson) -> impl Iterator<Item = (usize, usize, &Question)> {
    let items = lesson.parts.iter().enumerate().flat_map(|(part, content)| {
        content.items.iter().enumerate().map(move |(item, content)| (part, item, content))
    });
    items.filter_map(|(part, item, content)| match content {
        Item::Ask(question) => Some((part, item, question)),
        _ => None,
    })
}

fn right(played: &LessonRun, part: usize, item: usize, question: &Question) -> Option<usize> {
    let marked = || question.choices.iter().position(|choice| choice.is_right);
    played.verdict(part, item).map(|verdict| verdict.choice).or_else(marked)
}

#[test]
fn every_wrong_answer_in_built_in_lessons_has_a_consequence() {
    let mut wrong = Vec::new();
    for lesson in library().iter() {
        let played = run(lesson).expect("the lesson passes");
        for (part, item, question) in questions(lesson) {
            let right = right(&played, part, item, question);
            for (index, choice) in question.choices.iter().enumerate() {
                let explanation = Inline::plain(&choice.consequence.text);
                // A sentence or two, because an audience reads it while the lecturer talks.
                let is_fine = if Some(index) == right {
                    explanation.is_empty()
                } else {
                    (20..=240).contains(&explanation.len())
                };
                if !is_fine {
                    wrong.push(format!("{}:{}: answer {}", lesson.slug, question.place.line, index + 1));
                }
            }
        }
    }
    assert_eq!(wrong, Vec::<String>::new());
}

/// All other questions of the decks ask what will happen, and the run answers them. The course also asks for reasons.
#[test]
fn only_questions_about_reasons_are_answered_by_their_author() {
    let mut found = Vec::new();
    for lesson in library().iter().filter(|lesson| !lesson.slug.starts_with("course-")) {
        let by_author = questions(lesson).filter(|(_, _, question)| !question.is_computed());
        found.extend(by_author.map(|(_, _, question)| Inline::plain(&question.text)));
    }
    assert_eq!(
        found,
        [
            "Which leader would execute a command soonest after getting it?",
            "One acceptor has truthfully told l₁ that it voted for foo. May l₁ announce foo?",
            "Can this continue forever?",
            "With four leaders, L0 to L3, which ballot is highest: (0,L₃), (1,L₂) or (1,L₀)?",
            "If each slot ran both phases of Paxos, how many round trips between leader and acceptors \
             would a command take?",
            "Why must A₂ still know its vote when it restarts?",
            "Which check before replying would have prevented the stale read?",
        ]
    );
}

/// A trial's address opens a run, in a cluster with a changed rule, that starts at the question and ends where
/// the claim holds.
#[test]
fn trial_address_opens_its_run() {
    let (cache, mut trials) = (app::LessonCache::full(), 0);
    for lesson in library().iter() {
        let fetched = &cache.played(&lesson.slug).expect("a built-in lesson").lesson;
        for (old, new) in questions(lesson).zip(questions(fetched)) {
            for (old, new) in old.2.choices.iter().zip(&new.2.choices) {
                let address = &new.consequence.address;
                assert_eq!(old.consequence.text, new.consequence.text);
                assert_eq!(old.consequence.change, new.consequence.change);
                let Some(trial) = &old.consequence.trial else {
                    assert_eq!(address, "");
                    continue;
                };
                let Ok(Route::Run(run)) = address.parse::<Route>() else {
                    panic!("{}: {address}", lesson.slug)
                };
                assert_eq!(run.setup, trial.setup, "{}", lesson.slug);
                assert_ne!(run.setup, lesson.setup);
                assert!(run.cursor < run.end, "{}", lesson.slug);
                let invitation = invitation(&lesson.setup, &old.consequence.change);
                assert!(invitation.starts_with("Watch") && !invitation.contains('['), "{invitation}");
                trials += 1;
            }
        }
    }
    assert_eq!(trials, 67);
}

/// Plays a lesson in which A proposes foo, with `consequence` after the wrong answer.
fn play_with(consequence: &str) -> Result<LessonRun, String> {
    let source = format!(
        "---\ntitle: T\nsummary: S\nproposers: A wants foo; B wants bar\nacceptors: x y z\n---\n## P\n```run\nA prepares\n\
         deliver prepare A -> x, y\ndeliver promise x, y -> A\nA sends accept\ndeliver accept A -> x, y\nB prepares\n\
         deliver prepare B -> y, z\ndeliver promise y, z -> B\n```\n```ask\nWhat will B propose?\n\
         - bar {{B: proposing = bar}}\n{consequence}\n- foo {{B: proposing = foo}}\n= So.\n```\n\
         ```run\nB sends accept\ndeliver accept B -> y, z\n```\n"
    );
    let lesson = parse("t", &source).map_err(|error| error.to_string())?;
    run(&lesson).map_err(|error| error.to_string())
}

#[test]
fn trial_must_keep_the_nodes_of_its_lesson() {
    let source = "---\ntitle: T\nsummary: S\nprotocol: bank\nreplicas: 3\nbalance: $100\n---\n## P\n```run\nR2 wants Deposit $50\n\
         deliver forward R2 -> R1\n```\n```ask\nWhat has R3?\n- $100 {R3: balance = $100}\n> It waits. {CHANGE; R3: balance = $130}\n\
         - $150 {R3: balance = $150}\n= So.\n```\n```run\ndeliver learn 0 R1 -> R3\n```\n";
    let played = |change: &str| parse("t", &source.replace("CHANGE", change)).map(|lesson| run(&lesson));
    let refused = played("replicas: 2").expect_err("R3 would not exist").to_string();
    assert!(refused.contains("the same nodes"), "{refused}");
    played("balance: $80").expect("a valid lesson").expect("the lesson passes");
}

#[test]
fn trial_runs_until_its_claim_holds() {
    let played = play_with("> Two values. {adoption: own; chosen = foo, bar}").expect("the lesson passes");
    let [tried] = &played.trials[..] else { panic!("one trial") };
    assert_eq!((tried.part, tried.item, tried.choice), (0, 1, 0));
    assert_eq!((tried.events.len(), played.events.len()), (16, 16));
    // A claim that held before the question does not count as a consequence.
    let played = play_with("> Bar. {adoption: own; B: proposing = bar}").expect("the lesson passes");
    assert_eq!(played.trials[0].events.len(), 14);
    assert_eq!(play_with("> Words only,\n  on two lines.").expect("the lesson passes").trials, []);
}

#[test]
fn trial_that_proves_nothing_is_refused() {
    let refused = |consequence: &str, place: &str, message: &str| {
        let error = play_with(consequence).expect_err(consequence);
        assert!(error.starts_with(place) && error.contains(message), "{error}");
    };
    refused("> x {adoption: own; chosen = baz}", "21:6: ", "found chosen = bar, foo");
    refused("> x {adoption: own; chosen = foo}", "21:6: ", "also occurs in the lesson itself");
    refused("> x {adoption: highest; chosen = foo}", "21:6: ", "can be changed: ");
    refused("> x {adoption: own}", "21:6: ", "can be changed: ");
    refused("> x {chosen = foo}", "21:6: ", "can be changed: ");
    refused("> x {adoption: lowest; chosen = foo}", "21:16: ", "not a valid value");
}
