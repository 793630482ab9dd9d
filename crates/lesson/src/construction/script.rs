//! Plays the script of a beat. It is written and checked as a lesson's.

use crate::{parse_current, run};
use protocol::NodeId;
use sim::History;

#[derive(Debug)]
pub struct Script {
    /// The cluster, as a lesson's front matter.
    pub cluster: &'static str,
    /// The blocks that are played before the first slide, such as those that earlier beats have shown.
    pub(super) prelude: Vec<&'static str>,
    pub slides: Vec<Slide>,
}

/// What one press shows.
#[derive(Debug)]
pub struct Slide {
    /// It describes the picture after the actions.
    pub caption: &'static str,
    pub picture: Picture,
    pub(super) actions: Vec<Action>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Picture {
    Diagram,
    Stage,
    /// The view of the node with this name.
    SeenBy(&'static str),
}

#[derive(Debug)]
pub(super) enum Action {
    Run(&'static str),
    Remark { node: &'static str, text: &'static str },
}

/// Words on a node's lane. They say what it does not do, which no step can show.
#[derive(Clone, Debug)]
pub struct Remark {
    pub node: NodeId,
    /// The number of steps before it.
    pub after: usize,
    pub slide: usize,
    pub text: &'static str,
}

#[derive(Clone, Debug)]
pub struct ScriptedRun {
    /// The cursor is at its end.
    pub history: History,
    /// The number of steps before the first slide.
    pub start: usize,
    /// The number of steps up to each slide.
    pub positions: Vec<usize>,
    pub remarks: Vec<Remark>,
}

impl Script {
    /// A script without slides, whose run is the cluster's initial state.
    pub fn on(cluster: &'static str) -> Self {
        Script { cluster, prelude: Vec::new(), slides: Vec::new() }
    }

    /// A script without slides that starts where this one ends.
    pub(super) fn sequel(&self) -> Self {
        Script { prelude: self.blocks().collect(), ..Script::on(self.cluster) }
    }

    pub fn has_steps(&self) -> bool {
        self.blocks().next().is_some()
    }

    fn blocks(&self) -> impl Iterator<Item = &'static str> {
        let actions = self.slides.iter().flat_map(|slide| &slide.actions);
        let own =
            actions.filter_map(|action| if let Action::Run(lines) = action { Some(*lines) } else { None });
        self.prelude.iter().copied().chain(own)
    }

    /// Fails at the first step that is not possible, or expectation that does not hold.
    pub fn play(&self) -> Result<ScriptedRun, String> {
        // Part 0 is empty, so part `n` ends after `n` blocks.
        let parts: Vec<String> = self.blocks().map(|lines| format!("## …\n```run\n{lines}```\n")).collect();
        let source = format!("---\n{}---\n## …\n…\n{}", self.cluster, parts.concat());
        let describe = |error: crate::LessonError| {
            format!(
                "{}: {}",
                source.lines().nth(error.line.saturating_sub(1)).unwrap_or_default(),
                error.message
            )
        };
        let lesson = parse_current("construction", &source).map_err(describe)?;
        let run = run(&lesson).map_err(describe)?;
        let history = run.history(&lesson).expect("these events have just been played");
        let end_of = |part| run.stops.iter().rfind(|stop| stop.part == part).map_or(0, |stop| stop.events);
        let mut blocks = self.prelude.len();
        let mut played =
            ScriptedRun { history, start: end_of(blocks), positions: Vec::new(), remarks: Vec::new() };
        for (slide, Slide { actions, .. }) in self.slides.iter().enumerate() {
            for action in actions {
                let &Action::Remark { node, text } = action else {
                    blocks += 1;
                    continue;
                };
                let node =
                    lesson.setup.node_named(node).ok_or_else(|| format!("no node is called {node}"))?;
                played.remarks.push(Remark { node, after: end_of(blocks), slide, text });
            }
            played.positions.push(end_of(blocks));
        }
        Ok(played)
    }
}
