//! Checks each proposal when it is issued: a ballot must have only one value, and that value must satisfy P2c. Together
//! these conditions imply agreement.

use protocol::{NodeId, NodeSet, Proposal, Role, Setup};

/// The issued single-decree proposals, and the first violation of each condition on proposals.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Issued {
    /// The distinct proposals sent to acceptors. Proposals for log slots are stored with their slots instead.
    pub proposals: Vec<Proposal>,
    /// The first two proposals with the same ballot and different values.
    pub twins: Option<NumberBreach>,
    /// The first proposal whose value is not safe at its ballot (P2c).
    pub reckless: Option<NumberBreach>,
}

/// Two conflicting proposals, for the same slot if the protocol has a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NumberBreach {
    /// The log slot, if the protocol has a log.
    pub slot: Option<u32>,
    /// The unsafe proposal, or the earlier of two with the same ballot.
    pub proposal: Proposal,
    /// The conflicting proposal, which has the same ballot or was accepted in a lower one.
    pub other: Proposal,
}

/// The accepted proposals, each with the nodes that accepted it.
pub(crate) type Votes<'a> = &'a mut dyn Iterator<Item = (&'a Proposal, NodeSet)>;

/// Two possible violations: an earlier and a later proposal with the same ballot and different values, and an unsafe
/// proposal with the lower accepted proposal that it conflicts with.
pub(crate) type Breaches = [Option<(Proposal, Proposal)>; 2];

impl Issued {
    /// Records the first violation of each kind.
    pub(crate) fn record(&mut self, slot: Option<u32>, [twins, reckless]: Breaches) {
        let breach = |(proposal, other): (Proposal, Proposal)| NumberBreach { slot, proposal, other };
        self.twins = self.twins.take().or(twins.map(breach));
        self.reckless = self.reckless.take().or(reckless.map(breach));
    }
}

/// Returns the violations caused by a newly issued or accepted proposal, which must already be in `issued` or `votes`.
pub(crate) fn breaches(setup: &Setup, new: &Proposal, issued: &[Proposal], votes: Votes<'_>) -> Breaches {
    let votes: Vec<(&Proposal, NodeSet)> = votes.collect();
    let order = |a: &Proposal, b: &Proposal| setup.numbering().compare(a.ballot, b.ballot);
    let mut all = issued.iter().chain(votes.iter().map(|(proposal, _)| *proposal));
    let twin = all.find(|other| other.value != new.value && order(other, new).is_eq());
    // An acceptance can only make higher proposals with other values unsafe. A newly issued proposal is checked itself.
    let is_affected = |p: &&Proposal| *p == new || p.value != new.value && order(p, new).is_gt();
    let reckless = issued.iter().filter(is_affected).find_map(|proposal| {
        p2c_conflict(setup, proposal, &votes).map(|other| (proposal.clone(), other.clone()))
    });
    [twin.map(|twin| (twin.clone(), new.clone())), reckless]
}

/// If a proposal is unsafe, returns the highest lower accepted proposal with a different value.
///
/// This checks P2c of *Paxos Made Simple* §2.2 against all acceptances so far: "if a proposal with value v and number n
/// is issued, then there is a set S consisting of a majority of acceptors such that either (a) no acceptor in S has
/// accepted any proposal numbered less than n, or (b) v is the value of the highest-numbered proposal among all
/// proposals numbered less than n accepted by the acceptors in S". It must hold when the proposal is issued, and
/// promises keep it true afterwards. With other quorum sizes, S is a set that intersects every phase 2 quorum.
///
/// Together with one value per ballot, P2c implies agreement. Suppose that the lowest proposal above a chosen one had a
/// different value. S would share an acceptor with the choosing quorum, so the highest lower proposal accepted in S
/// would have the chosen value, a contradiction.
fn p2c_conflict<'a>(
    setup: &Setup,
    issued: &Proposal,
    votes: &[(&'a Proposal, NodeSet)],
) -> Option<&'a Proposal> {
    let compare = |a: &Proposal, b: &Proposal| setup.numbering().compare(a.ballot, b.ballot);
    let mut below: Vec<_> = votes.iter().filter(|(accepted, _)| compare(accepted, issued).is_lt()).collect();
    below.sort_by(|(a, _), (b, _)| compare(b, a));
    let (other, _) = below.iter().find(|(accepted, _)| accepted.value != issued.value)?;
    let acceptors = voters(setup, issued);
    let needed = (acceptors.len() + 1).saturating_sub(setup.quorums()?.accept);
    // The acceptors with no vote in the ballots examined so far, going from the highest ballot down.
    let mut remaining = acceptors;
    for group in below.chunk_by(|(a, _), (b, _)| compare(a, b).is_eq()) {
        let supports = |(accepted, nodes): &&(&Proposal, NodeSet)| {
            accepted.value == issued.value && !remaining.intersection(*nodes).is_empty()
        };
        if remaining.len() < needed || group.iter().any(supports) {
            break;
        }
        remaining = NodeSet(remaining.0 & !group.iter().fold(0, |all, (_, nodes)| all | nodes.0));
    }
    (remaining.len() < needed).then_some(*other)
}

/// Returns the acceptors that a proposal's proposer sends requests to.
fn voters(setup: &Setup, issued: &Proposal) -> NodeSet {
    let cluster = setup.cluster();
    let votes = |&node: &NodeId| {
        matches!(cluster.role(node), Role::Acceptor | Role::Server)
            && (node == issued.ballot.proposer || cluster.talk(node, issued.ballot.proposer))
    };
    setup.nodes().filter(votes).collect()
}
