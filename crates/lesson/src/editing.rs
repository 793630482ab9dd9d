//! Relates the lines of a lesson's source to its stops, and inserts blocks into the source.

use super::parsing::structure::{BlockKind, Extent, Fence, outline};
use super::parsing::{comments, front, yaml};
use super::source::Span;
use super::{Item, Lesson, Order};

/// Returns the last line of the front matter, and the blocks after it.
pub(super) fn blocks(source: &str) -> (usize, Vec<Extent>) {
    let start = yaml::read(source).map_or(0, |(_, end)| end);
    let head_lines = source[..start].lines().count();
    let body = comments::remove(Span::within(source, start..source.len()), &mut Vec::new());
    (head_lines, outline(&body, head_lines + 1))
}

/// Returns the line of each stop: that of its part's heading, or of its command.
pub fn stop_lines(source: &str, lesson: &Lesson) -> Vec<usize> {
    let (head_lines, blocks) = blocks(&front::normalize(source));
    let mut headings: Vec<usize> = blocks
        .iter()
        .filter(|block| block.kind == BlockKind::Heading)
        .map(|block| *block.lines.start())
        .collect();
    // A script before the first heading forms a part of its own.
    if headings.len() < lesson.parts.len() {
        headings.insert(0, head_lines);
    }
    let mut lines = Vec::new();
    for (heading, part) in headings.into_iter().zip(&lesson.parts) {
        lines.push(heading);
        for line in part.items.iter().flat_map(Item::lines).filter(|line| line.order.is_step()) {
            if let Order::Do(commands) = &line.order {
                lines.extend(commands.iter().map(|_| line.place.line));
            }
        }
    }
    lines
}

/// Inserts a block so that it appears at the stop of `line`, splitting a script if necessary. Returns the new source and the
/// block's first line.
pub fn insert_block(source: &str, line: usize, block: &str) -> (String, usize) {
    let source = front::normalize(source);
    let lines: Vec<&str> = source.lines().collect();
    let (head_lines, blocks) = blocks(&source);
    let current = blocks.iter().rfind(|existing| *existing.lines.start() <= line);
    let current = current.or_else(|| blocks.first().filter(|existing| existing.kind == BlockKind::Heading));
    // The number of lines before the block, and the opening line of the script that it splits.
    let (kept, split) = match current {
        None => (head_lines, None),
        Some(Extent { lines: script, kind: BlockKind::Fence(Fence::Run) }) if line < *script.end() => {
            let is_command = |at: &usize| is_command(lines[at - 1]);
            let first = *script.start();
            let last = *script.end();
            let has_begun = (first + 1..=line).any(|at| is_command(&at));
            match (line + 1..last).find(is_command) {
                _ if !has_begun => (first - 1, None),
                Some(next) => (next - 1, Some(lines[first - 1])),
                None => (last, None),
            }
        }
        Some(other) => (*other.lines.end(), None),
    };
    let (before, after) = lines.split_at(kept.min(lines.len()));
    let mut text = before.join("\n").trim_end().to_owned();
    let mut rest = after.join("\n");
    if let Some(opening) = split {
        let fence: String = opening.trim_start().chars().take_while(|c| "`~".contains(*c)).collect();
        text = format!("{text}\n{fence}");
        rest = format!("{opening}\n{rest}");
    }
    let first_line = text.lines().count() + 2;
    let text = format!("{text}\n\n{block}\n\n{}", rest.trim_start_matches('\n'));
    (format!("{}\n", text.trim_end()), first_line)
}

/// Splits a command that lists nodes, such as `deliver promise x, y, z -> A`, into two lines after `count` of them.
pub fn split_line(source: &str, line: usize, count: usize) -> Option<String> {
    let source = front::normalize(source);
    let mut lines: Vec<&str> = source.split('\n').collect();
    let text = *lines.get(line.checked_sub(1)?)?;
    let items: Vec<&str> = Span::within(text, 0..text.len())
        .without_comment()
        .split(',')
        .iter()
        .map(|piece| piece.text)
        .collect();
    let (first, second) = items.split_at_checked(count)?;
    let prefix = first.first()?.rsplit_once(' ')?.0;
    let suffix = second.last()?.split_once(' ').map_or("", |(_, suffix)| suffix);
    let both =
        format!("{}\n{prefix} {}", [&first.join(", "), suffix].join(" ").trim_end(), second.join(", "));
    lines[line - 1] = &both;
    Some(lines.join("\n"))
}

/// Whether a line of a script takes a step. The other lines belong to the step before them.
fn is_command(line: &str) -> bool {
    let word = line.split_whitespace().next().unwrap_or_default().to_lowercase();
    !["", "expect", "answer", "given", "together"].contains(&&*word) && !word.starts_with(['#', '/'])
}
