//! Random runs of correct Paxos, played ballot by ballot. Each ballot has its own proposer.

use protocol::synod::{Config, ProposerConfig};
use protocol::{Act, MessageKind, NodeId, Numbering, Setup, Value};
use sim::{Event, History, MsgId, SeededRng};

/// The kind of situation that an exercise tests.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Case {
    /// A prepare reaches an acceptor that has promised only lower ballots.
    HighPrepare,
    LowPrepare,
    /// An accept request reaches an acceptor that voted for another value.
    HighAccept,
    LowAccept,
    Quorum,
    NoQuorum,
    ConflictingReports,
    Chosen,
    /// A majority voted for one value, but in different ballots.
    ScatteredVotes,
}

pub(super) struct Situation {
    pub history: History,
    /// The proposer whose ballot the question is about. Only its messages are still in flight.
    pub subject: NodeId,
}

pub(super) fn draw(case: Case, acceptors: usize, rng: &mut SeededRng) -> Option<Situation> {
    let quorum = acceptors / 2 + 1;
    let is_overtaken = matches!(case, Case::LowPrepare | Case::LowAccept);
    let earlier = match case {
        Case::LowPrepare | Case::LowAccept => rng.within(0..=1),
        Case::ConflictingReports => 2,
        Case::Chosen | Case::ScatteredVotes => 3,
        Case::HighPrepare | Case::HighAccept | Case::Quorum | Case::NoQuorum => rng.within(1..=2),
    };
    let mut config = cluster(earlier + 1 + usize::from(is_overtaken), acceptors, rng);
    if matches!(case, Case::Chosen | Case::ScatteredVotes) {
        config.learners = Config::learner_names(1);
    }
    let mut proposers = config.proposer_ids();
    let mut run = Builder { history: History::new(Setup::Synod(config).into()), rng };
    for proposer in proposers.by_ref().take(earlier) {
        let voters = run.rng.within(1..=quorum);
        run.phase_1(proposer, quorum)?;
        run.phase_2(proposer, voters)?;
        run.lose(MessageKind::Accept, proposer)?;
    }
    let subject = proposers.next()?;
    match case {
        Case::HighPrepare | Case::LowPrepare | Case::NoQuorum => run.phase_1(subject, quorum - 1)?,
        Case::Quorum | Case::ConflictingReports => run.phase_1(subject, quorum)?,
        Case::HighAccept | Case::LowAccept => {
            run.phase_1(subject, quorum)?;
            run.phase_2(subject, quorum - 1)?;
        }
        Case::Chosen | Case::ScatteredVotes => {}
    }
    if let Some(later) = proposers.next() {
        run.phase_1(later, quorum)?;
        run.lose(MessageKind::Prepare, later)?;
    }
    Some(Situation { history: run.history, subject })
}

/// Returns a cluster whose proposers have ascending ballots. The last proposer's value differs from all others.
fn cluster(proposers: usize, acceptors: usize, rng: &mut SeededRng) -> Config {
    let mut config = Config { numbering: Numbering::Plain, ..Config::apart(proposers, acceptors, 0) };
    let stride = config.stride();
    let mut first = 0;
    let rotation = rng.within(0..=2);
    for (number, proposer) in (1..).zip(&mut config.proposers) {
        first += 1 + stride * rng.up_to(1);
        let value = if number == proposers { 2 } else { rng.within(0..=1) };
        let wants = Some(Value::new(["x", "y", "z"][(value + rotation) % 3]));
        *proposer = ProposerConfig { name: format!("P{number}"), wants, first };
    }
    config
}

struct Builder<'a> {
    history: History,
    rng: &'a mut SeededRng,
}

impl Builder<'_> {
    fn phase_1(&mut self, proposer: NodeId, promises: usize) -> Option<()> {
        let prepare = *self.history.world().acts(proposer).first()?;
        self.history.act(&Event::Act(proposer, prepare)).ok()?;
        self.deliver(MessageKind::Prepare, proposer, promises)?;
        self.deliver(MessageKind::Promise, proposer, promises)
    }

    fn phase_2(&mut self, proposer: NodeId, votes: usize) -> Option<()> {
        self.lose(MessageKind::Prepare, proposer)?;
        self.history.act(&Event::Act(proposer, Act::SendAccept)).ok()?;
        self.deliver(MessageKind::Accept, proposer, votes)?;
        self.lose(MessageKind::Accepted, proposer)
    }

    fn deliver(&mut self, kind: MessageKind, proposer: NodeId, count: usize) -> Option<()> {
        for _ in 0..count {
            let pending = self.pending(kind, proposer);
            self.history.act(&Event::Deliver(*self.rng.pick(&pending)?)).ok()?;
        }
        Some(())
    }

    fn lose(&mut self, kind: MessageKind, proposer: NodeId) -> Option<()> {
        for id in self.pending(kind, proposer) {
            self.history.act(&Event::Drop(id)).ok()?;
        }
        Some(())
    }

    fn pending(&self, kind: MessageKind, proposer: NodeId) -> Vec<MsgId> {
        let packets = self.history.world().in_flight().iter();
        packets
            .filter(|packet| packet.message.kind() == kind && [packet.from, packet.to].contains(&proposer))
            .map(|packet| packet.id)
            .collect()
    }
}
