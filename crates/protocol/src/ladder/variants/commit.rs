//! Commits, with which the leader announces a decision when followers send their learns only to it (slide 87).

use crate::ladder::{Accepted, Context, Executes, Message, Out, Request, Rule, Server};
use crate::{Ballot, NodeId};

/// Returns the next slot to commit: executed, ordered by this server, learned by a majority and not yet announced.
/// The executed request may differ from the one that this server ordered, if another leader was faster.
pub fn due<'a>(server: &'a Server, ctx: Context<'_>) -> Option<(u32, &'a Accepted)> {
    if ctx.config.executes != Executes::OnCommit || ctx.config.has_commit_index() {
        return None;
    }
    let executed =
        (server.told_until + 1..=server.done).filter_map(|slot| Some((slot, server.accepted.get(slot)?)));
    let is_learned =
        |slot: u32, entry: &Accepted| server.other_votes(ctx, slot, entry.round) + 1 >= ctx.config.majority();
    // Proceed in slot order, waiting for slots that are pending in this round.
    executed
        .filter(|(_, entry)| entry.by == ctx.me)
        .find(|(slot, entry)| entry.round == server.round || is_learned(*slot, entry))
        .filter(|(slot, entry)| is_learned(*slot, entry))
}

/// Broadcasts a commit for a request that this server ordered and executed (slide 87).
pub fn send(server: &mut Server, ctx: Context<'_>, out: &mut Out) {
    let Some((slot, entry)) = due(server, ctx) else { return };
    out.rule(Rule::SendCommit { value: entry.request.value.clone() });
    let commit = Message::Commit(entry.round, entry.request.clone(), slot);
    out.broadcast(ctx.config.others(ctx.me), &commit);
    server.told_until = slot;
}

/// Handles a commit from the leader (slide 87).
pub fn on_commit(
    server: &mut Server,
    from: NodeId,
    round: Ballot,
    request: &Request,
    slot: u32,
    out: &mut Out,
) {
    out.rule(Rule::NoteCommit { value: request.value.clone(), from });
    server.commits.set(slot, Accepted { round, by: from, request: request.clone() });
}
