//! Deprecated items still work.
#![expect(deprecated, reason = "the subject of these tests")]

use paxoscope::app::{Action, AppState, Later, Progress};
use paxoscope::lesson::{Entry, Item, Question, library, run};
use paxoscope::share::{pack_lesson, unpack_lesson};
use paxoscope::text::{LANGUAGE_TEXTS, learn_language};

#[test]
fn packed_lesson_round_trips() {
    for lesson in library().iter() {
        let entry = Entry::find(&lesson.slug).expect("an index entry");
        let before = run(lesson).expect("the lesson passes");
        let (after, played) = unpack_lesson(&entry, &pack_lesson(lesson, &before, &entry.fingerprint()))
            .expect("the packed lesson unpacks");
        assert_eq!(
            (&played.stops, &played.events, &played.verdicts),
            (&before.stops, &before.events, &before.verdicts)
        );
        assert_eq!((&after.setup, after.terms, &after.intro), (&lesson.setup, lesson.terms, &lesson.intro));
        assert_eq!((&after.title, &after.summary, after.deck), (&lesson.title, &lesson.summary, lesson.deck));
        assert_eq!(after.parts.len(), lesson.parts.len());
        for (new, old) in after.parts.iter().zip(&lesson.parts) {
            assert_eq!(
                (&new.title, &new.scenes, new.items.len()),
                (&old.title, &old.scenes, old.items.len())
            );
            for (new, old) in new.items.iter().zip(&old.items) {
                match (new, old) {
                    (Item::Run(new), Item::Run(_)) => assert!(new.is_empty()),
                    (Item::Ask(new), Item::Ask(old)) => {
                        assert_eq!((&new.text, &new.explanation), (&old.text, &old.explanation));
                        let choices = |q: &Question| {
                            q.choices.iter().map(|c| (c.text.clone(), c.is_right)).collect::<Vec<_>>()
                        };
                        assert_eq!(choices(new), choices(old));
                    }
                    (Item::Task(new), Item::Task(old)) => assert_eq!(new.text, old.text),
                    (new, old) => assert_eq!(new, old),
                }
            }
        }
    }
}

#[test]
fn lazy_loading_api_reports_no_missing_parts() {
    let mut state = AppState::new(Progress::default());
    state.lack_rest();
    state.reduce(Action::Arrive("#/lesson/multi-paxos/2".to_owned()));
    assert_eq!((state.wanted_part(), state.missing_text(), state.wanted_rules()), (None, None, None));
    state.reduce(Action::Play);
    state.reduce(Action::ReceivePart(Later::Others, false));
    assert!(state.problem.is_none() && state.session().expect("a run").is_playing);
    assert!(learn_language(LANGUAGE_TEXTS[0].1) && !learn_language("<!doctype html>"));
}

#[test]
fn variants_can_be_imported_through_a_released_enum_name() {
    use paxoscope::protocol::pmmc::Office::Ping;
    assert_eq!(Ping, paxoscope::protocol::pmmc::ElectionPolicy::Ping);
}

#[test]
fn switches_read_and_change_the_rules() {
    use paxoscope::protocol::synod::{Config, Switch};
    for switch in Switch::ALL {
        let (mut turned, mut set) = (Config::apart(2, 3, 1), Config::apart(2, 3, 1));
        let option = switch.options()[1];
        turned.switches.turn(switch, option).expect("a valid option");
        set.set_rule(switch.key(), option).expect("a valid option");
        assert_eq!(turned, set);
        assert_eq!((set.switches.word(switch), set.switches.place(switch)), (option, 1));
        assert_eq!(set.switches.off().collect::<Vec<_>>(), [switch]);
        assert!(set.is_off(switch));
    }
}
