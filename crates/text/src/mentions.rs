//! Finds the names of a cluster's nodes in a text.

use super::{ENGLISH, current_language, node_label};
use protocol::{NodeId, Setup};

#[derive(Debug, PartialEq)]
pub enum Mention<'a> {
    Text(&'a str),
    Node(NodeId),
}

/// Splits a text at the names of nodes. A name may be written as in a script, `P2`, or as on its card, P₂.
pub fn node_mentions<'a>(text: &'a str, setup: &Setup) -> Vec<Mention<'a>> {
    let labels: Vec<(NodeId, String)> =
        setup.nodes().map(|node| (node, node_label(setup.name(node)))).collect();
    let mut pieces = Vec::new();
    let mut done = 0;
    let mut start = 0;
    for chunk in text.split_inclusive(|c: char| !c.is_alphanumeric()) {
        let word = chunk.trim_end_matches(|c: char| !c.is_alphanumeric());
        let end = start + word.len();
        let named = labels.iter().find(|(node, label)| word == label || word == setup.name(*node));
        if let Some(&(node, _)) = named.filter(|_| !is_article(word, &text[..start], &text[end..])) {
            pieces.extend([Mention::Text(&text[done..start]), Mention::Node(node)]);
            done = end;
        }
        start += chunk.len();
    }
    pieces.push(Mention::Text(&text[done..]));
    pieces.retain(|piece| *piece != Mention::Text(""));
    pieces
}

/// Tells "A promise arrives" from "A prepares". At the start of a sentence, the node A is followed by its verb.
fn is_article(word: &str, before: &str, after: &str) -> bool {
    const VERBS: [&str; 8] = ["and", "can", "cannot", "had", "may", "must", "now", "will"];
    let Some(rest) = after.strip_prefix(' ').filter(|_| current_language() == ENGLISH) else { return false };
    let next = rest.split(|c: char| !c.is_alphanumeric()).next().unwrap_or_default();
    let is_verb = VERBS.contains(&next) || next.ends_with('s') && !next.ends_with("ss");
    let starts_sentence = before.trim_end().chars().next_back().is_none_or(|c| ".?!“".contains(c));
    word == "a" || word == "A" && starts_sentence && !is_verb
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::synod::Config;

    fn bracketed(proposer: &str, text: &str) -> String {
        let mut config = Config::apart(2, 3, 0);
        config.proposers[0].name = proposer.into();
        let setup = Setup::Synod(config);
        let piece = |piece| match piece {
            Mention::Text(text) => text.to_owned(),
            Mention::Node(node) => format!("[{}]", setup.name(node)),
        };
        node_mentions(text, &setup).into_iter().map(piece).collect()
    }

    #[test]
    fn names_are_found_with_and_without_subscripts() {
        assert_eq!(bracketed("P1", "A₂’s vote, P1 and A12; PA1"), "[A2]’s vote, [P1] and A12; PA1");
    }

    #[test]
    fn article_is_not_the_node_a() {
        let text = "A prepares. A promise reaches A. A must wait for A1. A process";
        assert_eq!(
            bracketed("A", text),
            "[A] prepares. A promise reaches [A]. [A] must wait for [A1]. A process"
        );
    }
}
