//! Formats ballots, proposals, messages and state in a deck's notation: `8` or `(8,A)`, `((8,A), foo)`.

use super::Label;
use super::catalogue::attribute;
use super::{Arg, say, say_as};
use protocol::synod::BallotNotation;
use protocol::{
    Ballot, Content, Fact, Field, FieldKey, FieldValue, Message, MessageKind, NodeId, NodeState, Numbering,
    Premise, Proposal, Rule, Setup, Value,
};
use strum::VariantArray as _;

/// A terminology for message kinds, fields and ballots. A deck's own terms are the catalogue attributes named after it.
/// Where it has none, the standard term is used.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Terms {
    /// The standard terms of the literature.
    #[default]
    Standard,
    /// Thomas Marshall's talk: a promise is "ready", fields are "highest proposed" and so on.
    Marshall,
    /// Umar Javed's "Paxos by Example": messages read `ACCEPT(4, 5)`, a missing value is `null` and a missing ballot is
    /// 0.
    Javed,
    /// Andrew Helwer's Dr. TLA+ lecture: ballots read `server.round`.
    Helwer,
    /// Hein Meling and Leander Jehl's "Paxos Explained from Scratch": messages read `⟨Acc, 1, m1, 1⟩`, and states σ²¹.
    Meling,
    /// Arvind Krishnamurthy's "Paxos Made Moderately Complex": ballots read `0.1`, pvalues `<0.1, 1, A>`.
    Krishnamurthy,
}

impl Terms {
    /// Every terminology, with its name in lesson front matter and in the catalogue. The standard one has no attributes
    /// in the catalogue, so its lookups return the messages themselves.
    pub const ALL: [(&'static str, Terms); 6] = [
        ("standard", Terms::Standard),
        ("marshall", Terms::Marshall),
        ("javed", Terms::Javed),
        ("helwer", Terms::Helwer),
        ("meling", Terms::Meling),
        ("krishnamurthy", Terms::Krishnamurthy),
    ];

    /// A protocol's default terms: those of its deck, if that notation is more informative than
    /// the standard one.
    pub fn usual(setup: &Setup) -> Self {
        match setup {
            _ if setup.rung().is_some() => Terms::Meling,
            Setup::Pmmc(_) => Terms::Krishnamurthy,
            _ => Terms::Standard,
        }
    }

    /// The terms of the deck that a protocol comes from, if they differ from the standard ones.
    pub fn of_deck(setup: &Setup) -> Option<Self> {
        let terms = if matches!(setup, Setup::Ladder(_)) { Terms::Meling } else { Terms::usual(setup) };
        (terms != Terms::Standard).then_some(terms)
    }

    /// The terms with this name in a lesson's front matter.
    pub fn named(name: &str) -> Option<Self> {
        Terms::ALL.into_iter().find(|(other, _)| *other == name).map(|(_, terms)| terms)
    }

    /// The name of these terms in lesson front matter and in catalogue attributes.
    pub fn key(self) -> &'static str {
        Terms::ALL.into_iter().find(|(_, terms)| *terms == self).map_or("", |(key, _)| key)
    }

    /// Formats a catalogue message in these terms.
    pub fn say(self, key: &str, args: &[(&str, Arg)]) -> String {
        say_as(key, self.key(), args)
    }

    fn word(self, key: &str) -> String {
        self.say(key, &[])
    }

    /// Whether ballots are written with a dot, as `server.round` or `round.server`.
    fn has_dotted_ballots(self) -> bool {
        matches!(self, Terms::Helwer | Terms::Krishnamurthy)
    }

    /// Whether the round comes before the dot in a ballot.
    pub fn has_round_first(self) -> bool {
        self == Terms::Krishnamurthy
    }

    /// Whether accepted log entries are written as pvalues.
    pub(super) fn has_pvalues(self) -> bool {
        self == Terms::Krishnamurthy
    }

    /// The text for an empty field.
    pub fn nothing(self) -> String {
        self.word("value-none")
    }

    /// The text for a ballot field that is not yet set.
    pub fn no_number(self) -> String {
        self.word("number-none")
    }

    /// The name of a kind of message.
    pub fn kind(self, kind: MessageKind) -> String {
        self.word(&format!("kind-{}", kind.key()))
    }

    /// The name of a field.
    pub fn field(self, key: FieldKey) -> String {
        self.word(&format!("field-{}", key.key()))
    }

    /// Finds a message kind by its name in these terms, or by its key.
    pub fn kind_named(self, name: &str) -> Option<MessageKind> {
        MessageKind::ALL.iter().copied().find(|&kind| self.kind(kind) == name || kind.key() == name)
    }

    /// Finds a field among `of` by its name in these terms, its standard name or its key.
    pub fn field_named(self, name: &str, of: &[FieldKey]) -> Option<FieldKey> {
        let by = |terms: Terms| of.iter().copied().find(|&key| terms.field(key) == name);
        let by_key = || of.iter().copied().find(|key| key.key() == name);
        by(self).or_else(|| by(Terms::Standard)).or_else(by_key)
    }
}

/// A formatter that combines a cluster's node names with a deck's terms.
#[derive(Clone, Copy, Debug)]
pub struct Notation<'a> {
    /// The cluster.
    pub setup: &'a Setup,
    /// The deck's terms.
    pub terms: Terms,
}

impl Notation<'_> {
    /// Whether ballots are written round.server.
    pub fn has_round_first(&self) -> bool {
        self.terms.has_round_first()
            || matches!(self.setup, Setup::Synod(config)
                if config.switches.notation == BallotNotation::RoundServer)
    }

    /// Formats a node's name, with trailing digits as a subscript: `A2` becomes A₂.
    pub fn node(&self, node: NodeId) -> String {
        node_label(self.setup.name(node))
    }

    /// The nodes' names, separated by commas.
    pub fn nodes(&self, nodes: impl Iterator<Item = NodeId>) -> String {
        nodes.map(|node| self.node(node)).collect::<Vec<_>>().join(", ")
    }

    /// Formats a ballot: `8`, `(8,A)`, or `5.4` for round 4 of server S5.
    pub fn ballot(&self, ballot: Ballot) -> String {
        match self.setup.numbering() {
            Numbering::Plain => ballot.round.to_string(),
            Numbering::Pairs if self.has_round_first() => {
                format!("{}.{}", ballot.round, self.server(ballot.proposer))
            }
            Numbering::Pairs if self.terms.has_dotted_ballots() => {
                format!("{}.{}", self.server(ballot.proposer), ballot.round)
            }
            Numbering::Pairs => format!("({},{})", ballot.round, self.node(ballot.proposer)),
            Numbering::Named => self.node(ballot.proposer),
            Numbering::Unnumbered => String::new(),
        }
    }

    /// Finds the proposer that `server` denotes in a dotted ballot.
    pub fn server_named(&self, server: &str) -> Option<NodeId> {
        self.setup.proposers().find(|&node| self.server(node) == server)
    }

    /// A proposer's label in a dotted ballot: its number, such as the 5 of S5, or otherwise its name.
    fn server(&self, node: NodeId) -> &str {
        let name = self.setup.name(node);
        let number = name.trim_start_matches(|c: char| !c.is_ascii_digit());
        // Two proposers must not look the same.
        let is_shared = || {
            self.setup.proposers().any(|other| {
                other != node
                    && self.setup.name(other).trim_start_matches(|c: char| !c.is_ascii_digit()) == number
            })
        };
        if number.is_empty() || !self.terms.has_dotted_ballots() && is_shared() { name } else { number }
    }

    /// Formats a proposal: `(8, foo)` or `((8,A), foo)`, or only the value if it has no ballot.
    pub fn proposal(&self, proposal: &Proposal) -> String {
        pair(&self.ballot(proposal.ballot), proposal.value.as_str(), proposal.ballot)
    }

    /// Formats a message's payload, without its kind: `(8,A) foo`.
    pub fn content(&self, message: &Message) -> String {
        match message.commit_index() {
            Some(commit) => format!("{}, {commit}", self.payload(message)),
            None => self.payload(message),
        }
    }

    /// Formats a message's payload, without its commit index.
    fn payload(&self, message: &Message) -> String {
        match message.content() {
            Content::Sequence(..) if let Some((request, result)) = self.reply(message) => {
                result.map_or_else(|| request.to_string(), |result| format!("{request}, {result}"))
            }
            Content::Slot(_) if !message.wanted_slots().is_empty() => {
                super::places::slot_list(message.wanted_slots())
            }
            Content::Nothing => String::new(),
            Content::Number(ballot) => self.ballot(ballot),
            Content::Report(ballot, None) => {
                self.terms.say("content-no-report", &[("n", self.ballot(ballot).into())])
            }
            Content::Report(ballot, Some(reported)) => {
                format!("{}, {}", self.ballot(ballot), self.proposal(reported))
            }
            Content::Proposal(proposal) if proposal.ballot == Ballot::UNNUMBERED => {
                proposal.value.to_string()
            }
            Content::Proposal(proposal) => {
                let n = self.ballot(proposal.ballot);
                let args = [("n", n.into()), ("value", proposal.value.as_str().into())];
                self.terms.say("content-proposal", &args)
            }
            Content::Refusal(ballot, promised) => {
                format!("{} ≤ {}", self.ballot(ballot), self.ballot(promised))
            }
            Content::Found(value) => value.map_or_else(|| say("value-no", &[]), ToString::to_string),
            Content::Answer(is_yes) => say(if is_yes { "value-yes" } else { "value-no" }, &[]),
            Content::State(state) => state_word(state),
            Content::Entry(index, value) if self.terms.has_pvalues() => format!("{index}, {value}"),
            Content::Entry(index, value) => format!("{index}: {value}"),
            Content::Command(value) => value.to_string(),
            Content::Order(round, value, Some(slot)) if self.terms.has_pvalues() => {
                self.pvalue(slot, round, value)
            }
            Content::Order(round, value, slot) => self.order(round, value, slot),
            Content::Reports(round, reports) if self.terms.has_pvalues() => self.adoption(round, &reports),
            Content::Reports(round, reports) => self.reports(round, &reports),
            Content::Sequence(state, server) => self.state(state, Some(server)),
            Content::Answered(ballot, slot) => format!("{}, {slot}", self.ballot(ballot)),
            Content::Result(command, result) => format!("{command}, {result}"),
            Content::Slot(slot) => slot.to_string(),
        }
    }

    /// Formats an ordered request as round, request and slot, omitting absent parts: `1, m1, 2`.
    fn order(&self, round: Ballot, value: &Value, slot: Option<u32>) -> String {
        let round = Some(round).filter(|round| *round != Ballot::UNNUMBERED).map(|round| self.ballot(round));
        let parts = round.into_iter().chain([value.to_string()]).chain(slot.map(|slot| slot.to_string()));
        parts.collect::<Vec<_>>().join(", ")
    }

    /// Formats a promise's reports: `2, (1,m1)`. Slots are shown unless the only report is for slot 1.
    fn reports(&self, round: Ballot, reports: &[(u32, Ballot, &Value)]) -> String {
        const SHOWN_MAX: usize = 4;
        let entry = |&(slot, round, value): &(u32, Ballot, &Value)| {
            let vote = self.vote(round, value);
            if slot == 1 && reports.len() == 1 { vote } else { format!("{slot}:{vote}") }
        };
        let skipped = reports.len().saturating_sub(SHOWN_MAX);
        let mut parts: Vec<String> = reports[skipped..].iter().map(entry).collect();
        if skipped > 0 {
            parts.insert(0, "…".to_owned());
        }
        let reported = if parts.is_empty() { "(–)".to_owned() } else { parts.join(", ") };
        format!("{}, {reported}", self.ballot(round))
    }

    /// Formats a message's payload in compact form.
    pub fn short_content(&self, message: &Message) -> String {
        match (message.ballot(), message.content()) {
            (_, Content::Order(_, value, _) | Content::Entry(_, value)) if self.terms.has_pvalues() => {
                value.to_string()
            }
            (_, Content::Order(_, value, _)) => value.to_string(),
            (Some(ballot), _) => self.ballot(ballot),
            (None, Content::Nothing) => self.kind(message.kind()),
            (None, Content::Sequence(state, server)) if self.reply(message).is_none() => {
                self.executed(state, Some(server))
            }
            (None, _) => self.content(message),
        }
    }

    /// Formats a message: `accept (8,A) foo`, or `ACCEPT(4, 5)`.
    pub fn message(&self, message: &Message) -> String {
        let kind = self.kind(message.kind());
        let key = match message.content() {
            Content::Nothing => return kind,
            // The deck omits the kind of client requests and replies.
            _ if matches!(message.kind(), MessageKind::Request | MessageKind::Reply) => "message-plain",
            _ => "message-label",
        };
        self.terms.say(key, &[("kind", kind.into()), ("content", self.content(message).into())])
    }

    /// Formats a field's value, or `none` if it is empty.
    pub fn value(&self, value: &FieldValue) -> String {
        let none = || self.terms.nothing();
        match value {
            FieldValue::Ballot(ballot) => {
                ballot.map_or_else(|| self.terms.no_number(), |ballot| self.ballot(ballot))
            }
            FieldValue::Proposal(proposal) => proposal.as_ref().map_or_else(none, |p| self.proposal(p)),
            FieldValue::Value(value) => value.as_ref().map_or_else(none, ToString::to_string),
            FieldValue::Count(count) => format!("{}/{}", count.have, count.of),
            FieldValue::Phase(phase) => self.phase(*phase),
            FieldValue::Tally(tally) if tally.is_empty() => none(),
            FieldValue::Tally(tally) => {
                let entries = tally
                    .iter()
                    .map(|(p, count)| format!("{} {}/{}", self.proposal(p), count.have, count.of));
                entries.collect::<Vec<_>>().join("; ")
            }
            FieldValue::State(state) => state_word(*state),
            FieldValue::Record(record) => record.map_or_else(none, state_word),
            FieldValue::Number(number) => number.to_string(),
            FieldValue::Money(dollars) => format!("${dollars}"),
            FieldValue::Flag(flag) => self.terms.say(if *flag { "value-yes" } else { "value-no" }, &[]),
            FieldValue::Sequence(state) => self.executed(state, None),
            FieldValue::Seen(seen) if seen.is_empty() => none(),
            FieldValue::Seen(seen) => self.states(seen),
            FieldValue::Values(values) => super::states::requests(values),
            FieldValue::Slots(entries) => self.slots(entries),
            FieldValue::Learns(entries) => self.learns(entries),
            FieldValue::Pvalues(entries) => self.pvalues(entries),
            FieldValue::Nodes(nodes) => nodes.map_or_else(none, |nodes| self.nodes(nodes.iter())),
            FieldValue::List(values) => super::pvalues::list(values.iter().map(ToString::to_string)),
            FieldValue::Pairs(pairs) => super::pvalues::pairs(pairs),
            FieldValue::Log(entries) if entries.is_empty() => none(),
            FieldValue::Log(entries) => {
                let entry =
                    |entry: &Option<Value>| entry.as_ref().map_or_else(|| "–".to_owned(), Value::to_string);
                format!("[{}]", entries.iter().map(entry).collect::<Vec<_>>().join(", "))
            }
        }
    }

    /// Formats a field's name and value: `highest proposed = (8,A)`.
    pub fn field(&self, field: &Field) -> String {
        format!("{} = {}", self.field_name(field.key), self.value(&field.value))
    }

    /// Formats the explanation of a rule that a node applied.
    pub fn rule(&self, node: NodeId, rule: &Rule) -> String {
        let mut facts = rule.facts();
        facts.insert(0, ("node", Fact::Node(node)));
        self.with_facts(&format!("rule-{}", rule.key()), &facts)
    }

    /// Formats a catalogue message whose arguments come from a protocol. A message that relies on a premise has an
    /// attribute such as `.unless-kept-promises`, for a cluster that has turned it off.
    pub fn with_facts(&self, key: &str, facts: &[(&str, Fact)]) -> String {
        let args: Vec<_> = facts.iter().map(|(name, fact)| (*name, self.fact(fact))).collect();
        let mut missing = Premise::VARIANTS.iter().filter(|&&premise| !self.setup.cluster().upholds(premise));
        let cautious =
            missing.find_map(|premise| attribute(key, &format!("unless-{}", <&str>::from(premise)), &args));
        cautious.unwrap_or_else(|| self.say(key, &args))
    }

    /// Returns a rule's citation.
    pub fn source(&self, rule: &Rule) -> String {
        say(&format!("source-{}", rule.key()), &[])
    }

    fn fact(&self, fact: &Fact) -> Arg {
        match fact {
            Fact::Ballot(ballot) => Arg::Text(self.ballot(*ballot)),
            Fact::Proposal(proposal) => Arg::Text(self.proposal(proposal)),
            Fact::Value(value) => Arg::Text(value.to_string()),
            Fact::Count(count) => Arg::Number(*count),
            Fact::Node(node) => Arg::Text(self.node(*node)),
            Fact::State(state) => Arg::Text(state_word(*state)),
            Fact::Told((state, server)) => Arg::Text(self.executed(state, Some(*server))),
        }
    }
}

/// Writes a ballot and a value, which may have been shortened, in the one way that every view does: `(8, foo)`.
pub fn pair(ballot_text: &str, value: &str, ballot: Ballot) -> String {
    if ballot == Ballot::UNNUMBERED { value.to_owned() } else { format!("({ballot_text}, {value})") }
}

/// The name of a state: `READY`.
pub fn state_word(state: NodeState) -> String {
    state.label()
}

/// Formats a node's name, with digits after letters as a subscript: `A2` becomes A₂.
pub fn node_label(name: &str) -> String {
    let letters = name.trim_end_matches(|c: char| c.is_ascii_digit());
    if letters.is_empty() || letters.ends_with(['-', '_']) {
        return name.to_owned();
    }
    let subscript =
        |digit: char| digit.to_digit(10).and_then(|value| char::from_u32(0x2080 + value)).unwrap_or(digit);
    letters.chars().chain(name[letters.len()..].chars().map(subscript)).collect()
}
