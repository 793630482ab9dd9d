//! The scrubber: a tick per step of the current branch, with markers for forks and chosen values.

use crate::{event_words, hue};
use sim::{History, Mark, MomentId};
use text::{Arg, Terms, say};

/// The content of the scrubber.
#[derive(Clone, Debug, PartialEq)]
pub struct Timeline {
    /// The number of steps in the current branch.
    pub length: usize,
    /// The cursor's position, from 0 to `length`.
    pub position: usize,
    /// The ticks. Long runs are sampled, but choices and faults are always kept.
    pub ticks: Vec<Tick>,
    /// The points where other branches fork from the current one.
    pub forks: Vec<Fork>,
    /// The named moments on the current branch.
    pub flags: Vec<Flag>,
}

/// A named moment on the current branch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flag {
    /// The position, from 0 to the timeline's length.
    pub at: usize,
    /// The moment to jump to.
    pub to: MomentId,
    /// A label with the moment's name and step.
    pub label: String,
}

/// Formats the label of a named moment from its name and step.
pub fn flag_words(name: &str, step: usize) -> String {
    say("flag-label", &[("name", name.into()), ("step", step.to_string().into())])
}

impl Timeline {
    /// Maps the timeline onto another scale, such as a lesson's stops, which include an extra stop for each part.
    #[must_use]
    pub fn rescaled(self, position: usize, length: usize, place: impl Fn(usize) -> usize) -> Self {
        let ticks = self.ticks.into_iter().map(|tick| Tick { at: place(tick.at), ..tick }).collect();
        Timeline {
            length,
            position,
            ticks,
            forks: self.forks.into_iter().map(|fork| Fork { at: place(fork.at), ..fork }).collect(),
            flags: self.flags.into_iter().map(|flag| Flag { at: place(flag.at), ..flag }).collect(),
        }
    }
}

/// A point where another branch forks from the current one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fork {
    /// The position, from 0 to the timeline's length.
    pub at: usize,
    /// The first moment of the branch to jump to. Repeated jumps cycle through the branches at this fork.
    pub to: MomentId,
    /// A label that describes the other branch's first event.
    pub label: String,
}

fn fork(history: &History, terms: Terms, at: usize) -> Fork {
    let moment = history.moment(history.line()[at]);
    let now = history.line().get(at + 1);
    let index = now.and_then(|now| moment.children.iter().position(|child| child == now));
    let to = moment.children[index.map_or(0, |index| (index + 1) % moment.children.len())];
    let event = history.moment(to).step.as_ref().map(|step| event_words(&moment.world, terms, &step.event));
    let args = [("step", Arg::from((at + 1).to_string())), ("event", event.unwrap_or_default().into())];
    Fork { at, to, label: say("fork-label", &args) }
}

/// A step on the scrubber.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tick {
    /// The position, from 1 to the timeline's length.
    pub at: usize,
    /// The kind of step: a message kind's key, `act`, `fault` or `chosen`.
    pub kind: &'static str,
}

/// Returns the palette index of the owner of the message that led to a moment, unless it was lost or decisive.
pub fn arrival_owner(history: &History, id: MomentId) -> Option<usize> {
    let moment = Some(id)
        .filter(|&id| matches!(history.glance(id).mark, Mark::Arrival(_)))
        .map(|id| history.moment(id))?;
    hue(moment.world.setup(), moment.step.as_ref()?.consumed.as_ref()?)
}

/// The maximum number of ticks that remain distinguishable. It also limits forks and flags.
const TICKS_MAX: usize = 240;

/// Builds the scrubber for a history.
pub fn timeline(history: &History, terms: Terms) -> Timeline {
    let line = history.line();
    let length = line.len() - 1;
    let stride = length.div_ceil(TICKS_MAX).max(1);
    let tick = |at: usize| {
        let mark = history.glance(line[at]).mark;
        let is_kept = (at - 1).is_multiple_of(stride) || matches!(mark, Mark::Chosen | Mark::Fault);
        is_kept.then_some(Tick { at, kind: mark.key() })
    };
    let ticks = (1..=length).filter_map(tick).collect();
    let forks = history.forks().take(TICKS_MAX).map(|(at, _)| fork(history, terms, at)).collect();
    let flag = |(to, name): (MomentId, &str)| {
        let at = history.depth(to);
        Flag { at, to, label: flag_words(name, at) }
    };
    let named = history.names().filter(|(id, _)| history.is_on_line(*id));
    let flags = named.take(TICKS_MAX).map(flag).collect();
    Timeline { length, position: history.position(), ticks, forks, flags }
}
