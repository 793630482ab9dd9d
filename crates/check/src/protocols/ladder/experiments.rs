//! Multi-Paxos with one rule changed.

use crate::definitions::experiment::{Experiments, Opening};
use crate::{Damage, Experiment, Property, Trouble};
use protocol::{Act, MessageKind, NodeId, Timer, Value};
use sim::{Event, History};

const OVERWRITTEN_SLOT: &str = "overwritten-slot";

pub(crate) const EXPERIMENTS: Experiments = Experiments {
    list: &LIST,
    openings: &OPENINGS,
    property: |_| Some(Property::SlotAgreement),
    ..Experiments::NONE
};

const LIST: [Experiment; 1] = [Experiment {
    key: OVERWRITTEN_SLOT,
    construction: "multi-paxos",
    settings: &[("servers", "5"), ("clients", "0"), ("executed", "overwritten")],
    shares_numbers: false,
    trouble: Trouble::proposals(1),
    breaks: Some(Damage { property: Property::SafeProposals, steps: 9 }),
}];

const OPENINGS: [Opening; 1] = [Opening { experiment: OVERWRITTEN_SLOT, timers: 1, play: execute_y }];

/// Plays the opening: S1 proposes x, then S2 takes over and gets y chosen. S2, S3 and S4 execute y, although S3 has
/// received nothing from S2. The only message left in flight is S1's accept to S3.
fn execute_y(history: &mut History) {
    use MessageKind::{Accept, Accepted, Prepare, Promise};
    let [s1, s2, s3, s4, s5] = [0, 1, 2, 3, 4].map(NodeId);
    let propose = Act::Propose { place: 0 };
    let execute = Act::Execute { place: 0 };

    act(history, &Event::Request(s1, Value::new("x")));
    act(history, &Event::Act(s1, propose));
    act(history, &Event::Request(s2, Value::new("y")));
    act(history, &Event::Fire(s2, Timer::Detector));
    deliver(history, Prepare, &[s2], &[s4, s5]);
    deliver(history, Promise, &[s4, s5], &[s2]);
    act(history, &Event::Act(s2, propose));
    deliver(history, Accept, &[s2], &[s1, s4, s5]);
    for (learner, voters) in [(s2, &[s4, s5][..]), (s3, &[s1, s4, s5]), (s4, &[s5])] {
        deliver(history, Accepted, voters, &[learner]);
        act(history, &Event::Act(learner, execute));
    }
    let in_flight = history.world().in_flight().to_vec();
    for packet in
        in_flight.iter().filter(|sent| (sent.message.kind(), sent.from, sent.to) != (Accept, s1, s3))
    {
        act(history, &Event::Drop(packet.id));
    }
}

fn deliver(history: &mut History, kind: MessageKind, from: &[NodeId], to: &[NodeId]) {
    for packet in history.world().in_flight().to_vec() {
        if packet.message.kind() == kind && from.contains(&packet.from) && to.contains(&packet.to) {
            act(history, &Event::Deliver(packet.id));
        }
    }
}

fn act(history: &mut History, event: &Event) {
    history.act(event).expect("the opening is tested");
}
