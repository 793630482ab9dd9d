//! Patterns that select a message in flight, such as `accept (8,A) A -> mid`.

use super::arguments::{Arguments, split_name};
use super::names::{means_none, normalized};
use super::synonyms;
use crate::LessonError;
use crate::source::Span;
use protocol::{Ballot, Message, MessageKind, NodeId, Numbering, Value};
use sim::{Packet, World};
use std::rc::Rc;
use text::{Notation, Terms, in_english};

/// A pattern that selects a message in flight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pattern {
    /// The position among several matching messages in sending order, counted from 1. If `None`, the match must be
    /// unique.
    pub nth: Option<usize>,
    /// Whether to match copies made by duplication instead of originals.
    pub is_copy: bool,
    /// The kind of the message.
    pub kind: MessageKind,
    /// The ballot, if specified.
    pub number: Option<Number>,
    /// The log slot, if specified.
    pub index: Option<u32>,
    /// The message's request, value or whole label, if specified.
    pub request: Option<Value>,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
}

/// A ballot as written in a lesson: `8`, `(8,A)`, or `5.4` in dotted notation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Number {
    /// The round number.
    pub round: u32,
    /// The proposer that owns the ballot, if specified.
    pub proposer: Option<NodeId>,
}

impl Number {
    pub(super) fn matches(self, ballot: Ballot) -> bool {
        self.round == ballot.round && self.proposer.is_none_or(|proposer| proposer == ballot.proposer)
    }
}

impl Pattern {
    /// Returns the matching messages in flight, using the protocol's default terminology.
    pub fn find<'w>(&self, world: &'w World) -> Vec<&'w Rc<Packet>> {
        self.find_in(&Notation { setup: world.setup(), terms: Terms::usual(world.setup()) }, world)
    }

    /// Returns the messages that match field by field. Failing that, it compares their labels, and last their arguments.
    pub(crate) fn find_in<'w>(&self, notation: &Notation<'_>, world: &'w World) -> Vec<&'w Rc<Packet>> {
        let on_route = world.in_flight().iter().filter(|packet| {
            (packet.from, packet.to, packet.copy_of.is_some()) == (self.from, self.to, self.is_copy)
        });
        let mut found: Vec<_> = on_route.clone().filter(|packet| self.has_fields(&packet.message)).collect();
        if found.is_empty() {
            found.extend(
                on_route.clone().filter(|packet| in_english(|| self.has_label(notation, &packet.message))),
            );
        }
        if found.is_empty() {
            found.extend(on_route.filter(|packet| in_english(|| self.has_arguments(notation, packet))));
        }
        match self.nth {
            Some(nth) => found.into_iter().skip(nth.saturating_sub(1)).take(1).collect(),
            None => found,
        }
    }

    /// The arguments in the pattern's text, after any ballot and slot.
    pub(crate) fn arguments(&self, notation: &Notation<'_>) -> Option<Arguments> {
        Some(Arguments::parse(notation, self.kind, self.request.as_ref()?.as_str()))
    }

    fn has_arguments(&self, notation: &Notation<'_>, packet: &Packet) -> bool {
        let Some(text) = &self.request else { return false };
        let round = self.number.map_or_default(|number| format!("{} ", number.round));
        Pattern { request: None, ..*self }.has_fields(&packet.message)
            && Arguments::parse(notation, self.kind, &format!("{round}{text}")).describe(notation, packet)
    }

    fn has_fields(&self, message: &Message) -> bool {
        let value = message.request().or(message.proposal().map(|proposal| &proposal.value));
        message.kind() == self.kind
            && self.number.is_none_or(|number| message.ballot().is_some_and(|ballot| number.matches(ballot)))
            && (self.index.is_none() || self.index == message.slot())
            && (self.request.is_none()
                || self.request.as_ref().map(Value::as_str) == value.map(Value::as_str))
    }

    /// The pattern's content as a normalized label.
    pub(crate) fn label(&self, notation: &Notation<'_>) -> String {
        let number = self.number.map(|Number { round, proposer }| {
            proposer.map_or_else(|| round.to_string(), |proposer| notation.ballot(Ballot { round, proposer }))
        });
        let parts =
            [self.index.map(|index| index.to_string()), number, self.request.as_ref().map(Value::to_string)];
        normalized(&parts.into_iter().flatten().collect::<String>())
    }

    fn has_label(&self, notation: &Notation<'_>, message: &Message) -> bool {
        let written = self.label(notation);
        written == normalized(&notation.message(message))
            || (message.kind() == self.kind && written == normalized_content(notation, message))
    }
}

pub(super) fn normalized_content(notation: &Notation<'_>, message: &Message) -> String {
    normalized(&notation.content(message))
}

/// Parses `[2nd] [copy] KIND [NUMBER] [REQUEST] FROM -> TO` or `learn [INDEX] FROM -> TO`. One side may list several
/// nodes, which gives one pattern per node, in order.
pub(crate) fn parse(notation: &Notation<'_>, text: Span<'_>) -> Result<Vec<Pattern>, LessonError> {
    if let Some(patterns) = route_first(notation, text) {
        return Ok(patterns);
    }
    let arrow = synonyms::arrow(text);
    let (message, receivers) = arrow.ok_or_else(|| text.quoting_error("lesson-no-arrow"))?;
    let (word, rest) = message.word();
    let nth = ordinal(&word.text.to_lowercase());
    let message = if nth.is_some() { rest } else { message };
    let (is_copy, message) = match message.word() {
        (word, rest) if word.is("copy") => (true, rest),
        _ => (false, message),
    };
    let (pattern, from) = by_fields(notation, message, senders).or_else(|error| {
        // Replies may list their senders without commas, unless the first name is also a value.
        let listed = by_fields(notation, message, nodes).ok().filter(|(candidate, from)| {
            candidate.kind.is_answer()
                && candidate.request.is_none()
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
        return Err(text.quoting_error("lesson-two-lists"));
    }
    let Description { kind, number, index, request } = pattern;
    let pairs = from.iter().flat_map(|&from| to.iter().map(move |&to| (from, to)));
    Ok(pairs
        .map(|(from, to)| Pattern { nth, is_copy, kind, number, index, request: request.clone(), from, to })
        .collect())
}

/// Parses the order of a sequence diagram, `FROM -> TO: MESSAGE`.
fn route_first(notation: &Notation<'_>, text: Span<'_>) -> Option<Vec<Pattern>> {
    let (route, message) = text.split_once(":")?;
    let (from, to) = synonyms::arrow(route)?;
    senders(notation, from).ok()?;
    let reordered = format!("{} {} -> {}", message.text, from.text, to.text);
    parse(notation, Span { text: &reordered, place: text.place }).ok()
}

/// The part of a [`Pattern`] that describes the message itself.
struct Description {
    kind: MessageKind,
    number: Option<Number>,
    index: Option<u32>,
    request: Option<Value>,
}

/// Parses `KIND [INDEX] [NUMBER] [REQUEST] SENDERS`.
fn by_fields(
    notation: &Notation<'_>,
    text: Span<'_>,
    read_senders: impl Fn(&Notation<'_>, Span<'_>) -> Result<Vec<NodeId>, LessonError>,
) -> Result<(Description, Vec<NodeId>), LessonError> {
    let (kind_word, text) = text.word();
    let kind = kind(notation, kind_word)?;
    let (index, text) = match kind {
        MessageKind::Learn => leading_index(text),
        _ => slot(text)?,
    };
    let (number, text) = leading_ballot(notation, text)?;
    let (request, senders) = leading_request(notation, without_from(notation, text));
    Ok((
        Description { kind, number, index, request },
        read_senders(notation, without_from(notation, senders))?,
    ))
}

/// Skips the optional word `from` before the senders.
fn without_from<'a>(notation: &Notation<'_>, text: Span<'a>) -> Span<'a> {
    let (word, rest) = text.word();
    if word.is("from") && notation.setup.node_named(word.text).is_none() && !rest.text.is_empty() {
        rest
    } else {
        text
    }
}

/// Parses a message's printed label, such as `promise 9, (8, foo)` or `⟨Acc, 1, m1⟩`, followed by the senders.
fn by_label(notation: &Notation<'_>, text: Span<'_>) -> Option<(Description, Vec<NodeId>)> {
    let mut gaps = text.text.match_indices(' ').map(|(at, _)| text.text.split_at(at));
    let (label, senders) = gaps.find_map(|(label, senders)| {
        let senders = self::senders(notation, text.part(senders)).ok().filter(|_| !label.ends_with(','))?;
        Some((label, senders))
    })?;
    let label = label.strip_suffix(" from").unwrap_or(label);
    let (name, arguments) = split_name(label);
    // Meling's deck writes requests and replies without a name.
    let kind = synonyms::kind(notation, name).or(label.starts_with('⟨').then_some(MessageKind::Request))?;
    // A misspelt ballot is not treated as a label, so that its more specific error is reported.
    let (_, content) = text.word();
    let is_dotted = content
        .word()
        .0
        .text
        .split_once('.')
        .is_some_and(|(a, b)| a.parse::<u32>().and(b.parse::<u32>()).is_ok());
    let is_pair = label.starts_with(&format!("{name} (")) && looks_like_ballot(notation, arguments);
    let is_misspelt = (is_dotted || is_pair) && leading_ballot(notation, content).is_err();
    (!is_misspelt)
        .then(|| (Description { kind, number: None, index: None, request: Some(Value::new(label)) }, senders))
}

/// Whether a text in brackets is meant as a ballot such as `(8,A)`, and not as the arguments `(8, foo)`.
fn looks_like_ballot(notation: &Notation<'_>, text: &str) -> bool {
    let inner = text.trim().trim_start_matches('(').split(')').next().unwrap_or_default();
    let [_, owner] = inner.split(',').map(str::trim).collect::<Vec<_>>()[..] else {
        return !text.contains(')');
    };
    let is_value = notation.setup.cluster().values().iter().any(|value| value.as_str() == owner);
    let is_name = owner.chars().all(char::is_alphanumeric) && !is_value && !means_none(owner);
    is_name && !text.trim().starts_with("((") && notation.setup.numbering() == Numbering::Pairs
}

/// Parses `1st`, `2nd`, `3rd`, `4th` and so on.
fn ordinal(word: &str) -> Option<usize> {
    let word = word.to_lowercase();
    let digits = ["st", "nd", "rd", "th"].into_iter().find_map(|end| word.strip_suffix(end))?;
    digits.parse().ok().filter(|nth| *nth > 0)
}

/// Formats a number as an ordinal. This is the inverse of [`ordinal`].
pub(crate) fn format_ordinal(nth: usize) -> String {
    let end = match (nth % 10, nth % 100) {
        (1, tens) if tens != 11 => "st",
        (2, tens) if tens != 12 => "nd",
        (3, tens) if tens != 13 => "rd",
        _ => "th",
    };
    format!("{nth}{end}")
}

/// Parses the name of a message kind, in the deck's terms or the standard ones.
pub(crate) fn kind(notation: &Notation<'_>, name: Span<'_>) -> Result<MessageKind, LessonError> {
    synonyms::kind(notation, name.text).ok_or_else(|| {
        let kinds = notation.setup.cluster().kinds();
        let kinds =
            in_english(|| kinds.iter().map(|&kind| notation.kind(kind)).collect::<Vec<_>>().join(", "));
        name.error("lesson-unknown-kind", &[("text", name.text.into()), ("kinds", kinds.into())])
    })
}

/// Parses the name of a node.
pub(crate) fn node(notation: &Notation<'_>, name: Span<'_>) -> Result<NodeId, LessonError> {
    notation.setup.node_named(name.text).ok_or_else(|| {
        let all: Vec<&str> = notation.setup.nodes().map(|id| notation.setup.name(id)).collect();
        name.error("lesson-unknown-node", &[("text", name.text.into()), ("nodes", all.join(", ").into())])
    })
}

/// Formats a message as a script refers to it, with an ordinal if several in flight match.
pub(crate) fn describe(notation: &Notation<'_>, world: &World, packet: &Packet) -> String {
    let copy = if packet.copy_of.is_some() { "copy " } else { "" };
    let from = notation.setup.name(packet.from);
    let to = notation.setup.name(packet.to);
    let text = format!("{copy}{} {from} -> {to}", in_english(|| notation.message(&packet.message)));
    let patterns = parse(notation, Span::within(&text, 0..text.len())).unwrap_or_default();
    let matching = patterns.first().map_or_default(|pattern| pattern.find_in(notation, world));
    match matching.iter().position(|other| other.id == packet.id) {
        Some(index) if matching.len() > 1 => format!("{} {text}", format_ordinal(index + 1)),
        _ => text,
    }
}

/// Parses a list of node names.
pub(crate) fn nodes(notation: &Notation<'_>, names: Span<'_>) -> Result<Vec<NodeId>, LessonError> {
    let is_name = |word: &Span<'_>| !word.is("and") || notation.setup.node_named(word.text).is_some();
    match notation.setup.node_named(names.text.trim()) {
        None if names.items().any(|word| is_name(&word)) => {
            names.items().filter(is_name).map(|name| node(notation, name)).collect()
        }
        _ => Ok(vec![node(notation, names.trim())?]),
    }
}

/// Splits off a leading `slot N`, if present.
fn slot(text: Span<'_>) -> Result<(Option<u32>, Span<'_>), LessonError> {
    match text.word() {
        (word, rest) if word.is("slot") => {
            let (number, rest) = rest.word();
            let slot = if number.text == "0" { 0 } else { number.number()? };
            Ok((Some(slot), rest))
        }
        _ => Ok((None, text)),
    }
}

/// Splits off a leading log index, counted from 0, if present.
fn leading_index(text: Span<'_>) -> (Option<u32>, Span<'_>) {
    let (word, rest) = text.word();
    word.text.parse().map_or((None, text), |index| (Some(index), rest))
}

/// Splits off a leading request, if present. A request is a word before the sender that is not a node's name.
fn leading_request<'a>(notation: &Notation<'_>, text: Span<'a>) -> (Option<Value>, Span<'a>) {
    let (word, rest) = text.word();
    let is_request = !rest.text.is_empty()
        && !word.text.ends_with(',')
        && !rest.text.starts_with(',')
        && notation.setup.node_named(word.text).is_none();
    if is_request { (Some(Value::new(word.text)), rest) } else { (None, text) }
}

/// Splits off a leading ballot, if present. Node names never begin with a digit or a parenthesis.
pub(crate) fn leading_ballot<'a>(
    notation: &Notation<'_>,
    text: Span<'a>,
) -> Result<(Option<Number>, Span<'a>), LessonError> {
    if let Some(rest) = text.strip_prefix("(") {
        let pair = rest.split_once(")").and_then(|(pair, rest)| Some((pair.split_once(",")?, rest)));
        let ((round, proposer), rest) = pair.ok_or_else(|| text.quoting_error("lesson-bad-pair"))?;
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

/// Parses the senders. They must be separated by commas, which distinguishes them from the message's content.
fn senders(notation: &Notation<'_>, names: Span<'_>) -> Result<Vec<NodeId>, LessonError> {
    names.split(',').into_iter().map(|name| node(notation, name)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::library;
    use protocol::Setup;
    use sim::RandomSchedule;

    #[test]
    fn every_printed_message_parses_as_a_pattern() {
        let usual =
            Setup::KEYS.into_iter().filter_map(Setup::usual).map(|setup| (Rc::new(setup), Terms::Standard));
        let mut failures = Vec::new();
        for (seed, (setup, terms)) in
            (0..).zip(usual.chain(library().iter().map(|lesson| (Rc::clone(&lesson.setup), lesson.terms))))
        {
            let notation = Notation { setup: &setup, terms };
            let mut world = World::new(Rc::clone(&setup));
            for _ in 0..150 {
                let Some(event) = RandomSchedule::stormy(seed).next(&world) else { break };
                for packet in &world.apply(&event).expect("the event is enabled").sent {
                    let text = describe(&notation, &world, packet);
                    let patterns = parse(&notation, Span::within(&text, 0..text.len())).unwrap_or_default();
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
