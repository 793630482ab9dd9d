//! The motion of a timed run, in which all messages move at once while the clock runs.

use super::group::StepGroup;
use super::{MotionPhase, PhaseKind};
use sim::{Time, World};

/// The time that a typical message takes on the screen at normal speed, in milliseconds.
const FLIGHT_MS: u64 = 900;
/// The time in which the shortest timeout runs down on the screen while no message is in flight.
const TIMEOUT_MS: u64 = 2_500;
/// The shortest time for which the screen shows one state.
pub const FRAME_MS: u32 = 140;
/// The longest time that one step of a lesson plays for. A longer wait is played faster.
const STEP_MS_MAX: u64 = 8_000;

/// A reading of the stage's clock, in microseconds. It is finer than [`Time`], so that a short delay has many frames.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Micros(pub u64);

impl Micros {
    const PER_TICK: u64 = 100;

    pub fn rounded_down(self) -> Time {
        Time(self.0 / Self::PER_TICK)
    }

    /// How far the clock is through a span, from 0 to 1.
    #[expect(clippy::cast_precision_loss, reason = "used only for screen positions")]
    pub fn share_of(self, start: Time, end: Time) -> f32 {
        let length = Micros::from(end - start).0;
        let elapsed = self.0.saturating_sub(Micros::from(start).0);
        if elapsed >= length { 1.0 } else { elapsed as f32 / length as f32 }
    }
}

impl From<Time> for Micros {
    fn from(time: Time) -> Self {
        Micros(time.0.saturating_mul(Self::PER_TICK))
    }
}

/// A span of simulated time, during which the screen shows one state and moves its messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flow {
    pub from: Micros,
    pub until: Micros,
    /// Its duration on the screen.
    pub ms: u32,
}

impl Flow {
    /// A clock that stands still.
    pub fn paused(at: Micros) -> Self {
        Flow { from: at, until: at, ms: 0 }
    }
}

/// Returns the simulated time that one second on the screen shows at normal speed.
pub fn pace(world: &World) -> Micros {
    let Some(timing) = world.timing() else { return Micros(1) };
    let links = world.setup().links();
    let delays = links.iter().map(|link| Micros::from(timing.delay(link.low, link.high).max).0);
    let typical_delay = delays.sum::<u64>() / links.len().max(1) as u64;
    let busy = typical_delay * 1000 / FLIGHT_MS;
    let quiet = Micros::from(timing.shortest_timeout()).0 * 1000 / TIMEOUT_MS;
    Micros(if world.is_quiet() { quiet.max(busy) } else { busy }.max(1))
}

/// Returns the phases of a group of steps during which time passes.
pub(super) fn phases(group: &StepGroup<'_>) -> Vec<MotionPhase> {
    let time_at = |position: usize| Micros::from(group.world_at(position).time().unwrap_or_default());
    // Each of these states lasts until the next step.
    let lasting: Vec<usize> =
        (group.start()..group.end()).filter(|&at| time_at(at + 1) > time_at(at)).collect();
    let screen_ms =
        |at: usize| (time_at(at + 1).0 - time_at(at).0).saturating_mul(1000) / pace(group.world_at(at)).0;
    let total_ms = lasting.iter().map(|&at| screen_ms(at)).fold(0, u64::saturating_add);
    let speedup = total_ms.div_ceil(STEP_MS_MAX).max(1);
    let mut phases: Vec<MotionPhase> = Vec::new();
    for at in lasting {
        let ms = u32::try_from(screen_ms(at) / speedup).unwrap_or(u32::MAX);
        let until = time_at(at + 1);
        match phases.last_mut().and_then(|phase| phase.flow.as_mut()).filter(|flow| flow.ms < FRAME_MS) {
            Some(flow) => *flow = Flow { until, ms: flow.ms + ms, ..*flow },
            None => phases.push(MotionPhase {
                kind: PhaseKind::Arrive,
                start: phases.last().map_or(group.start(), |previous| previous.end),
                end: at,
                messages: Vec::new(),
                flow: Some(Flow { from: time_at(at), until, ms }),
            }),
        }
    }
    phases
}
