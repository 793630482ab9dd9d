//! Places the messages in flight so that each round has a label. Labels become fewer and shorter until that is so.

use super::emphasis::Exchange;
use super::labeller::{Labeller, Thrift};
use super::spots::Draft;
use super::tokens::Token;
use protocol::MessageKind;

/// More labelled rounds than this would be a wall of text, so older ones are dots.
const ROUNDS_MAX: usize = 8;
/// The number of messages beyond which even the shortest labels cannot make room for all.
const CROWD: usize = 24;

/// The requests of an exchange, or its replies of one kind.
type Round<'a, 'b> = Vec<&'b Draft<'a>>;

pub(super) fn place(labeller: &Labeller<'_>, drafts: &[Draft<'_>], foreground: &[Exchange]) -> Vec<Token> {
    let mut rounds = rounds(drafts, foreground);
    let attempts: &[Thrift] = if drafts.len() <= CROWD {
        &[Thrift::Generous, Thrift::Shared, Thrift::Terse, Thrift::Terse]
    } else {
        &[Thrift::Terse]
    };
    let mut best = Vec::new();
    let mut best_merit = None;
    for &thrift in attempts {
        let tokens = attempt(labeller.clone(), drafts, &rounds, thrift);
        // A message that is not drawn cannot be clicked, so that counts before the labels.
        let merit =
            (tokens.len() == drafts.len(), rounds.iter().filter(|round| has_label(round, &tokens)).count());
        if merit == (true, rounds.len()) {
            return tokens;
        }
        // A round that found no room gets the first pick in the next attempt.
        if thrift == Thrift::Terse {
            rounds.sort_by_cached_key(|round| has_label(round, &tokens));
        }
        if Some(merit) > best_merit {
            (best, best_merit) = (tokens, Some(merit));
        }
    }
    best
}

/// Returns the rounds to label: those in the foreground, and then the newest.
fn rounds<'a, 'b>(drafts: &'b [Draft<'a>], foreground: &[Exchange]) -> Vec<Round<'a, 'b>> {
    let key = |draft: &Draft<'_>| -> (Exchange, MessageKind) {
        (Exchange::of(draft.packet), draft.packet.message.kind())
    };
    let mut rounds: Vec<Round<'a, 'b>> = Vec::new();
    for draft in drafts {
        match rounds.iter_mut().find(|round| key(round[0]) == key(draft)) {
            Some(round) => round.push(draft),
            None => rounds.push(vec![draft]),
        }
    }
    let rank =
        |draft: &Draft<'_>| foreground.iter().position(|exchange| *exchange == Exchange::of(draft.packet));
    rounds.sort_by_cached_key(|round| {
        (rank(round[0]).unwrap_or(usize::MAX), std::cmp::Reverse(round[0].packet.id))
    });
    rounds.truncate(ROUNDS_MAX);
    rounds
}

fn has_label(round: &Round<'_, '_>, labels: &[Token]) -> bool {
    labels.iter().any(|token| !token.is_dot && round.iter().any(|draft| draft.packet.id == token.id))
}

/// Places the labels first, because a dot finds room more easily.
fn attempt(
    mut labeller: Labeller<'_>,
    drafts: &[Draft<'_>],
    rounds: &[Round<'_, '_>],
    thrift: Thrift,
) -> Vec<Token> {
    let labels: Vec<Token> = rounds.iter().flat_map(|round| labeller.place_labels(round, thrift)).collect();
    let unlabelled = drafts.iter().filter(|draft| labels.iter().all(|token| token.id != draft.packet.id));
    let dot = |draft: &Draft<'_>| {
        let shares_label = labels.iter().any(|label| label.stands_for.contains(&draft.packet.id));
        labeller.place_dot(draft).map(|dot| Token { shares_label, ..dot })
    };
    let dots: Vec<Token> = unlabelled.filter_map(dot).collect();
    [labels, dots].concat()
}
