//! Compares a message with the way in which papers and notes write it, such as `accept(5, "foo")`, `⟨promise, 5, ⊥⟩` or
//! `accept(n=2, slot=1, v=x)`. Brackets, commas and quotation marks only separate the arguments.

use super::names::{means_none, normalized};
use super::synonyms;
use crate::protocol::{Ballot, Content, Message, MessageKind};
use crate::text::Notation;

const SEPARATORS: &str = "()[]{}<>⟨⟩,;\"'`“”‘’·";
const BALLOT_NAMES: [&str; 7] = ["n", "b", "ballot", "round", "rnd", "term", "number"];
const SLOT_NAMES: [&str; 4] = ["s", "i", "slot", "index"];

/// The arguments of a written message.
#[derive(Default)]
pub(in crate::lesson) struct Arguments {
    /// The ballot if it has a name, and then the other arguments in their order.
    words: Vec<String>,
    slot: Option<u32>,
    /// Whether they end with a way to write "no vote".
    says_no_vote: bool,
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
        let spaced = text.replace(['=', ':'], " = ");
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
            if is_one_of(&SLOT_NAMES) && kind != MessageKind::Promise {
                arguments.slot = remaining.next().and_then(|slot| slot.parse().ok());
            } else if is_one_of(&BALLOT_NAMES) {
                arguments.words.splice(..0, remaining.next().map(normalized));
            } else if word != "=" && (!has_sign || word.parse::<u32>().is_ok()) {
                arguments.words.push(normalized(word));
            }
        }
        arguments.says_no_vote = kind == MessageKind::Promise && arguments.remove_no_vote();
        arguments
    }

    /// Removes an ending such as `null`, `⊥, ⊥` or `0, nil`. Returns whether there was one.
    fn remove_no_vote(&mut self) -> bool {
        let is_blank = |word: &String| means_none(word) || ["", "-", "–", "0", "-1"].contains(&word.as_str());
        let length = self.words.len();
        while self.words.last().is_some_and(is_blank) {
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

    pub fn describe(&self, notation: &Notation<'_>, message: &Message) -> bool {
        let has_no_vote = match message.content() {
            Content::Report(_, vote) => vote.is_none(),
            Content::Reports(_, votes) => votes.is_empty(),
            _ => true,
        };
        (self.slot.is_none() || self.slot == message.slot())
            && (has_no_vote || !self.says_no_vote)
            && (self.words.is_empty() || spellings(notation, message).contains(&self.words))
    }
}

/// Returns the lists of arguments that describe a message: its label's, and the usual selections of its fields.
fn spellings(notation: &Notation<'_>, message: &Message) -> Vec<Vec<String>> {
    let ballot_forms: [&dyn Fn(Ballot) -> String; 3] =
        [&|ballot| ballot.round.to_string(), &|ballot| notation.ballot(ballot), &|ballot| {
            format!("{} {}", ballot.round, notation.setup.name(ballot.proposer))
        }];
    let value = message.request().or(message.proposal().map(|proposal| &proposal.value));
    let value = value.map(ToString::to_string).unwrap_or_default();
    let slot = message.slot().map(|slot| slot.to_string()).unwrap_or_default();
    let mut texts = vec![notation.content(message), value.clone()];
    for form in ballot_forms {
        let Some(ballot) = message.ballot().map(form) else { continue };
        let votes = match message.content() {
            Content::Report(_, Some(vote)) => format!("{} {}", form(vote.ballot), vote.value),
            Content::Reports(_, votes) => {
                let vote = |&(slot, ballot, value)| format!("{slot} {} {value}", form(ballot));
                votes.iter().map(vote).collect::<Vec<_>>().join(" ")
            }
            Content::Refusal(_, promised) => form(promised),
            _ => String::new(),
        };
        let endings = ["", &slot, &value, &format!("{slot} {value}"), &votes].map(str::to_owned);
        texts.extend(endings.map(|ending| format!("{ballot} {ending}")));
    }
    texts.iter().map(|text| words(text).map(normalized).collect()).collect()
}
