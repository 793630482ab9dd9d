//! Test problems about the replicated log.

use super::{Draft, numbers_around, play};
use check::log_tables;
use protocol::pmmc::Command;
use protocol::store::command_name;
use protocol::{MessageKind, Node, NodeId, Sequence, pmmc};
use scene::reach_view;
use sim::SeededRng;
use text::say;

const CLUSTER: &str = "protocol: pmmc\nclients: 0\nreplicas: 1";
const REPLICA: NodeId = NodeId(0);

/// Elects L0, which then sends accepts for this many commands, named A, B and so on.
fn propose(count: u32) -> Vec<String> {
    let election = ["L0 prepares", "deliver every p1a", "deliver every p1b"].map(str::to_owned);
    let requests = (0..count).map(|index| format!("R1 wants {}", command_name(index)));
    let proposals = (1..=count).map(|slot| format!("deliver propose slot {slot} R1 -> L0"));
    election.into_iter().chain(requests).chain(proposals).collect()
}

fn slots(slots: impl IntoIterator<Item = u32>) -> String {
    let list: Vec<String> = slots.into_iter().map(|slot| slot.to_string()).collect();
    if list.is_empty() { say("test-nothing", &[]) } else { list.join(", ") }
}

/// A replica knows the decisions of some slots.
pub(super) fn execution(rng: &mut SeededRng) -> Draft {
    const COUNT: u32 = 7;
    let gap = 2 + rng.up_to(3);
    let known: Vec<u32> =
        (1..=COUNT).filter(|&slot| slot < gap || slot == COUNT || slot > gap && rng.up_to(1) == 0).collect();
    let mut script = propose(COUNT);
    script.extend(["deliver every p2a", "deliver every p2b"].map(str::to_owned));
    script.extend(known.iter().map(|slot| format!("deliver decision slot {slot} L0 -> R1")));
    let history = play(&format!("{CLUSTER}\napplication: none\nwindow: {COUNT}"), &script);
    let executed = history.world().node(REPLICA).executed().map_or(0, Sequence::len);
    let args = [("known", slots(known.iter().copied()).into()), ("gap", gap.into())];
    Draft {
        question: say("test-execution", &args),
        table: None,
        logs: None,
        correct: slots(1..=executed),
        distractors: vec![slots(known), slots([]), slots(1..=gap)],
        solution: vec![say("test-execution.solution", &args)],
    }
}

/// A new leader hears of votes for some slots.
pub(super) fn new_leader(rng: &mut SeededRng) -> Draft {
    const COUNT: u32 = 4;
    // Per slot: no vote in the quorum, a vote at either member, and votes at both.
    let mut voters = [&[][..], &["a1"], &["a2"], &["a1", "a2"]];
    rng.shuffle(&mut voters);
    let per_slot = || (1..=COUNT).zip(voters);
    let mut script = propose(COUNT);
    script.extend(
        per_slot()
            .flat_map(|(slot, at)| at.iter().map(move |to| format!("deliver p2a slot {slot} L0 -> {to}"))),
    );
    script.extend(["L1 prepares", "deliver p1a L1 -> a1, a2", "deliver p1b a1, a2 -> L1"].map(str::to_owned));
    let history = play(&format!("{CLUSTER}\napplication: none\ngaps: no-op"), &script);
    let sent = history.current().step.iter().flat_map(|step| &step.sent).map(|packet| &packet.message);
    let accepts: Vec<_> = sent.filter(|message| message.kind() == MessageKind::Accept).collect();
    let proposed = |slot| {
        accepts.iter().find(|message| message.index() == Some(slot))?.request().map(ToString::to_string)
    };
    let name = |slot: u32| command_name(slot - 1).to_string();
    let listed = |entries: Vec<(u32, String)>| {
        entries.iter().map(|(slot, command)| format!("{slot} → {command}")).collect::<Vec<_>>().join(", ")
    };
    let reported_by = |is_counted: &dyn Fn(&[&str]) -> bool| {
        per_slot().filter(|(_, at)| is_counted(at)).map(|(slot, _)| (slot, name(slot))).collect::<Vec<_>>()
    };
    let filled = |least: usize| {
        let entry = |(slot, at): (u32, &[&str])| {
            (slot, if at.len() >= least { name(slot) } else { Command::NOTHING.to_owned() })
        };
        listed(per_slot().map(entry).collect())
    };
    let closed_up = (1..).zip(reported_by(&|at| !at.is_empty())).map(|(slot, (_, command))| (slot, command));
    let [first, second] = ["a1", "a2"].map(|node| listed(reported_by(&|at| at.contains(&node))));
    let has_gap = !voters[voters.len() - 1].is_empty();
    Draft {
        question: say("test-leader", &[("first", first.into()), ("second", second.into())]),
        table: None,
        logs: None,
        correct: listed((1..=COUNT).filter_map(|slot| Some((slot, proposed(slot)?))).collect()),
        distractors: vec![
            filled(2),
            listed(closed_up.collect()),
            listed(reported_by(&|at| at.len() == 2)),
            listed(reported_by(&|at| at.contains(&"a1"))),
        ],
        solution: vec![
            say("test-leader.solution", &[]),
            say(if has_gap { "test-leader.gap" } else { "test-leader.no-gap" }, &[]),
        ],
    }
}

/// A reconfiguration is decided in some slot.
pub(super) fn reconfiguration(rng: &mut SeededRng) -> Draft {
    let slot = 2 + rng.up_to(6);
    let window = 2 + rng.up_to(3);
    let mut script = propose(0);
    let commands = (1..slot).map(|index| command_name(index).to_string()).chain(["Reconfigure 2".to_owned()]);
    for command in commands {
        script.push(format!("R1 wants {command}"));
        script.extend(["propose", "p2a", "p2b", "decision"].map(|kind| format!("deliver every {kind}")));
    }
    let history =
        play(&format!("{CLUSTER}\napplication: none\nconfigurations: 2\nwindow: {window}"), &script);
    let first = match history.world().node(REPLICA) {
        Node::Pmmc(pmmc::Node::Replica(replica)) => {
            replica.configurations.last().map_or(0, |(slot, _)| *slot)
        }
        _ => unreachable!("replicas have the lowest ids"),
    };
    let args = [("slot", slot.into()), ("window", window.into()), ("first", first.into())];
    Draft {
        question: say("test-reconfiguration", &args),
        table: None,
        logs: None,
        correct: first.to_string(),
        distractors: numbers_around(first, rng),
        solution: vec![say("test-reconfiguration.solution", &args)],
    }
}

/// A read runs before, during or after a write. The answer follows from the definition of linearizability.
pub(super) fn read(rng: &mut SeededRng) -> Draft {
    let mut times = [1, 2, 3, 4].map(|quarter| 10 * quarter + rng.up_to(8));
    rng.shuffle(&mut times);
    let [write, read] = [(times[0], times[1]), (times[2], times[3])].map(|(a, b)| (a.min(b), a.max(b)));
    let key = match (read.1 < write.0, write.1 < read.0) {
        (true, _) => "test-read-old",
        (_, true) => "test-read-new",
        _ => "test-read-either",
    };
    let args = [
        ("write", write.0.into()),
        ("written", write.1.into()),
        ("read", read.0.into()),
        ("answered", read.1.into()),
    ];
    Draft {
        question: say("test-read", &args),
        table: None,
        logs: None,
        correct: say(key, &[]),
        distractors: ["test-read-old", "test-read-new", "test-read-either"].map(|key| say(key, &[])).into(),
        solution: vec![say(&format!("{key}.solution"), &[])],
    }
}

/// A table of logs from a random problem sheet.
pub(super) fn possible_logs(rng: &mut SeededRng) -> Draft {
    let table = log_tables(rng.up_to(u32::MAX)).next().expect("a sheet has tables");
    let view = reach_view(&table.to_string()).expect("every table on a sheet is decidable");
    let [yes, no] = ["reach-yes", "reach-no"].map(|key| say(key, &[]));
    Draft {
        question: say("test-logs", &[]),
        table: None,
        logs: Some(table),
        correct: if view.run.is_some() { yes.clone() } else { no.clone() },
        distractors: vec![yes, no],
        solution: view.explanation,
    }
}
