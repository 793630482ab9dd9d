//! Looking up messages.

use paxoscope::check::properties;
use paxoscope::protocol::{Rule, Setup};
use paxoscope::text::{Arg, code_lines, has, say, say_as};

#[test]
fn missing_message_or_argument_shows_its_name() {
    assert_eq!(say("no-such-key", &[]), "[no-such-key]");
    assert_eq!(say_as("no-such-key", "marshall", &[]), "[no-such-key]");
    assert_eq!(say("", &[]), "[]");
    assert_eq!(say("lesson-by", &[("of", Arg::from("Lamport"))]), "based on {$by}");
    assert!(!has("no-such-key") && !has("kind-promise.marshall") && !has(""));
}

#[test]
fn deck_terms_fall_back_to_the_standard_ones() {
    assert_eq!(say("kind-promise", &[]), "promise");
    assert_eq!(say_as("kind-promise", "marshall", &[]), "ready");
    assert_eq!(say_as("kind-prepare", "marshall", &[]), "prepare");
    assert_eq!(say_as("kind-promise", "no-such-deck", &[]), "promise");
}

#[test]
fn last_argument_of_a_name_wins() {
    assert_eq!(say("lesson-by", &[("by", Arg::from("A")), ("by", Arg::from("B"))]), "based on B");
}

#[test]
fn code_listings_include_the_specification_and_omit_comments() {
    assert!(code_lines().all(|line| !line.starts_with('#')));
    for head in ["[attempt-1]", "[paxos]", "[tla]"] {
        assert_eq!(code_lines().filter(|line| line.starts_with(head)).count(), 1, "{head}");
    }
}

#[test]
fn every_rule_property_and_setting_has_a_message() {
    for rule in Rule::keys() {
        assert!(has(&format!("rule-{rule}")) && has(&format!("source-{rule}")), "{rule}");
    }
    for setup in Setup::KEYS.into_iter().filter_map(Setup::usual) {
        for property in properties(&setup) {
            assert!(has(&format!("property-{}", property.key())), "{property:?}");
        }
        let cluster = setup.cluster();
        for (key, _) in cluster.rules().into_iter().chain(cluster.settings()) {
            let is_named = has(&format!("cluster-{key}")) || has(&format!("cluster-switch-{key}"));
            assert!(is_named || cluster.options(key).is_empty(), "{key}");
        }
    }
}
