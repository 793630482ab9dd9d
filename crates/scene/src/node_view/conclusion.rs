//! "What could be true": a picture and a verdict for each run that was found, and what follows from them all.

use super::is_sound;
use super::picture::{self, RunPicture};
use crate::View;
use crate::protocols::synod::state::proposer;
use check::possible::{Case, PossibleRuns, Question, has_quorum, own_value, proposals};
use protocol::{NodeId, Proposal, Role, Value};
use sim::{History, Knowledge, World};
use text::{Arg, say};

#[derive(Clone, Debug, PartialEq)]
pub struct Possibilities {
    /// The question, as a heading.
    pub title: String,
    pub pictures: Vec<RunPicture>,
    pub conclusion: String,
    /// How to read the pictures.
    pub key: String,
    /// The label of *Break the rule*, if there is a run in which that chooses two values.
    pub breaking: Option<String>,
}

/// What a proposer with a quorum could send.
struct Options {
    adopted: Option<Value>,
    /// `None` if a leader has no request of its own.
    own: Option<Value>,
}

/// `history` is the node's view, and `view` shows its end.
pub fn possibilities(
    history: &History,
    view: &View<'_>,
    question: &Question,
    found: &PossibleRuns,
) -> Possibilities {
    let node = view.world.observer().expect("a node's view").node;
    let writer = Writer { view, node, question, options: options(view.world, node, question) };
    let worlds: Vec<&World> = found.runs.iter().map(|(_, run)| &**run.world()).collect();
    let columns = picture::columns(question, &worlds);
    let picture = |(case, run): &(Case, History)| RunPicture {
        case: *case,
        ballots: picture::headings(view, &columns),
        rows: picture::rows(view, question, run.world(), &columns),
        verdict: writer.verdict(*case, run.world()),
        values: writer.safety(run.world()),
    };
    let known = Knowledge::of(history, node, question.slot()).filter(|known| is_sound(view, known));
    let mut sentences = vec![writer.certainty(known.as_ref(), found), writer.advice(&worlds)];
    sentences.retain(|sentence| !sentence.is_empty());
    let safety_key = writer.options.as_ref().map(|_| writer.say("possible-safe-key"));
    let key = safety_key
        .into_iter()
        .chain(writer.example(history, &worlds).filter(|_| known.is_none()))
        .chain([writer.say("possible-key")]);
    Possibilities {
        title: writer.title(),
        pictures: found.runs.iter().map(picture).collect(),
        conclusion: sentences.join(" "),
        key: key.collect::<Vec<_>>().join(" "),
        breaking: found.broken.as_ref().map(|_| writer.say("possible-break")),
    }
}

fn options(world: &World, id: NodeId, question: &Question) -> Option<Options> {
    let Question::Below { ballot, slot } = *question else { return None };
    let node = world.node(id);
    let adopted = match slot.zip(node.server()) {
        Some((slot, server)) => {
            let resent = node.accepted_in(slot).filter(|vote| vote.ballot == ballot).map(|vote| vote.value);
            server.resend.get(&slot).map(|request| request.value.clone()).or(resent)
        }
        None => proposer(node)?.reported.as_ref().map(|vote| vote.value.clone()),
    };
    has_quorum(world, id).then(|| Options { adopted, own: own_value(node).cloned() })
}

struct Writer<'a> {
    view: &'a View<'a>,
    node: NodeId,
    question: &'a Question,
    options: Option<Options>,
}

impl Writer<'_> {
    fn say(&self, key: &str) -> String {
        self.say_about(key, None)
    }

    fn say_about(&self, key: &str, value: Option<&Value>) -> String {
        let notation = self.view.notation();
        let ballot = match self.question {
            Question::Below { ballot, .. } => notation.ballot(*ballot),
            Question::Vote(vote) => notation.ballot(vote.ballot),
            Question::Any | Question::Tie { .. } | Question::Outcome => String::new(),
        };
        let name = |value: Option<&Value>| {
            Arg::from(value.map_or_else(|| say("possible-new-command", &[]), Value::to_string))
        };
        let coordinator = self.view.setup().with_role(Role::Coordinator).next();
        let args = [
            ("node", notation.node(self.node).into()),
            ("ballot", ballot.into()),
            ("slot", self.question.slot().unwrap_or(0).into()),
            ("value", name(value)),
            ("own", name(self.options.as_ref().and_then(|options| options.own.as_ref()))),
            ("coordinator", coordinator.map_or_default(|node| notation.node(node)).into()),
        ];
        say(key, &args)
    }

    fn title(&self) -> String {
        match self.question {
            Question::Below { slot: None, .. } => self.say("possible-ask-below"),
            Question::Below { .. } => self.say("possible-ask-slot"),
            Question::Vote(vote) => self.say_about("possible-ask-vote", Some(&vote.value)),
            Question::Tie { .. } => self.say("possible-ask-tie"),
            Question::Any => self.say("possible-ask-any"),
            Question::Outcome => self.say("possible-ask-outcome"),
        }
    }

    /// Points out a value in the pictures of which the node has never heard.
    fn example(&self, history: &History, worlds: &[&World]) -> Option<String> {
        let slot = self.question.slot();
        let is_heard = |value: &Value| {
            let heard = self.view.setup().nodes().filter_map(|node| self.view.world.known_vote(node, slot));
            heard.chain(history.remembered_votes(self.node, slot)).any(|vote| vote.value == *value)
        };
        let mut shown = worlds.iter().flat_map(|world| self.question.contenders(world));
        let is_own = |proposal: &Proposal| matches!(self.question, Question::Vote(vote) if vote.value == proposal.value);
        let (_, unheard) = shown.find(|(_, proposal)| !is_heard(&proposal.value) && !is_own(proposal))?;
        Some(self.say_about("possible-example", Some(&unheard.value)))
    }

    fn verdict(&self, case: Case, world: &World) -> String {
        let has_votes = proposals(world, self.question.slot()).iter().any(|(_, voters)| !voters.is_empty());
        let key = match (self.question, case) {
            (Question::Outcome, Case::Chosen) => "possible-committed",
            (Question::Outcome, Case::Open) => "possible-undecided",
            (Question::Outcome, Case::Failed) => "possible-aborted",
            (_, Case::Chosen) | (Question::Tie { .. }, Case::Failed) => "possible-chosen",
            (Question::Any | Question::Tie { .. }, _) => "possible-nothing",
            (_, Case::Open) if has_votes => "possible-open",
            (_, Case::Open) => "possible-proposed",
            (Question::Vote(_), Case::Failed) => "possible-failed",
            (Question::Below { .. }, Case::Failed) => "possible-all-failed",
        };
        let winner = self.question.contenders(world).into_iter().next().map(|(_, proposal)| proposal.value);
        let own = if let Question::Vote(vote) = self.question { Some(&vote.value) } else { None };
        self.say_about(key, winner.as_ref().or(own))
    }

    fn safety(&self, world: &World) -> Vec<(String, bool)> {
        let Some(Options { adopted, own }) = &self.options else { return Vec::new() };
        let is_own_listed =
            own != adopted && (own.is_some() || self.question.slot().is_some()) || adopted.is_none();
        let values = adopted.iter().map(Some).chain(is_own_listed.then_some(own.as_ref()));
        let line = |value| {
            let is_safe = self.question.is_safe(world, value);
            (self.say_about(if is_safe { "possible-safe" } else { "possible-unsafe" }, value), is_safe)
        };
        values.map(line).collect()
    }

    /// The search can miss a run, so only the node's own evidence makes it *know*.
    fn certainty(&self, known: Option<&Knowledge>, found: &PossibleRuns) -> String {
        match (known, found.runs.len()) {
            (Some(Knowledge::Counted(value)), _) if self.question.slot().is_some() => {
                self.say_about("possible-counted-log", Some(value))
            }
            (Some(Knowledge::Counted(value)), _) => self.say_about("possible-counted", Some(value)),
            (Some(Knowledge::Learned(value)), _) => self.say_about("possible-told", Some(value)),
            (None, 0) => self.say("possible-no-run"),
            (None, 1) => self.say("possible-no-other"),
            (None, _) => self.say("possible-alike"),
        }
    }

    /// Says what the node may do, given all the runs.
    fn advice(&self, worlds: &[&World]) -> String {
        let has = |case| worlds.iter().any(|world| self.question.case(world) == Some(case));
        let is_safe = |value| worlds.iter().all(|world| self.question.is_safe(world, value));
        match (self.question, &self.options) {
            _ if worlds.is_empty() => String::new(),
            (Question::Outcome, _) if has(Case::Chosen) && has(Case::Failed) => self.say("possible-blocks"),
            (Question::Tie { .. }, _) if has(Case::Chosen) && has(Case::Failed) => self.say("possible-tie"),
            (Question::Below { .. }, None) => self.say("possible-needs-quorum"),
            (_, Some(Options { adopted: None, own })) if is_safe(own.as_ref()) => self.say("possible-free"),
            (_, Some(Options { adopted: Some(adopted), own })) if is_safe(Some(adopted)) => {
                let is_cautious = own.as_ref() != Some(adopted) && is_safe(own.as_ref());
                let key = match (is_cautious, is_safe(None)) {
                    (true, _) => "possible-cautious",
                    (false, true) => "possible-safe-anyway",
                    (false, false) if worlds.len() == 1 => "possible-only-here",
                    (false, false) => "possible-only",
                };
                self.say_about(key, Some(adopted))
            }
            (_, Some(_)) => self.say("possible-misled"),
            (_, None) => String::new(),
        }
    }
}
