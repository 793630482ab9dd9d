//! Patterns that select a message in flight, such as `accept (8,A) A -> mid`.

use super::expect::squeezed;
use super::source::Placed;
use super::{LessonError, synonyms};
use crate::protocol::{Ballot, Message, MessageKind, NodeId, Value};
use crate::sim::{Packet, World};
use crate::text::{Notation, Terms, in_english};
use std::rc::Rc;

/// What a lesson says of a message, so that it is found in flight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pattern {
    /// Which of several alike is meant, in the order in which they were sent: 1 is the first. Without it there must be one.
    pub nth: Option<usize>,
    /// Whether a copy made by duplication is meant. Without the word, only originals are.
    pub is_copy: bool,
    /// The kind of the message.
    pub kind: MessageKind,
    /// Its proposal number, if that is said.
    pub number: Option<Number>,
    /// Its place in a log, if that is said.
    pub index: Option<u32>,
    /// The request or value that it is about, or its whole label, if that is said.
    pub request: Option<Value>,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
}

/// A proposal number as a lesson gives it: `8`, `(8,A)`, or `5.4` where numbers have a dot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Number {
    /// The number itself.
    pub round: u32,
    /// The proposer that issued it, if that is said.
    pub proposer: Option<NodeId>,
}

impl Number {
    fn fits(self, ballot: Ballot) -> bool {
        self.round == ballot.round && self.proposer.is_none_or(|proposer| proposer == ballot.proposer)
    }
}

impl Pattern {
    /// The messages in flight that the pattern means, in the protocol's usual terms.
    pub fn find<'w>(&self, world: &'w World) -> Vec<&'w Rc<Packet>> {
        self.find_in(&Notation { setup: world.setup(), terms: Terms::usual(world.setup()) }, world)
    }

    /// The messages that match field by field or, if none does, those whose label reads like the pattern.
    pub(super) fn find_in<'w>(&self, notation: &Notation<'_>, world: &'w World) -> Vec<&'w Rc<Packet>> {
        let on_route = world.in_flight().iter().filter(|packet| {
            (packet.from, packet.to, packet.copy_of.is_some()) == (self.from, self.to, self.is_copy)
        });
        let mut found: Vec<_> = on_route.clone().filter(|packet| self.has_fields(&packet.message)).collect();
        if found.is_empty() {
            found.extend(on_route.filter(|packet| in_english(|| self.has_label(notation, &packet.message))));
        }
        match self.nth {
            Some(nth) => found.into_iter().skip(nth.saturating_sub(1)).take(1).collect(),
            None => found,
        }
    }

    fn has_fields(&self, message: &Message) -> bool {
        let value = message.request().or(message.proposal().map(|proposal| &proposal.value));
        message.kind() == self.kind
            && self.number.is_none_or(|number| message.ballot().is_some_and(|ballot| number.fits(ballot)))
            && (self.index.is_none() || self.index == message.index())
            && (self.request.is_none() || self.request.as_ref() == value)
    }

    fn has_label(&self, notation: &Notation<'_>, message: &Message) -> bool {
        let number = self.number.map(|Number { round, proposer }| {
            proposer.map_or_else(|| round.to_string(), |proposer| notation.ballot(Ballot { round, proposer }))
        });
        let parts =
            [self.index.map(|index| index.to_string()), number, self.request.as_ref().map(Value::to_string)];
        let written = squeezed(&parts.into_iter().flatten().collect::<String>());
        written == squeezed(&notation.message(message))
            || (message.kind() == self.kind && written == squeezed(&notation.content(message)))
    }
}

/// Reads `[2nd] [copy] KIND [NUMBER] [REQUEST] FROM -> TO`, or `learn [INDEX] FROM -> TO`, with a list of nodes on one side: one
/// pattern per entry, in order.
pub(super) fn parse(notation: &Notation<'_>, text: Placed<'_>) -> Result<Vec<Pattern>, LessonError> {
    let arrow = synonyms::arrow(text);
    let (message, receivers) = arrow.ok_or_else(|| text.complaint("lesson-no-arrow"))?;
    let (word, rest) = message.word();
    let nth = ordinal(&word.text.to_lowercase());
    let message = if nth.is_some() { rest } else { message };
    let (is_copy, message) = match message.word() {
        (word, rest) if word.is("copy") => (true, rest),
        _ => (false, message),
    };
    let (pattern, from) = by_fields(notation, message, senders).or_else(|error| {
        // Replies may list their senders without commas, unless the first name is also a value.
        let listed = by_fields(notation, message, nodes).ok().filter(|(it, from)| {
            it.kind.is_answer()
                && it.request.is_none()
                && notation
                    .setup
                    .cluster()
                    .values()
                    .iter()
                    .all(|value| value.as_str() != notation.setup.name(from[0]))
        });
        listed.or_else(|| by_label(notation, message)).ok_or(error)
    })?;
    let to = nodes(notation, receivers)?;
    if from.len() > 1 && to.len() > 1 {
        return Err(text.complaint("lesson-two-lists"));
    }
    let Description { kind, number, index, request } = pattern;
    let pairs = from.iter().flat_map(|&from| to.iter().map(move |&to| (from, to)));
    Ok(pairs
        .map(|(from, to)| Pattern { nth, is_copy, kind, number, index, request: request.clone(), from, to })
        .collect())
}

/// The part of a [`Pattern`] that describes the message itself.
struct Description {
    kind: MessageKind,
    number: Option<Number>,
    index: Option<u32>,
    request: Option<Value>,
}

/// Reads `KIND [INDEX] [NUMBER] [REQUEST] SENDERS`.
fn by_fields(
    notation: &Notation<'_>,
    text: Placed<'_>,
    read_senders: impl Fn(&Notation<'_>, Placed<'_>) -> Result<Vec<NodeId>, LessonError>,
) -> Result<(Description, Vec<NodeId>), LessonError> {
    let (kind_word, text) = text.word();
    let kind = kind(notation, kind_word)?;
    let (index, text) = match kind {
        MessageKind::Learn => leading_index(text),
        _ => slot(text)?,
    };
    let (number, text) = leading_number(notation, text)?;
    let (request, senders) = leading_request(notation, text);
    Ok((Description { kind, number, index, request }, read_senders(notation, senders)?))
}

/// Reads a message's label as it is printed, such as `promise 9, (8, foo)` or `⟨Acc, 1, m1⟩`, followed by the senders.
fn by_label(notation: &Notation<'_>, text: Placed<'_>) -> Option<(Description, Vec<NodeId>)> {
    let mut gaps = text.text.match_indices(' ').map(|(at, _)| text.text.split_at(at));
    let (label, senders) = gaps.find_map(|(label, senders)| {
        let senders = self::senders(notation, text.part(senders)).ok().filter(|_| !label.ends_with(','))?;
        Some((label, senders))
    })?;
    let name = label.trim_start_matches('⟨').split([' ', ',', '(', '⟩']).next()?;
    // Meling's deck writes requests and replies without a name.
    let kind = synonyms::kind(notation, name).or(label.starts_with('⟨').then_some(MessageKind::Request))?;
    // A misspelt ballot keeps its own error.
    let (_, content) = text.word();
    let is_dotted = content
        .word()
        .0
        .text
        .split_once('.')
        .is_some_and(|(a, b)| a.parse::<u32>().and(b.parse::<u32>()).is_ok());
    let is_misspelt =
        (is_dotted || label.starts_with(&format!("{name} ("))) && leading_number(notation, content).is_err();
    (!is_misspelt)
        .then(|| (Description { kind, number: None, index: None, request: Some(Value::new(label)) }, senders))
}

/// Reads `1st`, `2nd`, `3rd`, `4th` and so on.
fn ordinal(word: &str) -> Option<usize> {
    let digits = ["st", "nd", "rd", "th"].into_iter().find_map(|end| word.strip_suffix(end))?;
    digits.parse().ok().filter(|nth| *nth > 0)
}

/// Writes what [`ordinal`] reads.
pub(super) fn ordinal_words(nth: usize) -> String {
    let end = match (nth % 10, nth % 100) {
        (1, tens) if tens != 11 => "st",
        (2, tens) if tens != 12 => "nd",
        (3, tens) if tens != 13 => "rd",
        _ => "th",
    };
    format!("{nth}{end}")
}

/// Reads the name of a kind of message, in the deck's terms or the standard ones.
pub(super) fn kind(notation: &Notation<'_>, name: Placed<'_>) -> Result<MessageKind, LessonError> {
    synonyms::kind(notation, name.text).ok_or_else(|| {
        let kinds = in_english(|| MessageKind::ALL.map(|kind| notation.terms.kind(kind)).join(", "));
        name.error("lesson-unknown-kind", &[("text", name.text.into()), ("kinds", kinds.into())])
    })
}

/// Reads the name of a node.
pub(super) fn node(notation: &Notation<'_>, name: Placed<'_>) -> Result<NodeId, LessonError> {
    notation.setup.node_named(name.text).ok_or_else(|| {
        let all: Vec<&str> = notation.setup.nodes().map(|id| notation.setup.name(id)).collect();
        name.error("lesson-unknown-node", &[("text", name.text.into()), ("nodes", all.join(", ").into())])
    })
}

/// A message as a script refers to it, with an ordinal if several in flight match.
pub(super) fn describe(notation: &Notation<'_>, world: &World, packet: &Packet) -> String {
    let copy = if packet.copy_of.is_some() { "copy " } else { "" };
    let (from, to) = (notation.setup.name(packet.from), notation.setup.name(packet.to));
    let text = format!("{copy}{} {from} -> {to}", in_english(|| notation.message(&packet.message)));
    let patterns = parse(notation, Placed::within(&text, 0..text.len())).unwrap_or_default();
    let alike = patterns.first().map(|pattern| pattern.find_in(notation, world)).unwrap_or_default();
    match alike.iter().position(|other| other.id == packet.id) {
        Some(index) if alike.len() > 1 => format!("{} {text}", ordinal_words(index + 1)),
        _ => text,
    }
}

/// Reads names of nodes, separated by commas.
pub(super) fn nodes(notation: &Notation<'_>, names: Placed<'_>) -> Result<Vec<NodeId>, LessonError> {
    let is_name = |word: &Placed<'_>| !word.is("and") || notation.setup.node_named(word.text).is_some();
    match notation.setup.node_named(names.text.trim()) {
        None if names.items().any(|word| is_name(&word)) => {
            names.items().filter(is_name).map(|name| node(notation, name)).collect()
        }
        _ => Ok(vec![node(notation, names.trim())?]),
    }
}

/// Takes `slot N` off the front, if that stands there.
fn slot(text: Placed<'_>) -> Result<(Option<u32>, Placed<'_>), LessonError> {
    match text.word() {
        (word, rest) if word.is("slot") => {
            let (number, rest) = rest.word();
            let slot = if number.text == "0" { 0 } else { number.number()? };
            Ok((Some(slot), rest))
        }
        _ => Ok((None, text)),
    }
}

/// Takes a place in a log, counted from 0, off the front, if one stands there.
fn leading_index(text: Placed<'_>) -> (Option<u32>, Placed<'_>) {
    let (word, rest) = text.word();
    word.text.parse().map_or((None, text), |index| (Some(index), rest))
}

/// Takes a request off the front, if one stands there: a word before the sender that is no node's name.
fn leading_request<'a>(notation: &Notation<'_>, text: Placed<'a>) -> (Option<Value>, Placed<'a>) {
    let (word, rest) = text.word();
    let is_request = !rest.text.is_empty()
        && !word.text.ends_with(',')
        && !rest.text.starts_with(',')
        && notation.setup.node_named(word.text).is_none();
    if is_request { (Some(Value::new(word.text)), rest) } else { (None, text) }
}

/// Takes a number off the front, if one stands there. No node's name begins with a digit or a parenthesis.
pub(super) fn leading_number<'a>(
    notation: &Notation<'_>,
    text: Placed<'a>,
) -> Result<(Option<Number>, Placed<'a>), LessonError> {
    if let Some(rest) = text.strip_prefix("(") {
        let pair = rest.split_once(")").and_then(|(pair, rest)| Some((pair.split_once(",")?, rest)));
        let ((round, proposer), rest) = pair.ok_or_else(|| text.complaint("lesson-bad-pair"))?;
        let round = if round.text == "0" { 0 } else { round.number()? };
        let number = Number { round, proposer: Some(node(notation, proposer)?) };
        return Ok((Some(number), rest));
    }
    if text.text.starts_with(|c: char| c.is_ascii_digit()) {
        let (round, rest) = text.word();
        if let Some((first, second)) = round.split_once(".")
            && let (server, round) = if notation.has_round_first() || notation.terms != Terms::Helwer {
                (second, first)
            } else {
                (first, second)
            }
            && let Some(proposer) = notation.server_named(server.text)
        {
            // The deck's ballots begin with 0.1.
            let round = if round.text == "0" { 0 } else { round.number()? };
            return Ok((Some(Number { round, proposer: Some(proposer) }), rest));
        }
        let number = Number { round: round.number()?, proposer: None };
        return Ok((Some(number), rest));
    }
    Ok((None, text))
}

/// Nodes separated by commas, which set them apart from the message's content.
fn senders(notation: &Notation<'_>, names: Placed<'_>) -> Result<Vec<NodeId>, LessonError> {
    names.split(',').into_iter().map(|name| node(notation, name)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lesson::library;
    use crate::protocol::Setup;
    use crate::sim::RandomSchedule;

    #[test]
    fn every_printed_message_can_be_typed_back() {
        let usual =
            Setup::KEYS.into_iter().filter_map(Setup::usual).map(|setup| (Rc::new(setup), Terms::Standard));
        let mut failures = Vec::new();
        for (seed, (setup, terms)) in
            (0..).zip(usual.chain(library().iter().map(|it| (Rc::clone(&it.setup), it.terms))))
        {
            let (notation, mut world) = (Notation { setup: &setup, terms }, World::new(Rc::clone(&setup)));
            for _ in 0..150 {
                let Some(event) = RandomSchedule::stormy(seed).next(&world) else { break };
                for packet in &world.apply(&event).expect("it is enabled").sent {
                    let text = describe(&notation, &world, packet);
                    let patterns = parse(&notation, Placed::within(&text, 0..text.len())).unwrap_or_default();
                    let found = patterns.iter().flat_map(|pattern| pattern.find_in(&notation, &world));
                    if !found.eq(world.packet(packet.id)) {
                        failures.push(text);
                    }
                }
            }
        }
        assert!(failures.is_empty(), "{failures:?}");
    }
}
