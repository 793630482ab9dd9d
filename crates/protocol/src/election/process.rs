//! A process's handlers for clock ticks and heartbeats.

use super::{Config, Drives, ElectionRule, Message, Rule, SILENCE_MAX};
use crate::{
    Act, Actor, Ballot, Count, Field, FieldKey, FieldValue, NodeId, Phase, Proposal, Timer, Value, synod,
};

type Context<'a> = crate::Context<'a, Config>;
type Out = crate::Out<Message, Rule>;

/// A process that takes part in the election.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Process {
    /// Whether the process considers itself leader.
    pub leads: bool,
    /// The number of ticks since the last heartbeat from a higher process, at most [`SILENCE_MAX`].
    pub silence: u32,
    /// The process's single-decree Paxos server, if the cluster uses [`Drives::Paxos`].
    pub server: Option<synod::Node>,
}

impl Process {
    /// Returns the initial state of each process.
    pub fn start(config: &Config) -> Vec<Process> {
        let process = |server| {
            let server = (config.drives == Drives::Paxos).then_some(server);
            Process { leads: false, silence: 0, server }
        };
        synod::Node::start(&config.paxos).into_iter().map(process).collect()
    }

    /// Runs a handler on the Paxos server, if there is one, and collects its effects.
    fn with_server(
        &mut self,
        ctx: Context<'_>,
        out: &mut Out,
        handler: impl FnOnce(&mut synod::Node, synod::Context<'_>, &mut synod::Out),
    ) {
        if let Some(server) = &mut self.server {
            let mut effects = synod::Out::default();
            handler(server, paxos(ctx), &mut effects);
            out.absorb(effects);
        }
    }

    /// Proposes the process's own value, unless it has learned that one is chosen ("... and begins to service client
    /// requests"). Like any proposer, it discovers previously accepted values in phase 1.
    fn lead(&mut self, ctx: Context<'_>, out: &mut Out) {
        let is_prepare = |act: &Act| matches!(act, Act::Prepare { .. });
        let open = self.server.iter().filter(|server| server.phase() != Phase::Chosen);
        if let Some(act) = open.flat_map(|server| server.acts(paxos(ctx))).find(is_prepare) {
            self.with_server(ctx, out, |server, context, effects| server.on_act(context, act, effects));
        }
    }

    /// The Paxos server, if this process is leader. Only a leader serves requests and takes local Paxos actions.
    fn leader(&self) -> Option<&synod::Node> {
        self.server.as_ref().filter(|_| self.leads)
    }

    fn send_heartbeat(ctx: Context<'_>, out: &mut Out) {
        let others = ctx.config.paxos.acceptor_ids().filter(|&node| node != ctx.me);
        out.broadcast(others, &Message::Heartbeat);
        out.set_timer(Timer::Heartbeat);
    }

    /// Helwer, slide 8: sends a heartbeat every T, and elects itself after 2T without one from a higher
    /// process.
    fn tick(&mut self, ctx: Context<'_>, out: &mut Out) {
        Self::send_heartbeat(ctx, out);
        if self.leads {
            return out.rule(ElectionRule::BeatAsLeader {}.into());
        }
        self.silence += 1;
        let silence = self.silence;
        let need = SILENCE_MAX;
        out.rule(ElectionRule::Beat { silence, need }.into());
        if silence >= need {
            self.leads = true;
            out.rule(ElectionRule::Elect { silence }.into());
            self.lead(ctx, out);
        }
    }

    /// Helwer, slide 8: only a higher process's heartbeat counts. Stepping down is our reading of the slide.
    fn on_heartbeat(&mut self, ctx: Context<'_>, from: NodeId, out: &mut Out) {
        if from < ctx.me {
            return out.rule(ElectionRule::HearLower { from }.into());
        }
        self.silence = 0;
        if self.leads {
            self.leads = false;
            out.rule(ElectionRule::StepDown { from }.into());
            // A former leader does not retry. Messages that it has already sent stay in flight.
            out.cancel_timer(Timer::Retry);
        } else {
            out.rule(ElectionRule::HearHigher { from }.into());
        }
    }
}

impl Actor for Process {
    type Config = Config;
    type Message = Message;
    type Rule = Rule;

    fn acts(&self, ctx: Context<'_>) -> Vec<Act> {
        self.leader().map_or_default(|server| server.acts(paxos(ctx)))
    }

    fn allows(&self, ctx: Context<'_>, act: Act) -> bool {
        self.leader().is_some_and(|server| server.allows(paxos(ctx), act))
    }

    fn eager_act(&self, ctx: Context<'_>) -> Option<Act> {
        self.leader()?.eager_act(paxos(ctx))
    }

    fn on_act(&mut self, ctx: Context<'_>, act: Act, out: &mut Out) {
        self.with_server(ctx, out, |server, context, effects| server.on_act(context, act, effects));
    }

    fn takes_requests(&self) -> bool {
        self.server.is_some()
    }

    /// Handles a request (Helwer, slide 8). A leader proposes it immediately, unless a proposal is in
    /// progress.
    fn on_request(&mut self, ctx: Context<'_>, value: Value, out: &mut Out) {
        self.with_server(ctx, out, |server, context, effects| server.on_request(context, value, effects));
        if self.leads && self.phase() == Phase::Idle {
            self.lead(ctx, out);
        }
    }

    fn on_message(&mut self, ctx: Context<'_>, from: NodeId, message: &Message, out: &mut Out) {
        match message {
            Message::Heartbeat => self.on_heartbeat(ctx, from, out),
            Message::Paxos(message) => {
                self.with_server(ctx, out, |server, context, effects| {
                    server.on_message(context, from, message, effects);
                });
            }
        }
    }

    fn on_timer(&mut self, ctx: Context<'_>, timer: Timer, out: &mut Out) {
        match timer {
            Timer::Heartbeat => self.tick(ctx, out),
            Timer::Retry => {
                self.with_server(ctx, out, |server, context, effects| {
                    server.on_timer(context, timer, effects);
                });
            }
            _ => {}
        }
    }

    /// Sends the first heartbeat and starts the timer, both initially and after a crash (Helwer, slide 8).
    fn on_start(&mut self, ctx: Context<'_>, out: &mut Out) {
        out.rule(ElectionRule::FirstBeat {}.into());
        Self::send_heartbeat(ctx, out);
    }

    /// Resets the election state. The Paxos server keeps its stable storage.
    fn on_crash(&mut self, ctx: Context<'_>) {
        (self.leads, self.silence) = (false, 0);
        if let Some(server) = &mut self.server {
            server.on_crash(paxos(ctx));
        }
    }

    fn fields(&self, ctx: Context<'_>) -> Vec<Field> {
        let silence = Count { have: self.silence, need: SILENCE_MAX, of: SILENCE_MAX };
        let volatile = |key, value| Field { key, value, stable: false };
        let mut fields = vec![
            volatile(FieldKey::Leads, FieldValue::Flag(self.leads)),
            volatile(FieldKey::Silence, FieldValue::Count(silence)),
        ];
        fields.extend(self.server.iter().flat_map(|server| server.fields(paxos(ctx))));
        fields
    }

    fn phase(&self) -> Phase {
        self.server.as_ref().map_or(Phase::Idle, Actor::phase)
    }

    fn last_round(&self) -> Option<u32> {
        self.server.as_ref()?.last_round()
    }

    fn promised(&self) -> Option<Ballot> {
        self.server.as_ref()?.promised()
    }

    fn accepted(&self) -> Option<&Proposal> {
        self.server.as_ref()?.accepted()
    }

    fn leads(&self) -> bool {
        self.leads
    }
}

/// Returns the context for the process's Paxos server.
fn paxos(ctx: Context<'_>) -> synod::Context<'_> {
    synod::Context { config: &ctx.config.paxos, me: ctx.me }
}
