//! The cards of clients, and of servers on the ladder. A server's log is the slots of its row.

use crate::stage::card::{CardBuilder, Dots, Line};
use crate::stage::card_size::{Samples, Template};
use protocol::ladder::{Config, Server, Takeover};
use protocol::{Context, FieldKey, FieldValue, Grant, NodeId, Sequence, Setup};
use text::{Terms, say};

/// The maximum number of commands to show. A longer state is summarized by its length.
const COMMANDS_SHOWN: u32 = 3;

/// Whether servers count replies towards a majority.
pub(super) fn counts_votes(config: &Config) -> bool {
    config.waits_for_learn && config.servers > 2 || config.takeover == Takeover::Prepare
}

impl Samples<'_> {
    pub(crate) fn client(&self) -> Template {
        let lines = vec![
            self.value("card-waits-for"),
            self.value("card-answered"),
            self.text("field-seen", "m4, m4"),
        ];
        Template { headlines: Vec::new(), lines, rows: 2 }
    }
}

impl CardBuilder<'_> {
    fn server(&self) -> Option<(&Server, Context<'_, Config>)> {
        let Setup::Ladder(config) = self.view.setup() else { return None };
        Some((self.view.world.node(self.node).server()?, Context { config, me: self.node }))
    }

    /// Returns a server's round (or its state, if there are no rounds), its pending requests, and the replies that it counts.
    pub(crate) fn ladder_lines(&self) -> Vec<Line> {
        let state = || match self.field(FieldKey::Sigma)? {
            FieldValue::Sequence(state) if state.len() <= COMMANDS_SHOWN => {
                let is_named = self.view.terms == Terms::Meling;
                let label = if is_named { String::new() } else { self.label("card-executed") };
                Some(Line { text: self.state_text(state, None), ..self.line(FieldKey::Sigma, label) })
            }
            _ => None,
        };
        let first = self.labelled(FieldKey::Round, "card-round").or_else(state);
        let count = self.promises_line().or_else(|| self.learns_line());
        // A card has three lines. The slots show the commit index too, and the buttons the pending requests.
        let read = self.read_line().filter(|_| count.is_none() || self.view.setup().cluster().has_leases());
        let commit = self.commit_line().filter(|_| count.is_none() || read.is_none());
        let is_full = [&commit, &count, &read].into_iter().flatten().count() > 1;
        let pending = self.pending_line().filter(|_| !is_full);
        [first, commit, pending, count, read].into_iter().flatten().collect()
    }

    /// Returns the leader's count of grants, or of confirmations while a read waits, or else a follower's grant.
    fn read_line(&self) -> Option<Line> {
        let node = self.view.world.node(self.node);
        let is_read_waiting =
            matches!(self.field(FieldKey::Requests), Some(FieldValue::Values(reads)) if !reads.is_empty());
        let granted = |text| Line { text, ..self.line(FieldKey::Vote, self.label("card-granted")) };
        match node.grant() {
            Some(Grant::To(leader)) if leader != self.node => {
                Some(granted(self.view.notation().node(leader)))
            }
            Some(Grant::To(_)) if node.leads() => self.labelled(FieldKey::Acks, "card-grants"),
            Some(Grant::Forgotten) => Some(granted("?".to_owned())),
            None if is_read_waiting => self.labelled(FieldKey::Acks, "card-confirmations"),
            Some(Grant::To(_)) | None => None,
        }
    }

    /// Formats a short state: as the deck's σ, or as its commands without brackets.
    fn state_text(&self, state: &Sequence, server: Option<NodeId>) -> String {
        match &state.values()[..] {
            _ if self.view.terms == Terms::Meling => self.view.notation().state(state, server),
            [] => "–".to_owned(),
            commands => commands.iter().map(|command| command.as_str()).collect::<Vec<_>>().join(", "),
        }
    }

    /// Returns the commit index, unless an open question may ask for it.
    fn commit_line(&self) -> Option<Line> {
        let (server, _) =
            self.server().filter(|(_, ctx)| ctx.config.has_commit_index() && !self.view.is_secret)?;
        let before =
            self.view.before.and_then(|world| world.node(self.node).server()).map(Server::commit_index);
        Some(Line {
            text: server.commit_index().to_string(),
            is_changed: before.is_some_and(|before| before != server.commit_index()),
            ..self.line(FieldKey::Commits, self.label("card-commit-index"))
        })
    }

    /// Returns the count of promises, up to and including the step that completes the quorum.
    fn promises_line(&self) -> Option<Line> {
        let dots = self.dots(FieldKey::Promises).filter(|dots| dots.have > 0)?;
        self.labelled(FieldKey::Promises, "card-promises")
            .filter(|line| dots.have < dots.need || line.is_changed)
    }

    /// Returns the count of votes for the server's next slot.
    fn learns_line(&self) -> Option<Line> {
        let (server, ctx) = self.server().filter(|(_, ctx)| counts_votes(ctx.config))?;
        let (slot, have) = server.next_tally(ctx)?;
        let dots = Dots { have, need: ctx.config.accept_quorum(), of: ctx.config.first_members().len() };
        let label = format!("{}:", self.view.notation().slot(slot));
        Some(Line { dots: Some(dots), ..self.line(FieldKey::Learns, label) })
    }

    fn pending_line(&self) -> Option<Line> {
        let FieldValue::Values(requests) = self.field(FieldKey::Pending)? else { return None };
        let (label, text) = match &requests[..] {
            [] => return None,
            [only] => ("card-pending", only.to_string()),
            [first, second] if first.as_str().len() + second.as_str().len() <= 4 => {
                ("card-pending", format!("{first}, {second}"))
            }
            all => ("card-backlog", all.len().to_string()),
        };
        Some(Line { text, ..self.line(FieldKey::Pending, self.label(label)) })
    }

    /// Returns a client's outstanding request and its most recent replies.
    pub(crate) fn client_lines(&self) -> Vec<Line> {
        let mut lines = Vec::new();
        if let Some(FieldValue::Value(Some(_))) = self.field(FieldKey::WaitsFor) {
            lines.extend(self.labelled(FieldKey::WaitsFor, "card-waits-for"));
        }
        if let Some(FieldValue::Seen(seen)) = self.field(FieldKey::Seen) {
            for observation in &seen[seen.len().saturating_sub(2 - lines.len())..] {
                let text = if observation.0.len() <= COMMANDS_SHOWN {
                    self.state_text(&observation.0, Some(observation.1))
                } else {
                    say("card-done", &[("count", observation.0.len().into())])
                };
                lines.push(Line { text, ..self.line(FieldKey::Seen, self.view.terms.field(FieldKey::Seen)) });
            }
        }
        if let Some(FieldValue::Pairs(results)) = self.field(FieldKey::Results)
            && let Some((command, result)) = results.last()
        {
            let line = |label| self.line(FieldKey::Results, self.label(label));
            lines.push(match self.view.setup() {
                Setup::Ladder(config) if !config.has_result(command) => {
                    Line { value: Some(self.pill(command)), ..line("card-answered") }
                }
                _ => Line { text: result.to_string(), ..self.line(FieldKey::Results, format!("{command}:")) },
            });
        }
        lines
    }
}
