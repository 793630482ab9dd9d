//! Words changes as a question.

use super::options::{option_name, setting_name};
use crate::protocol::{NodeSet, Setup, saturating_u32};
use crate::scene::controls::rounds::round_name;
use crate::scene::{View, rule_name};
use crate::sim::replay::{Change, SIZE};
use crate::sim::{History, Packet};
use crate::text::{Label as _, Terms, milliseconds, plural_role, say};

pub(crate) fn question(clauses: &[String]) -> String {
    format!("{} {}?", say("what-if-question", &[]), clauses.join(&conjunction()))
}

fn conjunction() -> String {
    format!(" {} ", say("what-if-and", &[]))
}

/// Words a change, as in "A had crashed before step 5".
pub(crate) fn clause(run: &History, terms: Terms, change: &Change) -> String {
    let view = View::of(run, terms);
    let names = |nodes: NodeSet| view.notation().nodes(nodes.iter()).into();
    let fault = |key, node, after: usize| {
        let moment = match run.at(after).world.time() {
            _ if after == run.position() => "now".to_owned(),
            Some(time) => say("what-if-when-time", &[("time", milliseconds(time.0).into())]),
            None => say("what-if-when-step", &[("step", saturating_u32(after + 1).into())]),
        };
        say(key, &[("node", view.notation().node(node).into()), ("moment", moment.into())])
    };
    match change {
        Change::Lose(messages) => {
            let all =
                run.steps().filter_map(|(_, step)| step.consumed.as_ref()).chain(view.world.in_flight());
            let packets: Vec<&Packet> =
                all.filter(|packet| messages.contains(&packet.id)).map(|packet| &**packet).collect();
            let args = [
                ("message", round_name(&view, &packets).into()),
                ("from", names(packets.iter().map(|packet| packet.from).collect())),
                ("to", names(packets.iter().map(|packet| packet.to).collect())),
            ];
            say("what-if-lost", &args)
        }
        &Change::Crash(node, after) => fault("what-if-crashed", node, after),
        &Change::Reboot(node, after) => fault("what-if-rebooted", node, after),
        Change::Settings(settings) => {
            let clauses = settings.iter().map(|(key, value)| setting_clause(view.setup(), key, value));
            clauses.collect::<Vec<_>>().join(&conjunction())
        }
    }
}

fn setting_clause(setup: &Setup, key: &str, value: &str) -> String {
    if key == SIZE {
        let role = setup.replicated_role();
        let nodes = if value == "1" { role.label() } else { plural_role(role) };
        return say("what-if-sized", &[("count", value.into()), ("nodes", nodes.into())]);
    }
    let options = setup.cluster().options(key);
    let text_key = match rule_name(setup, key) {
        Some(_) if options.len() > 2 && options[0] != value => "what-if-replaced",
        Some(_) => "what-if-switched",
        None if key == "promise-quorum" => "what-if-promise-quorum",
        None if key == "accept-quorum" => "what-if-accept-quorum",
        None => "what-if-set",
    };
    say(
        text_key,
        &[("setting", setting_name(setup, key).into()), ("option", option_name(setup, key, value).into())],
    )
}
