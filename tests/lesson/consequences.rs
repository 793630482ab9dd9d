//! Wrong answers: each is told what would follow if it were right, and where a run can show it, one does.

use paxoscope::lesson::{Inline, Item, Lesson, Question, Run, library, parse, run};
use paxoscope::scene::invitation;
use paxoscope::share::{Route, parse_route};

/// The questions of a lesson, each with its part and its place there.
fn questions(lesson: &Lesson) -> impl Iterator<Item = (usize, usize, &Question)> {
    let items = lesson.parts.iter().enumerate().flat_map(|(part, content)| {
        content.items.iter().enumerate().map(move |(item, content)| (part, item, content))
    });
    items.filter_map(|(part, item, content)| match content {
        Item::Ask(question) => Some((part, item, question)),
        _ => None,
    })
}

fn right(played: &Run, part: usize, item: usize, question: &Question) -> Option<usize> {
    let said = || question.choices.iter().position(|choice| choice.is_right);
    played.verdict(part, item).map(|verdict| verdict.choice).or_else(said)
}

#[test]
fn every_wrong_answer_of_the_built_in_lessons_is_told_what_would_follow() {
    let mut wrong = Vec::new();
    for lesson in library().iter() {
        let played = run(lesson).expect("it holds");
        for (part, item, question) in questions(lesson) {
            let right = right(&played, part, item, question);
            for (index, choice) in question.choices.iter().enumerate() {
                let told = Inline::plain(&choice.consequence.text);
                // A sentence or two: a hall reads it while somebody talks.
                let is_fine =
                    if Some(index) == right { told.is_empty() } else { (20..=240).contains(&told.len()) };
                if !is_fine {
                    wrong.push(format!("{}:{}: answer {}", lesson.slug, question.place.line, index + 1));
                }
            }
        }
    }
    assert_eq!(wrong, Vec::<String>::new());
}

/// All others ask what will happen, and the run says so.
#[test]
fn only_questions_about_reasons_are_answered_by_their_author() {
    let mut found = Vec::new();
    for lesson in library().iter() {
        let by_author = questions(lesson).filter(|(_, _, question)| !question.is_computed());
        found.extend(by_author.map(|(_, _, question)| Inline::plain(&question.text)));
    }
    assert_eq!(
        found,
        [
            "One acceptor has truthfully told l₁ that it accepted foo. May l₁ announce foo?",
            "Can this continue forever?",
            "With four leaders, L0 to L3, which owns ballot 3.2? Is 0.3 higher than 1.0?",
            "If each slot ran single-decree Paxos, how many round trips between leader and acceptors \
             would a command take?",
        ]
    );
}

/// The page gets the address of a run, in a cluster with another rule, that ends where the claim holds.
#[test]
fn a_trial_is_a_run_that_the_page_can_open() {
    let (shelf, mut trials) = (paxoscope::app::LessonCache::full(), 0);
    for lesson in library().iter() {
        let fetched = &shelf.course(&lesson.slug).expect("it is built in").lesson;
        for (old, new) in questions(lesson).zip(questions(fetched)) {
            for (old, new) in old.2.choices.iter().zip(&new.2.choices) {
                let address = &new.consequence.address;
                assert_eq!(old.consequence.text, new.consequence.text);
                assert_eq!(old.consequence.change, new.consequence.change);
                let Some(trial) = &old.consequence.trial else {
                    assert_eq!(address, "");
                    continue;
                };
                let Ok(Route::Run(run)) = parse_route(address) else { panic!("{}: {address}", lesson.slug) };
                assert_eq!(run.setup, trial.setup, "{}", lesson.slug);
                assert_ne!(run.setup, lesson.setup);
                assert!(run.position() > 0);
                let invitation = invitation(&lesson.setup, &old.consequence.change);
                assert!(invitation.starts_with("Watch") && !invitation.contains('['), "{invitation}");
                trials += 1;
            }
        }
    }
    assert_eq!(trials, 51);
}

/// A sound lesson in which A proposes foo, with this after the wrong answer.
fn with(consequence: &str) -> Result<Run, String> {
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
fn a_trial_has_the_nodes_of_its_lesson() {
    let source = "---\ntitle: T\nsummary: S\nprotocol: bank\nreplicas: 3\nbalance: $100\n---\n## P\n```run\nR2 wants Deposit $50\n\
         deliver forward R2 -> R1\n```\n```ask\nWhat has R3?\n- $100 {R3: balance = $100}\n> It waits. {CHANGE; R3: balance = $130}\n\
         - $150 {R3: balance = $150}\n= So.\n```\n```run\ndeliver learn 0 R1 -> R3\n```\n";
    let played = |change: &str| parse("t", &source.replace("CHANGE", change)).map(|lesson| run(&lesson));
    let refused = played("replicas: 2").expect_err("there is no R3 then").to_string();
    assert!(refused.contains("the same nodes"), "{refused}");
    played("balance: $80").expect("it can be read").expect("it holds");
}

#[test]
fn a_trial_runs_until_its_claim_holds() {
    let played = with("> Two values. {adoption: own; chosen = foo, bar}").expect("it holds");
    let [tried] = &played.trials[..] else { panic!("one trial") };
    assert_eq!((tried.part, tried.item, tried.choice), (0, 1, 0));
    assert_eq!((tried.events.len(), played.events.len()), (16, 16));
    // What held before the question was asked is no consequence.
    let played = with("> Bar. {adoption: own; B: proposing = bar}").expect("it holds");
    assert_eq!(played.trials[0].events.len(), 14);
    assert_eq!(with("> Words only,\n  on two lines.").expect("it holds").trials, []);
}

#[test]
fn a_trial_that_proves_nothing_is_refused() {
    let refused = |consequence: &str, place: &str, words: &str| {
        let error = with(consequence).expect_err(consequence);
        assert!(error.starts_with(place) && error.contains(words), "{error}");
    };
    refused("> x {adoption: own; chosen = baz}", "21:6: ", "found chosen = bar, foo");
    refused("> x {adoption: own; chosen = foo}", "21:6: ", "also occurs in the lesson itself");
    refused("> x {adoption: highest; chosen = foo}", "21:6: ", "can be changed: ");
    refused("> x {adoption: own}", "21:6: ", "can be changed: ");
    refused("> x {chosen = foo}", "21:6: ", "can be changed: ");
    refused("> x {adoption: lowest; chosen = foo}", "21:16: ", "not a valid value");
}
