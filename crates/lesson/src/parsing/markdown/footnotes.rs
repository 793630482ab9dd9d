//! Numbers footnotes and places their text, which may be defined later in the source.

use super::Reader;
use crate::prose::{Block, Inline};

impl Reader<'_, '_> {
    pub(super) fn cite(&mut self, label: String) -> Inline {
        let index =
            self.found.cited.iter().position(|other| *other == label).unwrap_or(self.found.cited.len());
        if index == self.found.cited.len() {
            self.found.cited.push(label);
        }
        Inline::FootnoteMark(index + 1)
    }

    pub(super) fn footnote(&self, index: usize) -> Block {
        let mut content = vec![Inline::FootnoteMark(index + 1)];
        for block in self.found.footnotes.get(&self.found.cited[index]).into_iter().flatten() {
            content.push(Inline::Text(" ".to_owned()));
            content.extend(if let Block::Paragraph(text) = block {
                text.clone()
            } else {
                vec![Inline::Text(block.plain())]
            });
        }
        Block::Footnote(content)
    }

    /// Reads the content of a fold. A footnote may give the answer away, so those that it cites first get a place within it.
    pub(super) fn fold_content(&mut self, read: impl FnOnce(&mut Self) -> Vec<Block>) -> Vec<Block> {
        let first = self.found.cited.len();
        let mut content = read(self);
        for index in first..self.found.cited.len() {
            if !self.found.folded.contains(&index) {
                self.found.folded.push(index);
                content.push(Block::Footnote(vec![Inline::FootnoteMark(index + 1)]));
            }
        }
        content
    }

    /// Puts the footnotes' text into the places that [`Reader::fold_content`] has left.
    pub(super) fn fill_footnotes(&self, block: &mut Block) {
        match block {
            Block::Footnote(content) if let [Inline::FootnoteMark(number)] = content[..] => {
                *block = self.footnote(number - 1);
            }
            Block::Quote(blocks) | Block::Fold(_, blocks) => {
                for block in blocks {
                    self.fill_footnotes(block);
                }
            }
            Block::List(_, items) => {
                items.iter_mut().flatten().for_each(|nested| self.fill_footnotes(nested));
            }
            _ => {}
        }
    }
}
