//! The ladder's clusters, commands and invariants for the random search.

use crate::check::Invariant;
use crate::check::random::workload::{VALUES, Workload};
use crate::protocol::ladder::{Config, Executes, Rung, Takeover};
use crate::protocol::{Sequence, Setup};
use crate::sim::{Step, World};

impl Workload for Config {
    fn larger_clusters(&self) -> Vec<Setup> {
        let cluster = |(servers, clients): (u8, u8)| {
            let mut config = self.clone();
            (config.servers, config.requests) = (servers, if clients > 0 { 2 } else { self.requests });
            config.set_clients(clients);
            Setup::Ladder(config)
        };
        // These rungs are designed for their size. The rung `five-servers` shows what goes wrong with more servers.
        let has_fixed_size = self.rung < Rung::FiveServers
            && self.executes == Executes::OnAccept
            && self.takeover != Takeover::Never;
        if has_fixed_size || self.rung == Rung::SingleServer {
            let servers = Config::of_rung(self.rung).servers;
            return [(servers, 0), (servers, 2)].map(cluster).into();
        }
        [(4, 0), (5, 0), (5, 2)].map(cluster).into()
    }

    fn commands(&self, _: &World) -> Vec<&'static str> {
        VALUES.into()
    }

    /// Checks that the log still holds the commands that the server has executed.
    fn broken_invariant(&self, world: &World, step: &Step) -> Option<Invariant> {
        let server = world.node(step.place()?).server().filter(|_| self.keeps_slots())?;
        let logged = (1..=server.done).filter_map(|slot| Some(&server.accepted.get(slot)?.request.value));
        let executed = Sequence::values(&server.executed);
        let mut distinct = Vec::with_capacity(executed.len());
        for command in logged {
            if !distinct.contains(&command) {
                distinct.push(command);
            }
        }
        (distinct != executed).then_some(Invariant::ExecutedIsFinal)
    }
}
