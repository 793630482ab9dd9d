//! Assembles a construction from the pieces of its file.

use super::script::{Action, Picture, Script, Slide};
use super::{Beat, BeatKind, Construction, ConstructionStage, PlainRule, Repair};
use crate::Deck;
use crate::bilingual::{Fence, Kind, Piece, translated};

/// Among a rule's keys, this word marks the line that causes the stage's problem.
const FAULTY: &str = "faulty";

impl Construction {
    /// Only built-in files are read, so errors are for contributors and are not translated.
    pub fn parse(
        deck: &'static Deck,
        source: &'static str,
        translation: Option<&'static str>,
    ) -> Result<Self, String> {
        let mut construction =
            Construction { deck, title: "", summary: "", stages: Vec::new(), beats: Vec::new() };
        let mut role = "";
        for piece in translated(source, translation)? {
            if piece.kind == Kind::Role {
                role = piece.text;
            } else {
                construction.add(piece, role).ok_or_else(|| format!("line {}: misplaced", piece.line))?;
            }
        }
        Ok(construction)
    }

    fn add(&mut self, Piece { kind, text, code, .. }: Piece, role: &'static str) -> Option<()> {
        match kind {
            Kind::Title => self.title = text,
            Kind::Caption if self.stages.is_empty() => self.summary = text,
            Kind::Stage => self.stages.push(ConstructionStage { name: text, ..ConstructionStage::default() }),
            Kind::Role => {}
            Kind::Block(Fence::Show) => return None,
            Kind::Rule => {
                let mut keys: Vec<&str> = code.split_whitespace().collect();
                let is_faulty = keys.contains(&FAULTY);
                keys.retain(|&key| key != FAULTY);
                self.stages.last_mut()?.rules.push(PlainRule { role, text, keys, is_faulty });
            }
            Kind::Block(Fence::Cases) => self.stages.last_mut()?.cases.extend(code.split_whitespace()),
            Kind::Block(Fence::Cluster) if self.stages.last()?.cluster.is_empty() => {
                self.stages.last_mut()?.cluster = code;
            }
            Kind::Block(Fence::Cluster) => self.last_script()?.cluster = code,
            Kind::Beat => {
                let (kind, number) = match code.split_once(" #") {
                    Some((kind, number)) => (kind, number.parse().ok()?),
                    None => (code, (0..=self.beats.len()).find(|&number| self.numbered(number).is_none())?),
                };
                let kind: BeatKind = kind.parse().ok()?;
                let cluster = self.stages.last()?.cluster;
                let script = if kind.continues_run() {
                    self.beats.last()?.script.sequel()
                } else {
                    Script::on(cluster)
                };
                let stage = self.stages.len() - 1;
                self.beats.push(Beat { number, stage, kind, title: text, script, repairs: Vec::new() });
            }
            Kind::Repair => {
                let verdict = code.parse().ok()?;
                let script = Script::on(self.stages.last()?.cluster);
                self.beats.last_mut()?.repairs.push(Repair { text, verdict, script });
            }
            Kind::Caption => {
                let slide = Slide { caption: text, picture: Picture::Diagram, actions: Vec::new() };
                self.last_script()?.slides.push(slide);
            }
            Kind::Remark => self.last_slide()?.actions.push(Action::Remark { node: code, text }),
            Kind::Block(Fence::View) => {
                self.last_slide()?.picture = match code.trim() {
                    "stage" => Picture::Stage,
                    node => Picture::SeenBy(node),
                };
            }
            Kind::Block(Fence::Run) if self.last_slide().is_none() => self.last_script()?.prelude.push(code),
            Kind::Block(Fence::Run) => self.last_slide()?.actions.push(Action::Run(code)),
        }
        Some(())
    }

    fn last_script(&mut self) -> Option<&mut Script> {
        let beat = self.beats.last_mut()?;
        Some(beat.repairs.last_mut().map_or(&mut beat.script, |repair| &mut repair.script))
    }

    fn last_slide(&mut self) -> Option<&mut Slide> {
        self.last_script()?.slides.last_mut()
    }
}
