//! Plays a timed run in frames, and changes its settings.
//!
//! Between two events, only the stage's clock moves. That enters the run only if the user acts there, as a wait.

use crate::{AppState, Page, Problem};
use scene::{FRAME_MS, Flow, Micros, pace};
use sim::{ClockEvent, Event, Schedule, Time, Timing, Waiting, World};
use std::rc::Rc;
use text::say;

/// The most steps that one frame takes, so that the page stays responsive.
const FRAME_STEPS_MAX: usize = 500;

/// An action on the clock.
#[derive(Clone, Debug, PartialEq)]
pub enum ClockAction {
    /// Opens or closes the panel. Opening it turns time on.
    TogglePanel,
    Set(Rc<Timing>),
    TurnOff,
    /// Lets this much time pass at once, or less if that ends the open task.
    Wait(Time),
}

/// The stage's clock, where it has run on since the last event.
#[derive(Clone, Debug)]
pub(crate) struct Playhead {
    world: Rc<World>,
    time: Micros,
}

impl AppState {
    /// The time on the stage's clock, if time is on.
    pub fn shown_time(&self) -> Option<Micros> {
        let world = self.shown_history()?.world();
        let playhead = self.playhead.as_ref().filter(|stored| Rc::ptr_eq(&stored.world, world));
        playhead.map(|current| current.time).or(world.time().map(Micros::from))
    }

    /// Whether the page offers to turn time on.
    pub fn offers_time(&self) -> bool {
        let can_be_timed =
            self.session().is_some_and(|session| session.history.world().setup().can_be_timed());
        can_be_timed && matches!(self.page, Page::Sandbox(_)) && self.active_challenge().is_none()
    }

    /// The time of the next step, if there is one.
    fn next_time(&self) -> Option<Micros> {
        let session = self.session()?;
        session.history.world().time_of(&session.next_event()?).map(Micros::from)
    }

    /// The next frame, if a timed run is playing in the sandbox.
    pub fn flow(&self) -> Option<Flow> {
        let Page::Sandbox(sandbox) = &self.page else { return None };
        let from = self.shown_time().filter(|_| sandbox.session.is_playing)?;
        let world = sandbox.session.history.world();
        let length = (pace(world).0 * u64::from(FRAME_MS) / u64::from(self.at_speed(1000))).max(1);
        let frame = Flow { from, until: Micros(from.0.saturating_add(length)), ms: FRAME_MS };
        match self.next_time() {
            None => Some(Flow::paused(from)),
            // A quiet spell passes quickly, so its last frame must not run on into the messages that follow.
            Some(next) if world.is_quiet() && next < frame.until => {
                let share = u64::from(FRAME_MS) * next.0.saturating_sub(from.0) / length;
                Some(Flow { from, until: next.max(from), ms: u32::try_from(share).unwrap_or(FRAME_MS) })
            }
            Some(_) => Some(frame),
        }
    }

    /// Takes the steps that fall into a frame.
    pub(super) fn play_frame(&mut self, frame: Flow) {
        for _ in 0..FRAME_STEPS_MAX {
            match self.next_time() {
                Some(time) if time > frame.until => {
                    let world = self.session().map(|session| Rc::clone(session.history.world()));
                    self.playhead = world.map(|world| Playhead { world, time: frame.until });
                    return;
                }
                Some(_)
                    if self.page.step()
                        && !self.is_at_consequence_end()
                        && !self.checker.is_at_finding(&self.page) => {}
                _ => return self.page.pause(),
            }
        }
    }

    /// Makes the run catch up with the stage's clock, so that an action by hand happens at the time that is shown.
    pub(crate) fn catch_up_with_playhead(&mut self) {
        let (Some(shown), Some(session)) = (self.shown_time(), self.session_mut()) else { return };
        let behind = shown.rounded_down() - session.history.world().time().unwrap_or_default();
        if behind > Time::ZERO {
            session.act(&Event::Clock(ClockEvent::Wait(behind))).ok();
        }
        self.playhead = None;
    }

    pub(crate) fn act_on_clock(&mut self, action: ClockAction) {
        let Some(world) = self.session().map(|session| Rc::clone(session.history.world())) else { return };
        match action {
            ClockAction::TogglePanel if world.time().is_some() => self.is_clock_open ^= true,
            ClockAction::TogglePanel if self.offers_time() => {
                let timing =
                    world.last_timing().cloned().unwrap_or_else(|| Timing::usual(world.setup()).into());
                self.act_on_clock(ClockAction::Set(timing));
                self.is_clock_open = true;
            }
            ClockAction::TogglePanel => {}
            ClockAction::Set(timing) => {
                // A slider can be moved while the run plays.
                let is_playing = self.flow().is_some();
                self.apply_clock_event(ClockEvent::Set(timing));
                self.page.with_session(|session| {
                    session.player = Schedule::InOrder;
                    session.is_playing = is_playing;
                });
            }
            ClockAction::TurnOff => {
                self.apply_clock_event(ClockEvent::Stop);
                self.is_clock_open = false;
            }
            ClockAction::Wait(duration) => self.wait(duration),
        }
    }

    fn apply_clock_event(&mut self, event: ClockEvent) {
        self.catch_up_with_playhead();
        self.act(&Event::Clock(event));
    }

    fn wait(&mut self, duration: Time) {
        self.is_clock_open = false;
        self.catch_up_with_playhead();
        let Some(mut waiting) = self.session().and_then(|session| Waiting::new(session.history.world()))
        else {
            return;
        };
        if waiting.run_to(waiting.now() + duration).is_err() {
            self.problem = Some(Problem::Refused(say("clock-wait-too-long", &[])));
            return;
        }
        let mut events = waiting.events;
        if let Some(last) = self.page.shown_lesson().and_then(|page| page.first_to_end_task(&events)) {
            events.truncate(last + 1);
        }
        let restrictions = self.restrictions();
        self.page.move_cursor(|session| {
            let from = session.history.cursor();
            for event in events.iter().take_while(|event| !restrictions.forbid(event)) {
                session.act(event).expect("the events have just been played");
            }
            session.history.came_from(from);
        });
    }

    /// Whether the clock's panel is open.
    pub fn is_clock_open(&self) -> bool {
        self.is_clock_open && self.shown_time().is_some()
    }
}
