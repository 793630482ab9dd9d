//! Protocol-independent behaviour of the network, crashes and eager mode: reordering, loss, duplication, held messages
//! and cut links.

use crate::common::{ALL, Run, kinds, two};
use paxoscope::protocol::synod::Config;
use paxoscope::sim::{Event, MsgId, NotEnabled, Notice};

fn notice(run: &Run) -> Option<Notice> {
    run.step.as_ref().expect("a step").notice
}

#[test]
fn messages_arrive_in_any_order() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "A prepares 3"]);
    run.play(&["A>bot prepare 3", "A>top prepare 3", "A>top prepare 1", "A>mid prepare 1"]);
    run.is("top", "promised=(3,A)").is("mid", "promised=(1,A)");
    assert_eq!(run.count("top>A"), 1, "the older prepare was overtaken, and ignored");
}

#[test]
fn messages_are_not_delivered_automatically() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1"]);
    let waiting = run.world.in_flight().len();
    run.play(&["B prepares 2", "crash mid", "restart mid"]);
    assert_eq!(run.world.in_flight().len(), waiting + 3);
}

#[test]
fn message_ids_follow_send_order() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "A>mid", "twice A>bot"]);
    let ids: Vec<u32> = run.world.in_flight().iter().map(|packet| packet.id.0).collect();
    assert_eq!(ids, [0, 2, 3, 4]);
}

#[test]
fn dropped_message_cannot_be_delivered() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "drop A>top"]);
    assert_eq!(notice(&run), Some(Notice::Dropped));
    assert_eq!(run.count("A>*"), 2);
    assert_eq!(run.apply(&Event::Deliver(MsgId(0))), Err(NotEnabled::NoSuchMessage));
    run.is("top", "promised=none");
}

#[test]
fn delivered_message_cannot_be_delivered_again() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "A>top"]);
    assert_eq!(run.apply(&Event::Deliver(MsgId(0))), Err(NotEnabled::NoSuchMessage));
}

#[test]
fn duplicate_survives_the_loss_of_the_original() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "twice A>top", "drop A>top prepare"]);
    assert_eq!(run.oldest("A>top").copy_of, Some(MsgId(0)));
    assert_eq!(run.rules("A>top"), "promise-fresh");
}

#[test]
fn duplicate_can_be_duplicated() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "twice A>top"]);
    let copy = run.world.in_flight().last().expect("the copy").id;
    run.apply(&Event::Duplicate(copy)).expect("the message is in flight");
    assert_eq!(run.count("A>top"), 3);
}

#[test]
fn duplicated_promise_counts_once() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "A>top", "twice top>A"]);
    assert_eq!(run.rules("top>A"), "count-promise");
    assert_eq!(run.rules("top>A"), "repeated-promise");
    run.is("A", "promises=1/3");
    let accept = run.event("A accepts?");
    assert_eq!(run.apply(&accept), Err(NotEnabled::ActNotAllowed));
}

#[test]
fn duplicated_acceptance_counts_once() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).play(&["A accepts?", "A>top accept", "twice top>A"]);
    assert_eq!(run.rules("top>A"), "count-accepted");
    assert_eq!(run.rules("top>A"), "repeated-accepted");
    run.is("A", "acceptances=1/3; phase=accepting");
    assert_eq!(run.chosen(), "");
}

#[test]
fn duplicated_accept_is_harmless() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).play(&["A accepts?", "twice A>top accept"]).every("A>top accept");
    run.is("top", "accepted=((1,A), foo)");
    assert_eq!(run.count("top>A accepted"), 2);
    assert_eq!(run.chosen(), "", "one acceptor");
}

#[test]
fn schedules_skip_a_held_message_until_it_is_released() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "hold A>top"]);
    assert!(run.oldest("A>top").is_held);
    assert_eq!(notice(&run), Some(Notice::Held));
    for seed in 0..20 {
        let calm = paxoscope::sim::Schedule::Random(paxoscope::sim::RandomSchedule::calm(seed));
        for schedule in [calm, paxoscope::sim::Schedule::InOrder] {
            let mut world = run.world.clone();
            for _ in 0..200 {
                let Some(event) = schedule.next(&world) else { break };
                assert_ne!(event.message(), Some(MsgId(0)), "schedules skip held messages");
                world.apply(&event).expect("enabled");
            }
        }
    }
    run.play(&["release A>top"]);
    assert_eq!(notice(&run), Some(Notice::Released));
    assert_eq!(run.rules("A>top"), "promise-fresh");
}

#[test]
fn held_message_can_be_delivered_manually() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "hold A>top", "A>top"]).is("top", "promised=(1,A)");
}

#[test]
fn copy_of_a_held_message_is_not_held() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "hold A>top", "twice A>top"]);
    assert!(!run.flying("A>top")[1].is_held);
}

#[test]
fn cut_link_loses_new_messages() {
    let mut run = Run::new(two());
    run.play(&["cut A top", "A prepares 1"]);
    assert_eq!((run.count("A>top"), run.count("A>*")), (0, 2));
    let step = run.step.as_ref().expect("a step");
    assert_eq!((step.lost.len(), kinds(step).as_str()), (1, "prepare prepare"));
}

#[test]
fn cut_link_still_delivers_messages_in_flight() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "cut A top", "A>top"]).is("top", "promised=(1,A)");
    assert_eq!(run.count("top>A"), 0, "the answer was sent across the cut");
    run.play(&["mend A top", "A prepares 3", "A>top prepare 3"]);
    assert_eq!(run.count("top>A promise"), 1);
}

#[test]
fn partition_cuts_only_links_between_groups() {
    let mut run = Run::new(two());
    run.play(&["split A,top B,mid,bot,l1", "A prepares 1", "B prepares 2"]);
    assert_eq!((run.count("A>*"), run.count("B>*")), (1, 2));
    run.every("B>*").every("*>B").phase2("B", "mid bot");
    assert_eq!(run.chosen(), "bar", "the majority side makes progress");
    run.play(&["B tells", "B>l1"]).is("l1", "learned=bar");
}

#[test]
fn partition_replaces_earlier_cuts() {
    let mut run = Run::new(two());
    run.play(&["cut A bot", "split A,top,mid,bot,l1 B"]);
    let names: Vec<u8> = run.world.cuts().iter().map(|link| link.low.0).collect();
    assert_eq!(names, [1, 1, 1, 1], "B to the three acceptors and the learner");
}

#[test]
fn healing_restores_links_but_not_lost_messages() {
    let mut run = Run::new(two());
    run.play(&["split A,top B,mid,bot,l1", "A prepares 1", "heal"]);
    assert!(run.world.cuts().is_empty());
    assert_eq!(run.count("A>*"), 1);
    run.play(&["A prepares 3"]);
    assert_eq!(run.count("A>* prepare 3"), 3);
}

#[test]
fn crash_leaves_messages_in_flight() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "crash A", "A>top", "A>mid", "crash mid"]);
    assert_eq!(run.count("*>*"), 3);
    run.play(&["restart A"]);
    assert_eq!(run.rules("mid>A"), "stale-promise", "A lost its phase in the crash");
}

#[test]
fn message_to_a_crashed_node_is_lost() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "crash top", "A>top"]);
    assert_eq!(notice(&run), Some(Notice::LostAtCrashedNode));
    run.play(&["restart top"]).is("top", "promised=none");
    assert_eq!(run.count("*>top"), 0);
}

#[test]
fn message_arriving_after_a_restart_is_received() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "crash top", "restart top", "A>top"]).is("top", "promised=(1,A)");
}

#[test]
fn crash_cancels_the_nodes_timers() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "B prepares 2", "crash A"]);
    assert_eq!(run.world.timers().len(), 1);
    run.play(&["restart A"]);
    let fire = run.event("fire A");
    assert_eq!(run.apply(&fire), Err(NotEnabled::TimerNotSet));
    run.play(&["fire B"]).is("B", "number=(4,B)");
}

#[test]
fn timeout_makes_a_proposer_prepare_again() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).play(&["A accepts?"]);
    assert_eq!(run.rules("fire A"), "retry");
    run.is("A", "number=(3,A); phase=preparing; promises=0/3");
    assert_eq!(run.world.timers().len(), 1, "the timer is set again");
}

#[test]
fn proposer_cancels_its_timer_once_a_value_is_chosen() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).phase2("A", "top mid");
    assert_eq!(run.world.timers(), []);
}

#[test]
fn eager_mode_sends_accept_and_success_at_once() {
    let mut run = Run::new(Config { eager: true, ..two() });
    run.play(&["A prepares 1"]).every("A>* prepare");
    assert_eq!(run.rules("top>A"), "count-promise");
    assert_eq!(run.rules("mid>A"), "promise-quorum propose-own");
    assert_eq!(kinds(run.step.as_ref().expect("a step")), "accept accept accept");
    run.every("A>* accept");
    assert_eq!(run.rules("top>A accepted"), "count-accepted");
    assert_eq!(run.rules("mid>A accepted"), "know-chosen announce");
    assert_eq!(run.rules("bot>A promise"), "late-promise");
    assert_eq!(run.rules("bot>A accepted"), "more-accepted");
    assert_eq!(run.count("*>*"), 1);
    run.play(&["A>l1"]).is("l1", "learned=foo");
}

#[test]
fn eager_mode_does_not_prepare_automatically() {
    let run = Run::new(Config { eager: true, ..two() });
    assert_eq!(run.world.in_flight(), []);
    assert_eq!(run.world.acts(run.node("A")).len(), 1);
}

#[test]
fn proposer_without_a_value_waits_for_a_request() {
    let config = crate::common::cluster(&[("A", "")], &["top"], &[]);
    let mut run = Run::new(config);
    assert_eq!(run.world.acts(run.node("A")), []);
    assert_eq!(run.rules("ask A foo"), "want");
    run.phase1("A", 1, "top").phase2("A", "top");
    assert_eq!(run.chosen(), "foo");
}
