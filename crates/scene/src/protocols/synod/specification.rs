//! The TLA+ specification panel.
//!
//! It shows the action matching the last step, the conjuncts that allowed it or the one it violated, the variables'
//! values, and the actions that an event could take next. The mapping comes from `check/protocols/synod/refinement.rs`.

use crate::panels::rules::lines_of;
use check::{
    Breach, Idle, Natural, SpecMessage, SpecState, Taken, Vote, enabled_actions, explain, idle_actions,
};
use protocol::saturating_u32;
use protocol::synod::Config;
use protocol::{Ballot, NodeId, NodeSet, Numbering, Setup};
use sim::{Event, History};
use text::{Arg, Notation, Terms, say};

/// The specification panel at one moment of a single-decree Paxos run.
#[derive(Clone, Debug, PartialEq)]
pub struct SpecSheet {
    /// The lines of the specification's text.
    pub lines: Vec<SpecLine>,
    /// A sentence that describes the last step.
    pub taken: String,
    /// Whether the specification allows the last step.
    pub is_allowed: bool,
    /// The name and value of each variable.
    pub variables: Vec<(&'static str, String)>,
    /// The actions that an enabled event would take, each with the first such event.
    pub enabled: Vec<(String, Event)>,
    /// The other actions that the specification allows, each with the reason why no event takes it.
    pub idle: Vec<(String, String)>,
}

/// A line of the specification.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SpecLine {
    /// The line's text.
    pub text: &'static str,
    /// Whether the line belongs to the last step's action.
    pub is_lit: bool,
    /// Whether the line is the conjunct that the last step violates.
    pub is_broken: bool,
    /// The line's evaluated value, if it is relevant to the last step.
    pub note: String,
}

/// A fragment that identifies a line, and the line's evaluated value.
type Note = (&'static str, String);

/// Builds the specification panel at the cursor. Returns `None` if the protocol is not single-decree Paxos or the
/// specification has not loaded.
pub fn spec_sheet(history: &History, terms: Terms) -> Option<SpecSheet> {
    let world = history.world();
    let Setup::Synod(config) = &**world.setup() else { return None };
    let writer = Writer { config, notation: Notation { setup: world.setup(), terms } };
    let (before, now) = states(history)?;
    let taken = before.as_ref().map(|before| explain(config, before, &now));
    let (action, notes, breach) = match (&taken, &before) {
        (Some(Ok(taken)), Some(before)) => (definition(taken), writer.notes(taken, before), None),
        (Some(Err(breach)), Some(before)) => {
            let action = attempted(before, &now);
            (action, Vec::new(), action.and_then(|action| violated_line(action, *breach)))
        }
        _ => (None, Vec::new(), None),
    };
    let mut lines = highlighted_lines(action, breach);
    if lines.is_empty() {
        // The specification has not been fetched yet.
        return None;
    }
    for (text, note) in notes {
        let line =
            lines.iter_mut().find(|line| line.is_lit && line.text.contains(text) && line.note.is_empty());
        if let Some(line) = line {
            line.note = note;
        }
    }
    let has_decided = !world.ledger().chosen.is_empty();
    // Messages and votes are never retracted, so no run can violate `Stays`.
    let assertions = [
        ("Consistency ==", if now.is_consistent(config) { "spec-holds" } else { "spec-violated" }),
        ("Stays ==", "spec-stays"),
        ("Decides ==", if has_decided { "spec-holds" } else { "spec-not-yet" }),
    ];
    for (text, key) in assertions {
        if let Some(line) = lines.iter_mut().find(|line| line.text.starts_with(text)) {
            line.note = say(key, &[]);
            line.is_broken = key == "spec-violated";
        }
    }
    let (taken_now, enabled): (Vec<Taken>, Vec<_>) = enabled_actions(world, &now)
        .into_iter()
        .filter_map(|(taken, events)| {
            let label = writer.action(&taken);
            Some((taken, (label, events.into_iter().next()?)))
        })
        .unzip();
    let idle = idle_actions(world, &now, &taken_now).into_iter();
    let idle = idle.map(|(taken, why)| (writer.action(&taken), writer.reason(why))).collect();
    Some(SpecSheet {
        lines,
        taken: match &taken {
            None => say("spec-init", &[]),
            Some(Ok(taken)) => writer.sentence(taken),
            Some(Err(breach)) => say(breach_key(*breach), &[]),
        },
        is_allowed: !matches!(taken, Some(Err(_))),
        variables: writer.variables(&now),
        enabled,
        idle,
    })
}

/// Returns the specification's states before and after the last step. The first is `None` at the start of a run.
fn states(history: &History) -> Option<(Option<SpecState>, SpecState)> {
    let line = &history.line()[..=history.position()];
    let mut now = SpecState::start(&history.moment(line[0]).world)?;
    let mut before = None;
    for (place, &moment) in line.iter().enumerate().skip(1) {
        let moment = history.moment(moment);
        let Some(step) = moment.step.as_deref() else { continue };
        if place + 1 == line.len() {
            before = Some(now.clone());
        }
        now.go_on(&moment.world, step);
    }
    Some((before, now))
}

/// Returns the name of the definition for the action that a step took.
fn definition(taken: &Taken) -> Option<&'static str> {
    match taken {
        Taken::Stutter => None,
        Taken::Phase1a(_) => Some("Phase1a"),
        Taken::Phase1b(..) => Some("Phase1b"),
        Taken::Phase2a { .. } => Some("Phase2a"),
        Taken::Phase2b(..) => Some("Phase2b"),
    }
}

/// Infers the action that a forbidden step attempted from the message that it sent.
fn attempted(before: &SpecState, now: &SpecState) -> Option<&'static str> {
    let message = now.msgs.iter().find(|message| !before.msgs.contains(*message))?;
    Some(match message {
        SpecMessage::OneA(_) => "Phase1a",
        SpecMessage::OneB(..) => "Phase1b",
        SpecMessage::TwoA(..) => "Phase2a",
        SpecMessage::TwoB(..) => "Phase2b",
    })
}

/// Returns a fragment of the line that holds the violated conjunct.
fn violated_line(action: &str, breach: Breach) -> Option<&'static str> {
    match (breach, action) {
        (Breach::NothingToAnswer, "Phase1b") => Some("m.type = \"1a\""),
        (Breach::NothingToAnswer, _) => Some("m.type = \"2a\""),
        (Breach::NotAbovePromise, "Phase1b") => Some("m.bal > maxBal[a]"),
        (Breach::NotAbovePromise, _) => Some("m.bal >= maxBal[a]"),
        (Breach::WrongReport, _) => Some("mbal |-> maxVBal[a]"),
        (Breach::SecondProposal, _) => Some("~ \\E m \\in msgs : m.type = \"2a\""),
        (Breach::NotShownSafe, _) => Some("\\/ \\E m \\in Votes(Q, b) :"),
        (Breach::ElseChanged, "Phase2b") => Some("maxBal'  = [maxBal"),
        (Breach::ElseChanged, _) => Some("UNCHANGED"),
        (Breach::NoAction, _) => None,
    }
}

fn breach_key(breach: Breach) -> &'static str {
    match breach {
        Breach::NoAction => "spec-no-action",
        Breach::NothingToAnswer => "spec-nothing-to-answer",
        Breach::NotAbovePromise => "spec-not-above-promise",
        Breach::WrongReport => "spec-wrong-report",
        Breach::SecondProposal => "spec-second-proposal",
        Breach::NotShownSafe => "spec-not-shown-safe",
        Breach::ElseChanged => "spec-else-changed",
    }
}

/// Returns the specification's lines, highlighting those of `action` and marking the one that contains `broken`.
fn highlighted_lines(action: Option<&str>, broken: Option<&str>) -> Vec<SpecLine> {
    let mut is_within = false;
    let line = |text: &'static str| {
        // A definition ends where the next one, or a comment, begins.
        if !text.starts_with(' ') {
            let name = text.split_once('(').map_or("", |(name, _)| name);
            is_within = text.contains("==") && action == Some(name);
        }
        let is_broken = is_within && broken.is_some_and(|broken| text.contains(broken));
        SpecLine { text, is_lit: is_within, is_broken, note: String::new() }
    };
    lines_of("tla").into_iter().map(line).collect()
}

struct Writer<'a> {
    config: &'a Config,
    notation: Notation<'a>,
}

impl Writer<'_> {
    /// Formats a ballot as a natural number, followed by its usual notation if that differs.
    fn ballot(&self, natural: Natural) -> String {
        match self.config.numbering {
            Numbering::Pairs | Numbering::Named => {
                let proposers = Natural::try_from(self.config.proposers.len()).unwrap_or(1).max(1);
                let round = saturating_u32(natural / proposers);
                let proposer = NodeId(u8::try_from(natural % proposers).unwrap_or(0));
                format!("{natural} = {}", self.notation.ballot(Ballot { round, proposer }))
            }
            _ => natural.to_string(),
        }
    }

    fn acceptor(&self, index: NodeId) -> String {
        let id = self.config.acceptor_ids().nth(index.index());
        id.map_or_default(|id| self.notation.node(id))
    }

    fn quorum(&self, quorum: NodeSet) -> String {
        let names: Vec<String> = quorum.iter().map(|id| self.acceptor(id)).collect();
        format!("{{{}}}", names.join(", "))
    }

    /// Formats an action and its parameters in TLA+ syntax.
    fn action(&self, taken: &Taken) -> String {
        match taken {
            Taken::Stutter => "UNCHANGED vars".to_owned(),
            Taken::Phase1a(ballot) => format!("Phase1a({})", self.ballot(*ballot)),
            Taken::Phase1b(acceptor, ballot) => {
                format!("Phase1b({}), m.bal = {}", self.acceptor(*acceptor), self.ballot(*ballot))
            }
            Taken::Phase2a { ballot, value, .. } => format!("Phase2a({}, {value})", self.ballot(*ballot)),
            Taken::Phase2b(acceptor, ballot, value) => {
                format!(
                    "Phase2b({}), m.bal = {}, m.val = {value}",
                    self.acceptor(*acceptor),
                    self.ballot(*ballot)
                )
            }
        }
    }

    /// Explains why no event takes an action.
    fn reason(&self, why: Idle) -> String {
        let of = |key: &str, id: NodeId| say(key, &[("node", self.notation.node(id).into())]);
        match why {
            Idle::Down(id) => of("spec-idle-down", id),
            Idle::Lost => say("spec-idle-lost", &[]),
            Idle::Unheard(id) => of("spec-idle-unheard", id),
            Idle::GivenUp => say("spec-idle-given-up", &[]),
            Idle::OtherValue(id) => of("spec-idle-other-value", id),
        }
    }

    fn sentence(&self, taken: &Taken) -> String {
        match taken {
            Taken::Stutter => say("spec-stutter", &[]),
            taken => say("spec-taken", &[("action", Arg::from(self.action(taken)))]),
        }
    }

    /// Evaluates the conjuncts that allowed a step.
    fn notes(&self, taken: &Taken, before: &SpecState) -> Vec<Note> {
        let promised = |acceptor: NodeId| number(before.max_bal.get(acceptor.index()).copied().flatten());
        match taken {
            Taken::Stutter => Vec::new(),
            Taken::Phase1a(ballot) => {
                vec![("~ \\E m \\in msgs", say("spec-none-yet", &[("ballot", ballot.to_string().into())]))]
            }
            Taken::Phase1b(acceptor, ballot) => {
                let reported = before.max_vote.get(acceptor.index()).cloned().flatten();
                vec![
                    ("m.bal > maxBal[a]", format!("{ballot} > {}", promised(*acceptor))),
                    ("mbal |-> maxVBal[a]", vote_text(reported.as_ref())),
                ]
            }
            Taken::Phase2a { ballot, value, quorum, highest } => {
                let none_yet = say("spec-none-yet", &[("ballot", ballot.to_string().into())]);
                let shown = match highest {
                    None => ("\\/ Votes(Q, b) = {}", say("spec-no-votes", &[])),
                    Some(vote) => ("m.mval = v", format!("{value}, {}", vote_text(Some(vote)))),
                };
                vec![
                    ("~ \\E m \\in msgs", none_yet),
                    ("\\E Q \\in Quorum", format!("Q = {}", self.quorum(*quorum))),
                    shown,
                ]
            }
            Taken::Phase2b(acceptor, ballot, _) => {
                vec![("m.bal >= maxBal[a]", format!("{ballot} >= {}", promised(*acceptor)))]
            }
        }
    }

    /// Formats the value of each variable.
    fn variables(&self, state: &SpecState) -> Vec<(&'static str, String)> {
        let of_each = |value_of: &dyn Fn(usize) -> String| {
            let names = self.config.acceptor_ids().enumerate();
            let each = names.map(|(index, id)| format!("{} {}", self.notation.node(id), value_of(index)));
            each.collect::<Vec<_>>().join(", ")
        };
        let vote = |index: usize| state.max_vote.get(index).and_then(Option::as_ref);
        let kinds = |message: &SpecMessage| match message {
            SpecMessage::OneA(_) => 0,
            SpecMessage::OneB(..) => 1,
            SpecMessage::TwoA(..) => 2,
            SpecMessage::TwoB(..) => 3,
        };
        let count = |kind: usize| state.msgs.iter().filter(|message| kinds(message) == kind).count();
        let messages = ["1a", "1b", "2a", "2b"].iter().enumerate();
        vec![
            ("maxBal", of_each(&|index| number(state.max_bal.get(index).copied().flatten()))),
            ("maxVBal", of_each(&|index| number(vote(index).map(|vote| vote.0)))),
            ("maxVal", of_each(&|index| vote(index).map_or("None".to_owned(), |vote| vote.1.to_string()))),
            (
                "msgs",
                messages
                    .map(|(kind, name)| format!("{} × {name}", count(kind)))
                    .collect::<Vec<_>>()
                    .join(", "),
            ),
        ]
    }
}

fn number(natural: Option<Natural>) -> String {
    natural.map_or("-1".to_owned(), |natural| natural.to_string())
}

fn vote_text(vote: Option<&Vote>) -> String {
    let (ballot, value) = vote.map_or(("-1".to_owned(), "None".to_owned()), |(ballot, value)| {
        (ballot.to_string(), value.to_string())
    });
    format!("mbal = {ballot}, mval = {value}")
}
