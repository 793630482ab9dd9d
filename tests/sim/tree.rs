//! The history tree: naming moments, deleting branches, undo, and comparing two runs. No moment is ever lost.

#![expect(clippy::many_single_char_names, reason = "single letters label the moments of a small tree")]

use crate::common::two;
use paxoscope::protocol::{Act, NodeId, Setup};
use paxoscope::sim::{
    Branch, Difference, Event, History, MomentId, MsgId, NAME_LENGTH_MAX, Schedule, compare,
};
use std::rc::Rc;

fn history() -> History {
    History::new(Rc::new(Setup::Synod(two())))
}

fn prepare(node: u8, round: u32) -> Event {
    Event::Act(NodeId(node), Act::Prepare { round })
}

fn act(history: &mut History, event: &Event) -> MomentId {
    history.remember();
    history.act(event).expect("enabled")
}

/// Builds a history that forks after its first step. One branch delivers the first message and the other drops it. Both
/// then deliver the second.
fn forked() -> (History, [MomentId; 5]) {
    let mut history = history();
    let a = act(&mut history, &prepare(0, 1));
    let b = act(&mut history, &Event::Deliver(MsgId(0)));
    let c = act(&mut history, &Event::Deliver(MsgId(1)));
    history.seek(1);
    let d = act(&mut history, &Event::Drop(MsgId(0)));
    let e = act(&mut history, &Event::Deliver(MsgId(1)));
    (history, [a, b, c, d, e])
}

fn branches(history: &History) -> Vec<(MomentId, MomentId)> {
    history.branches().map(|Branch { head, leaf }| (head, leaf)).collect()
}

#[test]
fn branches_are_paths_from_a_fork_to_a_leaf() {
    let (mut history, [_, b, c, d, e]) = forked();
    assert_eq!(branches(&history), [(MomentId(0), c), (d, e)]);
    assert_eq!((history.depth(e), history.head_of(e), history.head_of(b)), (3, d, MomentId(0)));
    assert!(history.is_on_line(d) && !history.is_on_line(b));
    history.travel(b);
    let f = act(&mut history, &Event::Drop(MsgId(1)));
    assert_eq!(branches(&history), [(MomentId(0), c), (d, e), (f, f)]);
}

#[test]
fn deleting_the_current_branch_moves_to_the_fork_until_undone() {
    let (mut history, [a, b, c, d, e]) = forked();
    assert!(history.delete(d));
    assert_eq!(history.cursor(), a);
    assert_eq!(history.line(), [MomentId(0), a, b, c], "the line follows the remaining branch");
    assert_eq!(history.forks().count(), 0);
    assert_eq!(branches(&history), [(MomentId(0), c)]);
    history.travel(e);
    assert_eq!(history.cursor(), a, "a deleted moment cannot be visited");
    assert!(!history.delete(d) && !history.delete(MomentId(0)));
    history.undo();
    assert_eq!(history.cursor(), e);
    assert_eq!(history.line(), [MomentId(0), a, d, e]);
    assert_eq!(branches(&history), [(MomentId(0), c), (d, e)]);
    history.redo();
    assert_eq!((history.cursor(), history.forks().count()), (a, 0));
}

#[test]
fn undoing_a_deletion_restores_the_branch_order() {
    let (mut history, [a, b, _, d, e]) = forked();
    assert!(history.delete(b));
    assert_eq!(history.cursor(), e, "the cursor is elsewhere and stays");
    assert_eq!(history.moment(a).children, [d]);
    assert_eq!(branches(&history), [(MomentId(0), e)]);
    history.undo();
    assert_eq!(history.moment(a).children, [b, d]);
}

#[test]
fn undo_restores_a_deleted_leaf_to_the_line() {
    let (mut history, [a, b, c, ..]) = forked();
    history.travel(a);
    history.travel(b);
    assert!(history.delete(c));
    assert_eq!(history.line(), [MomentId(0), a, b]);
    history.undo();
    assert_eq!(history.line(), [MomentId(0), a, b, c]);
}

#[test]
fn repeating_a_deleted_event_starts_a_new_branch() {
    let (mut history, [_, _, _, d, _]) = forked();
    history.delete(d);
    let again = act(&mut history, &Event::Drop(MsgId(0)));
    assert_ne!(again, d);
    assert_eq!(history.moment(again).children, [], "the deleted moments are not reattached");
    history.undo();
    history.undo();
    assert_eq!(history.forks().collect::<Vec<_>>(), [(1, 2)], "both branches exist");
}

#[test]
fn undoing_a_deletion_keeps_earlier_deletions() {
    let (mut history, [_, b, c, d, e]) = forked();
    history.travel(b);
    history.delete(c);
    history.delete(b);
    history.undo();
    assert!(!history.glance(b).is_hidden && history.glance(c).is_hidden);
    assert_eq!(branches(&history), [(MomentId(0), b), (d, e)]);
    history.undo();
    assert!(!history.glance(c).is_hidden);
}

#[test]
fn naming_is_undone_and_redone_in_order() {
    let (mut history, [a, _, _, d, e]) = forked();
    history.set_name(a, "  asked  ");
    history.set_name(d, "lost");
    history.set_name(d, "lost");
    assert_eq!(history.names().collect::<Vec<_>>(), [(a, "asked"), (d, "lost")]);
    history.delete(d);
    assert_eq!(history.names().count(), 1, "names of deleted moments are not listed");
    act(&mut history, &Event::Deliver(MsgId(0)));
    history.undo();
    history.undo();
    assert_eq!((history.name(d), history.cursor()), (Some("lost"), e));
    history.undo();
    assert_eq!((history.name(d), history.name(a)), (None, Some("asked")));
    history.undo();
    assert_eq!(history.name(a), None);
    history.redo();
    history.redo();
    assert_eq!((history.name(d), history.name(a)), (Some("lost"), Some("asked")));
    history.set_name(a, "");
    assert_eq!(history.name(a), None);
    history.undo();
    assert_eq!(history.name(a), Some("asked"));
    history.set_name(a, &"ü".repeat(99));
    assert_eq!(history.name(a).map(|name| name.chars().count()), Some(NAME_LENGTH_MAX));
}

#[test]
fn naming_the_current_moment_is_a_separate_undo_step() {
    let mut history = history();
    act(&mut history, &prepare(0, 1));
    history.set_name(history.cursor(), "here");
    act(&mut history, &Event::Deliver(MsgId(0)));
    history.undo();
    assert_eq!((history.position(), history.name(MomentId(1))), (1, Some("here")));
    history.undo();
    assert_eq!((history.position(), history.name(MomentId(1))), (1, None));
}

#[test]
fn history_up_to_the_cursor_keeps_its_names() {
    let (mut history, [a, b, _, d, e]) = forked();
    for (id, name) in [(a, "fork"), (b, "elsewhere"), (d, "lost"), (e, "later")] {
        history.set_name(id, name);
    }
    history.travel(d);
    let past = history.until_cursor();
    assert_eq!(past.names().collect::<Vec<_>>(), [(MomentId(1), "fork"), (MomentId(2), "lost")]);
}

/// After any sequence of actions and deletions, undoing everything restores every moment.
#[test]
fn undoing_everything_restores_the_tree() {
    let mut history = history();
    let mut undoable = 0;
    for turn in 0..400_usize {
        if turn % 29 == 28 {
            let id = MomentId(u32::try_from(turn * 13 % history.len()).expect("the value fits"));
            if !history.delete(id) {
                continue;
            }
        } else if turn % 7 == 6 {
            history.remember();
            history.seek(turn % 11);
        } else {
            let enabled = history.world().enabled();
            act(&mut history, &enabled[turn * 7919 % enabled.len()]);
            continue;
        }
        undoable += 1;
    }
    let full = history.len();
    while history.can_undo() {
        history.undo();
    }
    assert_eq!((history.cursor(), history.len()), (MomentId(0), full), "nothing is lost");
    for id in (1..u32::try_from(full).expect("the value fits")).map(MomentId) {
        let parent = history.moment(id).parent.expect("not the root");
        assert!(history.moment(parent).children.contains(&id), "{id:?} is restored");
        assert!(!history.glance(id).is_hidden);
        assert!(history.moment(parent).children.is_sorted(), "children are in creation order");
    }
    assert!(undoable > 40, "too few deletions and jumps");
    let leaves = history.branches().count();
    assert!(leaves > 10, "{leaves}");
    assert!(history.branches().all(|branch| history.moment(branch.leaf).children.is_empty()));
}

#[test]
fn comparison_finds_the_fork_first_difference_and_convergence() {
    let mut history = history();
    let a = act(&mut history, &prepare(0, 1));
    let b = act(&mut history, &Event::Deliver(MsgId(0)));
    let c = act(&mut history, &Event::Deliver(MsgId(1)));
    history.seek(1);
    let d = act(&mut history, &Event::Deliver(MsgId(1)));
    let e = act(&mut history, &Event::Deliver(MsgId(0)));
    let found = compare(&history, c, e);
    assert_eq!((found.ancestor, &found.left[..], &found.right[..]), (a, &[b, c][..], &[d, e][..]));
    let difference =
        Difference { step: 2, left: Some(Event::Deliver(MsgId(0))), right: Some(Event::Deliver(MsgId(1))) };
    assert_eq!(found.difference, Some(difference));
    assert_eq!(found.agreement, Some(2), "two deliveries commute");
    let f = act(&mut history, &Event::Drop(MsgId(2)));
    history.travel(c);
    let g = act(&mut history, &Event::Drop(MsgId(4)));
    assert_eq!(compare(&history, g, f).left.len(), 3);
    assert_eq!(
        compare(&history, e, a).difference.and_then(|it| it.right),
        None,
        "that path ends at the fork"
    );
    let same = compare(&history, f, f);
    assert_eq!((same.ancestor, same.difference, same.agreement), (f, None, None));
    let (history, [_, _, c, _, e]) = forked();
    assert_eq!(compare(&history, c, e).agreement, None, "the runs never converge after a lost message");
}

#[test]
fn tree_handles_ten_thousand_steps_and_hundreds_of_branches() {
    let mut history = history();
    while history.len() < 10_000 {
        let event = Schedule::Duel.next(history.world()).expect("a duel never ends");
        history.act(&event).expect("enabled");
    }
    for turn in 0..500 {
        history.seek(turn * 20 + 3);
        let id = history.world().in_flight().last().map(|packet| packet.id);
        let event = id.map_or_else(|| history.world().enabled()[0].clone(), Event::Drop);
        history.act(&event).expect("enabled");
        history.travel(MomentId(9_999));
    }
    let found = history.branches().count();
    assert!(found > 400, "{found}");
    assert!(history.branches().all(|branch| history.head_of(branch.leaf) == branch.head));
}

#[test]
fn unknown_moment_is_treated_as_deleted() {
    let (mut history, [.., e]) = forked();
    let elsewhere = MomentId(99);
    history.travel(elsewhere);
    history.set_name(elsewhere, "lost");
    assert!(!history.delete(elsewhere) && history.cursor() == e);
    assert_eq!(history.names().count(), 0);
}
