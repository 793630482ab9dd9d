//! Divides prose into pages. Heights are estimated, so that a key press never waits for the browser's layout.
//!
//! Lengths are in em of the text's font size, and match `presentation.css`.

use super::formula;
use lesson::{Block, Cell, Inline, MathStyle};
use scene::Size;
use scene::typesetting::{Font, count};

pub(super) const LINE: f32 = 1.25;
/// The space between two blocks.
pub(super) const GAP: f32 = 0.3;
const INDENT: f32 = 1.3;
/// The width of a character of code or of a formula.
const MONOSPACED: f32 = 0.57;
const PICTURE_HEIGHT: f32 = 2.4;

/// Breaks inline content into lines, as a browser would.
struct Lines {
    width: f32,
    /// The height of the finished lines.
    height: f32,
    /// The width of the current line without its last word, and of that word.
    line: f32,
    word: f32,
}

impl Lines {
    fn new(width: f32) -> Self {
        Lines { width: width.max(1.0), height: 0.0, line: 0.0, word: 0.0 }
    }

    fn add(&mut self, content: &[Inline], font: Font) {
        for inline in content {
            match inline {
                Inline::Text(text) => self.add_text(text, |c| font.advance(c)),
                Inline::Strong(content) => self.add(content, Font::EM_BOLD),
                Inline::Emphasis(content)
                | Inline::Styled(_, content)
                | Inline::Link { text: content, .. } => self.add(content, font),
                Inline::Code(text) => self.add_code(text),
                Inline::Math(tex, style) => match (formula::height(tex, *style), style) {
                    (None, _) => self.add_code(tex),
                    (Some(height), MathStyle::Inline) => {
                        self.add_code(tex);
                        self.height += (height - LINE).max(0.0);
                    }
                    (Some(height), MathStyle::Display) => {
                        self.end_line();
                        self.height += height + LINE;
                    }
                },
                Inline::Picture { .. } => {
                    self.word += 2.0 * PICTURE_HEIGHT;
                    self.height += PICTURE_HEIGHT - LINE;
                }
                Inline::Break => self.end_line(),
                Inline::FootnoteMark(_) => self.word += MONOSPACED,
            }
        }
    }

    fn add_code(&mut self, text: &str) {
        self.add_text(text, |_| MONOSPACED);
        self.word += MONOSPACED;
    }

    fn add_text(&mut self, text: &str, width: impl Fn(char) -> f32) {
        for c in text.chars() {
            if c == ' ' || c == '\n' || self.word + width(c) > self.width {
                self.end_word();
                self.line += width(' ');
            }
            self.word += if c == ' ' || c == '\n' { 0.0 } else { width(c) };
        }
    }

    fn end_word(&mut self) {
        if self.word > 0.0 && self.line + self.word > self.width {
            (self.height, self.line) = (self.height + LINE, 0.0);
        }
        self.line += std::mem::take(&mut self.word);
    }

    fn end_line(&mut self) {
        self.end_word();
        if std::mem::take(&mut self.line) > 0.0 {
            self.height += LINE;
        }
    }
}

pub(super) fn text_height(content: &[Inline], width: f32) -> f32 {
    let mut lines = Lines::new(width);
    lines.add(content, Font::EM);
    lines.end_line();
    lines.height
}

/// Returns the height of some blocks, with the gap below each.
pub(super) fn height(blocks: &[Block], width: f32) -> f32 {
    blocks.iter().map(|block| block_height(block, width) + GAP).sum()
}

fn block_height(block: &Block, width: f32) -> f32 {
    let indented =
        |blocks: &[Block]| blocks.iter().map(|inner| block_height(inner, width - INDENT)).sum::<f32>();
    match block {
        Block::Paragraph(content) | Block::Footnote(content) => text_height(content, width),
        // The slide leaves room for the unfolded content.
        Block::Fold(summary, blocks) => {
            text_height(&[Inline::Strong(summary.clone())], width).max(LINE) + height(blocks, width - INDENT)
        }
        Block::Heading(_, content) => text_height(&[Inline::Strong(content.clone())], width),
        Block::List(_, items) => items.iter().map(|item| indented(item)).sum(),
        Block::Quote(blocks) => indented(blocks),
        Block::Code(text) => {
            let line =
                |line: &str| (MONOSPACED * count(line.chars().count().max(1)) / (width - INDENT)).ceil();
            LINE * text.lines().map(line).sum::<f32>() + 2.0 * GAP
        }
        Block::Rule => GAP,
        Block::Table(rows) => {
            let row = |cells: &Vec<Cell>| {
                let column = width / count(cells.len()) - INDENT;
                cells.iter().map(|cell| text_height(&cell.content, column)).fold(LINE, f32::max) + GAP
            };
            rows.iter().map(row).sum()
        }
    }
}

/// Fills pages in order, with `used` already taken from the first. There is at least one page.
///
/// A block is divided only if no page can hold it: between sentences, items, rows or lines, and as a last resort between words.
pub(super) fn paginate(blocks: Vec<Block>, area: Size, used: f32) -> Vec<Vec<Block>> {
    let mut pages = Vec::new();
    let mut page = Vec::new();
    let mut room = area.height - used;
    let mut rest: Vec<Block> = blocks.into_iter().rev().collect();
    while let Some(block) = rest.pop() {
        let needed = block_height(&block, area.width) + GAP;
        let is_fresh = page.is_empty() && room >= area.height;
        // A block that would leave the page empty is divided too, so that feedback starts below its answer.
        let may_divide = needed > area.height || page.is_empty();
        let space = Size { height: room, ..area };
        if needed > room
            && may_divide
            && let Some((head, tail)) = split_to_fit(&block, space, is_fresh)
        {
            page.push(head);
            rest.push(tail);
        } else if needed <= room || is_fresh {
            // No later page has more room than a fresh one, so a block stays there even if it overflows.
            page.push(block);
            room -= needed;
            continue;
        } else {
            // A formula takes its introduction along, unless that would empty the page.
            let has_lead_in =
                page.len() > 1 && page.last().is_some_and(|last| introduces_formula(last, &block));
            rest.push(block);
            rest.extend(page.pop_if(|_| has_lead_in));
        }
        pages.push(std::mem::take(&mut page));
        room = area.height;
    }
    pages.push(page);
    pages
}

/// Divides a block after as many units as fit into a space.
fn split_to_fit(block: &Block, space: Size, may_break_sentence: bool) -> Option<(Block, Block)> {
    let longest_fit = |grain| {
        let splits = (1..).map_while(|at| split(block, at, grain));
        splits.take_while(|(head, _)| block_height(head, space.width) + GAP <= space.height).last()
    };
    match longest_fit(Grain::Sentences) {
        None if may_break_sentence => longest_fit(Grain::Words),
        halves => halves,
    }
}

/// Whether a paragraph ends with a colon, and the next one starts with a displayed formula.
fn introduces_formula(block: &Block, next: &Block) -> bool {
    let (Block::Paragraph(text), Block::Paragraph(next)) = (block, next) else { return false };
    matches!((text.last(), next.first()), (Some(Inline::Text(end)), Some(Inline::Math(_, MathStyle::Display))) if end.ends_with(':'))
}

#[derive(Clone, Copy, PartialEq)]
enum Grain {
    Sentences,
    Words,
}

/// Divides a block after this many units, if it has more.
fn split(block: &Block, at: usize, grain: Grain) -> Option<(Block, Block)> {
    fn halves<T: Clone>(units: &[T], at: usize) -> Option<[Vec<T>; 2]> {
        (at < units.len()).then(|| [units[..at].to_vec(), units[at..].to_vec()])
    }
    let [head, tail] = match block {
        Block::Paragraph(content) => split_text(content, at, grain)?.map(Block::Paragraph),
        Block::Footnote(content) => split_text(content, at, grain)?.map(Block::Footnote),
        Block::List(first, items) => {
            let [head, tail] = halves(items, at)?;
            [Block::List(*first, head), Block::List(first.map(|first| first + at as u64), tail)]
        }
        Block::Quote(blocks) if let [only] = &blocks[..] => {
            <[Block; 2]>::from(split(only, at, grain)?).map(|half| Block::Quote(vec![half]))
        }
        Block::Quote(blocks) => halves(blocks, at)?.map(Block::Quote),
        Block::Code(text) => {
            halves(&text.lines().collect::<Vec<_>>(), at)?.map(|lines| Block::Code(lines.join("\n")))
        }
        Block::Table(rows) => {
            halves(rows.get(1..)?, at)?.map(|body| Block::Table([&rows[..1], &body].concat()))
        }
        Block::Fold(summary, blocks) => halves(blocks, at)?.map(|half| Block::Fold(summary.clone(), half)),
        Block::Heading(..) | Block::Rule => return None,
    };
    Some((head, tail))
}

fn split_text(content: &[Inline], at: usize, grain: Grain) -> Option<[Vec<Inline>; 2]> {
    let is_display = |index: usize| matches!(content.get(index), Some(Inline::Math(_, MathStyle::Display)));
    // A break is the index of an inline, and the offset of a space in it unless the break precedes it.
    let mut breaks = content.iter().enumerate().flat_map(|(index, inline)| {
        let is_at_formula = index > 0 && (is_display(index) || is_display(index - 1));
        let text = if let Inline::Text(text) = inline { text.as_str() } else { "" };
        let spaces = text.match_indices(' ').map(|(offset, _)| offset);
        let spaces = spaces.filter(move |&offset| grain == Grain::Words || ends_sentence(&text[..offset]));
        is_at_formula
            .then_some(None)
            .into_iter()
            .chain(spaces.map(Some))
            .map(move |offset| (index, text, offset))
    });
    let (index, text, offset) = breaks.nth(at - 1)?;
    let Some(offset) = offset else { return Some([content[..index].to_vec(), content[index..].to_vec()]) };
    let piece = |text: &str| [Inline::Text(text.to_owned())];
    let head = [&content[..index], &piece(&text[..offset])].concat();
    let tail = [&piece(&text[offset + 1..]), &content[index + 1..]].concat();
    Some([head, tail])
}

/// Whether a text ends with a sentence, and not with an abbreviation such as "e.g." or "z.".
fn ends_sentence(text: &str) -> bool {
    let Some(word) = text.rsplit(' ').next().and_then(|word| word.strip_suffix(['.', '?', '!'])) else {
        return false;
    };
    let last = word.rsplit('.').next().unwrap_or(word);
    !(last.chars().count() == 1 && last.starts_with(char::is_alphabetic))
}

#[cfg(test)]
mod tests {
    use super::*;

    const AREA: Size = Size { width: 20.0, height: 2.0 * LINE + GAP };

    fn paragraph(text: &str) -> Block {
        Block::Paragraph(vec![Inline::Text(text.to_owned())])
    }

    fn texts(blocks: Vec<Block>, used: f32) -> Vec<String> {
        let plain = |page: Vec<Block>| page.iter().map(Block::plain).collect();
        paginate(blocks, AREA, used).into_iter().map(plain).collect()
    }

    #[test]
    fn paragraph_continues_after_a_sentence_and_not_after_an_abbreviation() {
        let [first, second] = [
            "A promise blocks lower ballots.",
            "Any node, e.g. the leader, may crash at any time and restart later.",
        ];
        assert_eq!(texts(vec![paragraph(&format!("{first} {second}"))], 0.0), [first, second]);
    }

    #[test]
    fn endless_sentence_continues_between_words_and_loses_none() {
        let text = ["ballot"; 200].join(" ");
        let pages = texts(vec![paragraph(&text)], 0.0);
        assert!(pages.iter().all(|page| height(&[paragraph(page)], AREA.width) <= AREA.height));
        assert_eq!(pages.join(" "), text);
    }

    #[test]
    fn numbered_list_keeps_its_numbers_and_a_table_its_header() {
        let item = || vec![paragraph("Item")];
        let pages = paginate(vec![Block::List(Some(1), vec![item(); 3])], AREA, 0.0);
        assert_eq!(pages[1], [Block::List(Some(3), vec![item()])]);
        let row = |text: &str| {
            vec![Cell { alignment: lesson::Alignment::Left, content: vec![Inline::Text(text.into())] }]
        };
        let pages =
            paginate(vec![Block::Table(["H", "a", "b"].map(row).into())], Size { height: 3.5, ..AREA }, 0.0);
        assert_eq!(pages[1], [Block::Table(["H", "b"].map(row).into())]);
    }

    #[test]
    fn tall_formulas_get_their_own_pages() {
        let formula = |tex: &str| Inline::Math(tex.to_owned(), MathStyle::Display);
        let sum = r"\displaystyle\sum_{k=1}^{n} p^k";
        let count_pages = |tex: &str| {
            let paragraph = Block::Paragraph(vec![formula(tex), formula(tex), formula(tex)]);
            paginate(vec![paragraph], Size { height: 9.0, ..AREA }, 0.0).len()
        };
        assert_eq!(count_pages("a + b"), 1);
        assert_eq!(count_pages(&format!(r"\frac{{{sum}}}{{{sum}}}")), 3);
        assert_eq!(count_pages(r"\begin{pmatrix} a \\ b \\ c \\ d \end{pmatrix}"), 3);
    }

    #[test]
    fn text_that_finds_the_first_page_full_starts_on_the_second() {
        assert_eq!(texts(vec![paragraph("Because.")], AREA.height), ["", "Because."]);
    }
}
