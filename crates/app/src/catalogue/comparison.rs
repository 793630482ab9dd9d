//! The script and the place on the page that shows Raft beside Multi-Paxos. Its address holds both.

use crate::{ComparedProtocol, Jump, Playback, PresenterReport, Request};
use scene::comparison::last_move_text;
use sim::History;
use sim::side_by_side::{Move, Side};
use text::say;

/// The prepared scripts, by their names in addresses and in the text catalogue.
pub const SCRIPTS: [(&str, &str); 4] = [
    ("who-leads", "lead-1,request-1,split-45,request-1,crash-1,heal,lead-5,lead-2,request-2"),
    ("learning", "lead-1,request-1,split-12,request-1,crash-1,heal,lead-5,request-5"),
    (
        "old-entry",
        "lead-1,request-1,split-12,request-1,crash-1,lead-5,split-5,request-5,crash-5,restart-1,split-45,lead-1,\
         crash-1,restart-5,heal,lead-5,request-5",
    ),
    ("gaps", "lead-1,request-1,split-1,request-1,heal,request-1,crash-1,lead-2,request-2"),
];

/// A script, and the number of its moves that have been made.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ComparedScript {
    pub moves: Vec<Move>,
    pub position: usize,
}

impl ComparedScript {
    /// Every step plays the script from its start.
    pub const MOVES_MAX: usize = 60;

    /// Parses the segments after `#/compare`: a script's name or its moves, and a position.
    pub(crate) fn parse(segments: &[&str]) -> Option<Self> {
        let (script, position) = match *segments {
            [] => (SCRIPTS[0].0, 0),
            [script] => (script, 0),
            [script, position] => (script, position.parse().ok()?),
            _ => return None,
        };
        let moves = match SCRIPTS.iter().find(|(name, _)| *name == script) {
            _ if script == "own" => Vec::new(),
            named => named
                .map_or(script, |(_, listed)| *listed)
                .split(',')
                .map(Move::parse)
                .collect::<Option<_>>()?,
        };
        (moves.len() <= Self::MOVES_MAX)
            .then(|| ComparedScript { position: position.min(moves.len()), moves })
    }

    fn text(&self) -> String {
        self.moves.iter().map(Move::to_string).collect::<Vec<_>>().join(",")
    }

    /// The name of the script, if it is a prepared one.
    pub fn name(&self) -> Option<&'static str> {
        SCRIPTS.iter().find(|(_, moves)| *moves == self.text()).map(|(name, _)| *name)
    }

    pub(crate) fn address(&self) -> String {
        let script =
            self.name().or(self.moves.is_empty().then_some("own")).map_or_else(|| self.text(), str::to_owned);
        format!("#/compare/{script}/{}", self.position)
    }

    pub fn title(name: &str) -> String {
        say(&format!("compare-script-{name}"), &[])
    }

    /// The moves that have been made.
    pub fn past(&self) -> &[Move] {
        &self.moves[..self.position]
    }

    pub(crate) fn at(&self, position: usize) -> Self {
        ComparedScript { position: position.min(self.moves.len()), ..self.clone() }
    }

    /// Describes the place for the speaker's window.
    pub(crate) fn report(&self, address: String, is_blank: bool) -> PresenterReport {
        PresenterReport {
            trail: vec![say("compare-title", &[]), Self::title(self.name().unwrap_or("own"))],
            address,
            at: self.position,
            last: self.moves.len(),
            story: String::new(),
            step: last_move_text(self.past()),
            next: self.moves.get(..=self.position).map(last_move_text).into_iter().collect(),
            notes: Vec::new(),
            question: None,
            is_blank,
        }
    }

    /// Returns the adjacent prepared script, if a step leaves this one at its start or its end.
    pub(super) fn neighbour(&self, request: &Request) -> Option<Self> {
        let index = SCRIPTS.iter().position(|(name, _)| Some(*name) == self.name())?;
        let (index, position) = match request {
            Request::Playback(Playback::Step) if self.position == self.moves.len() => (index + 1, 0),
            Request::Jump(Jump::Back) if self.position == 0 => (index.checked_sub(1)?, usize::MAX),
            _ => return None,
        };
        Some(Self::parse(&[SCRIPTS.get(index)?.0])?.at(position))
    }

    /// Makes a move. Unless the script continues with it, it replaces the rest of the script.
    #[must_use]
    pub fn then(&self, next: Move) -> Self {
        if self.moves.get(self.position) == Some(&next) {
            return self.at(self.position + 1);
        }
        ComparedScript { moves: [self.past(), &[next]].concat(), position: self.position + 1 }
    }

    /// One side's run up to the present move.
    pub(crate) fn run_of(&self, protocol: ComparedProtocol) -> History {
        let [raft, paxos] = Side::both(self.past());
        match protocol {
            ComparedProtocol::Raft => raft.history,
            ComparedProtocol::MultiPaxos => paxos.history,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{AppState, Section};
    use crate::{Navigation, Progress};
    use check::{judge, properties};
    use protocol::{NodeId, NodeSet};
    use scene::comparison::{Comparison, server_name};
    use sim::SeededRng;

    fn sentences(name: &str, position: usize) -> String {
        let script = ComparedScript::parse(&[name]).expect("a script").at(position);
        let differences = Comparison::after(script.past()).differences;
        differences.into_iter().flat_map(|difference| difference.sentences).collect::<Vec<_>>().join(" | ")
    }

    #[test]
    fn prepared_scripts_show_their_difference() {
        for (name, position, expected) in [
            (
                "who-leads",
                7,
                "S₅ loses: S₂, S₃ have more up-to-date logs, and refuse their votes. | S₅ wins.",
            ),
            ("learning", 7, "A promise reports b in slot 2, so S₅ adopts it"),
            ("learning", 8, "c is committed at index 2. | b is chosen in slot 2."),
            (
                "old-entry",
                12,
                "It is on 3 of 5 servers but not committed: S₅ can still win and replace it. | b is chosen",
            ),
            ("old-entry", 17, "c is committed at index 2. | b is chosen in slot 2."),
            ("gaps", 6, "Slot 2 is empty at S₂, S₃, S₄, S₅"),
            ("gaps", 8, "filled it with a no-op"),
        ] {
            assert!(
                sentences(name, position).contains(expected),
                "{name}/{position}: {}",
                sentences(name, position)
            );
            assert_eq!(sentences(name, 3), "", "{name}");
        }
    }

    #[test]
    fn own_scripts_are_explained() {
        for (script, expected) in [
            ("split-1,lead-1", "S₁ loses, because it reaches no majority."),
            (
                "lead-1,split-45,request-1,heal,lead-5,split-15,lead-5",
                "S₅ loses, because it reaches no majority. | S₅ has heard of no higher ballot",
            ),
            ("lead-1,split-1,lead-2,heal,heartbeat-1", "S₁ still considers itself the leader."),
            ("lead-1,split-1,lead-1", "it remains a leader"),
            ("lead-1,split-45,request-1,crash-1,heal,lead-5,request-5,lead-2", "b is chosen in slot 2."),
        ] {
            let text = sentences(script, usize::MAX);
            assert!(text.contains(expected), "{script}: {text}");
        }
    }

    fn assert_sentences_fit_states(moves: &[Move]) {
        let Comparison { sides, differences, apart, .. } = Comparison::after(moves);
        let worlds = sides.each_ref().map(Side::world);
        let servers = || (0..5).map(NodeId);
        let [raft, paxos] = worlds.map(|world| {
            let command =
                |id, slot| world.node(id).log_entry(world.setup(), id, slot).map(|entry| entry.command);
            let logs: Vec<_> = (1..=25).flat_map(|slot| servers().map(move |id| command(id, slot))).collect();
            (world.leaders(), logs)
        });
        assert!(raft == paxos || !differences.is_empty(), "{moves:?}");
        for (sentence, world) in
            differences.iter().flat_map(|difference| difference.sentences.iter().zip(worlds))
        {
            assert!(!sentence.contains("compare-"), "{moves:?}: {sentence}");
            let Some(subject) = servers().find(|&id| sentence.starts_with(&server_name(id))) else {
                continue;
            };
            let near =
                servers().filter(|&id| !world.is_down(id) && apart.contains(id) == apart.contains(subject));
            let has_majority = near.count() >= 3;
            let leads = world.node(subject).leads();
            for (claim, is_true) in [
                ("wins", leads && has_majority),
                ("loses", !leads),
                ("loses: ", has_majority && sentence.contains("loses: S")),
                ("no majority", !has_majority),
                ("remains a leader", leads),
                ("considers itself", leads),
                ("does not lead.", !leads),
                ("no longer leads", !leads),
            ] {
                assert!(is_true || !sentence.contains(claim), "{moves:?}: {sentence}");
            }
        }
    }

    #[test]
    fn random_scripts_are_safe_settled_and_truly_described() {
        for seed in 0..60 {
            let mut rng = SeededRng::for_search(seed);
            let mut draw = |_| {
                let id = *rng.pick(&[0, 1, 2, 3, 4].map(NodeId)).expect("a server");
                let apart = NodeSet(rng.up_to(31));
                let moves = [
                    Move::Lead,
                    Move::Lead,
                    Move::Request,
                    Move::Request,
                    Move::Request,
                    Move::Heartbeat,
                    Move::Crash,
                    Move::Restart,
                    Move::Restart,
                ];
                moves
                    .get(rng.within(0..=moves.len() + 1))
                    .map_or(Move::split(apart), |make_move| make_move(id))
            };
            let script = ComparedScript {
                moves: (0..ComparedScript::MOVES_MAX).map(&mut draw).collect(),
                position: 60,
            };
            assert_eq!(Section::parse(&script.address()), Some(Section::Compare(script.clone())));
            for length in 1..=25 {
                assert_sentences_fit_states(&script.moves[..length]);
            }
            for side in Comparison::after(script.past()).sides {
                let world = side.world();
                assert!(world.in_flight().is_empty(), "{}", script.address());
                assert!(
                    properties(world.setup()).iter().all(|&property| judge(property, world).holds()),
                    "{}",
                    script.address()
                );
            }
        }
    }

    #[test]
    fn stepping_keys_move_through_the_script() {
        let mut state = AppState::new(Progress::default());
        state.handle(Navigation::Arrive("#/compare/gaps".to_owned()));
        let requests = [
            Jump::Back.into(),
            Playback::Step.into(),
            Jump::Last.into(),
            Playback::Step.into(),
            Request::from(Jump::Back),
        ];
        for (request, position) in requests.into_iter().zip([0, 1, 9, 9, 8]) {
            state.handle(request);
            assert_eq!(state.address(), format!("#/compare/gaps/{position}"));
        }
        assert!(crate::is_enabled(&state, "step"));
    }

    #[test]
    fn own_move_replaces_the_rest_of_the_script() {
        let script = ComparedScript::parse(&["gaps", "1"]).expect("a script");
        assert_eq!(script.then(Move::Request(NodeId(0))).address(), "#/compare/gaps/2");
        assert_eq!(script.then(Move::Crash(NodeId(0))).address(), "#/compare/lead-1,crash-1/2");
    }
}
