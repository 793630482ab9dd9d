//! Compares a message with the way in which papers and notes write it, such as `accept(5, "foo")`, `⟨promise, 5, ⊥⟩` or
//! `accept(n=2, slot=1, v=x)`. Brackets, commas and quotation marks only separate the arguments.

use super::names::{means_none, normalized};
use super::synonyms;
use protocol::{Ballot, Content, Fact, Message, MessageKind, Value};
use sim::Packet;
use text::{Notation, Terms};

const SEPARATORS: &str = "()[]{}<>⟨⟩,;\"'`“”‘’·";
const BALLOT_NAMES: [&str; 7] = ["n", "b", "ballot", "round", "rnd", "term", "number"];
const SLOT_NAMES: [&str; 4] = ["s", "i", "slot", "index"];

/// The arguments of a written message.
#[derive(Default, PartialEq)]
pub(crate) struct Arguments {
    /// The ballot if it has a name, and then the other arguments in their order.
    words: Vec<String>,
    slot: Option<u32>,
    /// Whether they end with a way to write that the message has no vote or entry.
    says_nothing: bool,
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| c.is_whitespace() || SEPARATORS.contains(c)).filter(|word| !word.is_empty())
}

/// Splits a written message into its name and the rest.
pub(super) fn split_name(text: &str) -> (&str, &str) {
    let text = text.trim_start_matches(|c: char| c.is_whitespace() || SEPARATORS.contains(c));
    text.split_at(
        text.find(|c: char| c.is_whitespace() || c == ':' || SEPARATORS.contains(c)).unwrap_or(text.len()),
    )
}

impl Arguments {
    /// Reads a text, which may start with the name of the message's kind.
    pub fn parse(notation: &Notation<'_>, kind: MessageKind, text: &str) -> Self {
        let (name, rest) = split_name(text);
        let text = if synonyms::kind(notation, name) == Some(kind) { rest } else { text };
        let spaced = text.replace(['=', ':'], " = ").replace("{}", " none ").replace("[]", " none ");
        let mut remaining = words(&spaced).peekable();
        let mut arguments = Arguments::default();
        while let Some(word) = remaining.next() {
            let has_sign = remaining.next_if_eq(&"=").is_some();
            let has_number =
                remaining.peek().is_some_and(|next| next.starts_with(|c: char| c.is_ascii_digit()));
            // The page writes "slot 2" without a sign. A single letter would be a value.
            let is_one_of = |names: &[&str]| {
                has_number && (has_sign || word.len() > 1) && names.contains(&word.to_lowercase().as_str())
            };
            if is_one_of(&SLOT_NAMES) {
                // A promise has a slot for each vote.
                if kind != MessageKind::Promise {
                    arguments.slot = remaining.next().and_then(|slot| slot.parse().ok());
                }
            } else if is_one_of(&BALLOT_NAMES) {
                let round = remaining.next();
                let owner = remaining.next_if(|word| notation.setup.node_named(&normalized(word)).is_some());
                arguments.words.splice(..0, round.into_iter().chain(owner).map(normalized));
            } else if !["=", "voted"].contains(&word) && (!has_sign || word.parse::<u32>().is_ok()) {
                arguments.words.push(normalized(word));
            }
        }
        arguments.says_nothing = arguments.remove_blanks(kind);
        arguments
    }

    /// Removes an ending such as `null` or `⊥, ⊥`, and in a promise also `0, nil`. Returns whether there was one.
    fn remove_blanks(&mut self, kind: MessageKind) -> bool {
        let is_blank = |word: &String| {
            let is_no_ballot = kind == MessageKind::Promise && ["0", "-1"].contains(&word.as_str());
            is_no_ballot || means_none(word) || ["", "-", "–"].contains(&word.as_str())
        };
        let length = self.words.len();
        // A reply's result may be "none".
        while kind != MessageKind::Reply && self.words.last().is_some_and(is_blank) {
            self.words.pop();
        }
        self.words.len() < length
    }

    /// The ballot's round and what follows it.
    pub fn round(&self) -> Option<(u32, &[String])> {
        let (round, rest) = self.words.split_first()?;
        Some((round.parse().ok()?, rest))
    }

    /// The arguments that are not numbers.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.words.iter().map(String::as_str).filter(|word| word.parse::<f32>().is_err())
    }

    pub fn describe(&self, notation: &Notation<'_>, packet: &Packet) -> bool {
        let message = &packet.message;
        let has_nothing = match message.content() {
            Content::Report(_, vote) => vote.is_none(),
            Content::Reports(_, votes) => votes.is_empty(),
            _ => message.request().is_none() && message.proposal().is_none() && message.slot().is_none(),
        };
        let has_fields = (self.slot.is_none() || self.slot == message.slot())
            && (has_nothing || !self.says_nothing)
            && (self.words.is_empty() || spellings(notation, packet).contains(&self.words));
        has_fields || *self == Arguments::parse(notation, message.kind(), &details(notation, message))
    }

    /// Whether a message could be written with as many arguments.
    pub fn fit(&self, notation: &Notation<'_>, packet: &Packet) -> bool {
        let has_length = |words: &Vec<String>| words.len() == self.words.len();
        self.describe(notation, packet) || spellings(notation, packet).iter().any(has_length)
    }
}

/// What the stage writes below a message's name, such as "term 1, empty log".
fn details(notation: &Notation<'_>, message: &Message) -> String {
    let details = message.details();
    let texts =
        details.iter().map(|detail| notation.with_facts(&format!("detail-{}", detail.key), &detail.facts));
    texts.collect::<Vec<_>>().join(", ")
}

/// Returns the lists of arguments that describe a message: its label's, and the usual selections of its fields.
fn spellings(notation: &Notation<'_>, packet: &Packet) -> Vec<Vec<String>> {
    let message = &packet.message;
    let dotted = Notation { terms: Terms::Krishnamurthy, ..*notation };
    let with_owner = |ballot: Ballot| format!("{} {}", ballot.round, notation.setup.name(ballot.proposer));
    let ballot_forms: [&dyn Fn(Ballot) -> String; 4] = [
        &|ballot| ballot.round.to_string(),
        &|ballot| notation.ballot(ballot),
        &|ballot| dotted.ballot(ballot),
        &with_owner,
    ];
    let value = message.request().or(message.proposal().map(|proposal| &proposal.value));
    let value = value.map_or_default(ToString::to_string);
    let slot = message.slot().map_or_default(|slot| slot.to_string());
    // Raft's calls have further numbers after the term.
    let facts = message.details().into_iter().skip(1).flat_map(|detail| detail.facts);
    let numbers = facts
        .filter_map(|(_, fact)| if let Fact::Count(number) = fact { Some(number.to_string()) } else { None });
    let numbers = numbers.collect::<Vec<_>>().join(" ");
    let sender = notation.setup.name(packet.from);
    let mut texts = vec![notation.content(message), value.clone()];
    for form in ballot_forms {
        let Some(ballot) = message.ballot().map(form) else { continue };
        let listed = |vote: &dyn Fn(u32, String, &Value) -> String| match message.content() {
            Content::Reports(_, votes) => votes
                .iter()
                .map(|&(slot, ballot, value)| vote(slot, form(ballot), value))
                .collect::<Vec<_>>()
                .join(" "),
            Content::Report(_, Some(vote)) => format!("{} {}", form(vote.ballot), vote.value),
            Content::Refusal(_, promised) => form(promised),
            _ => String::new(),
        };
        let by_slot = listed(&|slot, ballot, value| format!("{slot} {ballot} {value}"));
        // This is the order of a pvalue in Paxos Made Moderately Complex, whose messages also begin with their sender.
        let by_ballot = listed(&|slot, ballot, value| format!("{ballot} {slot} {value}"));
        for ending in ["", &slot, &value, &format!("{slot} {value}"), &by_slot, &by_ballot, &numbers] {
            texts.extend([format!("{ballot} {ending}"), format!("{sender} {ballot} {ending}")]);
        }
    }
    texts.iter().map(|text| words(text).map(normalized).collect()).collect()
}
