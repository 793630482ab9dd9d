//! Divides the file of a construction or of some answers into its lines and fenced blocks, and translates the lines.

use text::content::{self, File};
use text::{ENGLISH, current_language};

/// An English file in `static/`, and its translation into the current language if there is one.
pub(super) struct Source {
    english: &'static File,
    translation: Option<&'static File>,
}

impl Source {
    pub fn new(folder: &str, name: &str) -> Self {
        let file = |tag| content::file(&format!("{folder}/{name}.{tag}.md"));
        let translation = file(current_language()).filter(|_| current_language() != ENGLISH);
        Source { english: file(ENGLISH).expect("the English file exists"), translation }
    }

    /// The English text and its translation. Returns `None` until the page has downloaded both.
    pub fn texts(&self) -> Option<(&'static str, Option<&'static str>)> {
        let is_complete = content::require([self.english].into_iter().chain(self.translation));
        is_complete.then_some((self.english.peek()?, self.translation.and_then(File::peek)))
    }

    /// Like [`Source::texts`], but the English text stands in for its translation. Every build must contain it.
    pub fn texts_so_far(&self) -> (&'static str, Option<&'static str>) {
        self.texts().unwrap_or_else(|| (self.english.peek().expect("the file is in the module"), None))
    }
}

pub(super) fn translated(
    english: &'static str,
    translation: Option<&'static str>,
) -> Result<Vec<Piece>, String> {
    let mut all = pieces(english)?;
    if let Some(translation) = translation {
        translate(&mut all, &pieces(translation)?)?;
    }
    Ok(all)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::EnumString)]
#[strum(serialize_all = "lowercase")]
pub(super) enum Fence {
    Cluster,
    Cases,
    Run,
    View,
    Show,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Title,
    Stage,
    Beat,
    Repair,
    Role,
    Rule,
    Remark,
    Caption,
    Block(Fence),
}

const PREFIXES: [(&str, Kind); 7] = [
    ("# ", Kind::Title),
    ("## ", Kind::Stage),
    ("### ", Kind::Beat),
    ("#### ", Kind::Repair),
    ("**", Kind::Role),
    ("- ", Kind::Rule),
    ("> ", Kind::Remark),
];
const FENCE: &str = "```";

/// A line or a block.
#[derive(Clone, Copy, Debug)]
pub(super) struct Piece {
    pub line: usize,
    pub kind: Kind,
    /// What readers see, and a translation replaces.
    pub text: &'static str,
    /// The rest: a heading's keyword, a remark's node, a rule's keys, or a block's content.
    pub code: &'static str,
}

fn pieces(source: &'static str) -> Result<Vec<Piece>, String> {
    let mut pieces = Vec::new();
    let mut line = 1;
    // Fences alternate between opening and closing a block.
    for (index, chunk) in source.split(FENCE).enumerate() {
        if index % 2 == 0 {
            let lines = (line..).zip(chunk.lines()).filter(|(_, text)| !text.trim().is_empty());
            pieces.extend(lines.map(|(line, text)| piece(line, text.trim())));
        } else {
            let (name, code) = chunk.split_once('\n').unwrap_or((chunk, ""));
            let fence = name.trim().parse().map_err(|_| format!("line {line}: unknown block \"{name}\""))?;
            pieces.push(Piece { line, kind: Kind::Block(fence), text: "", code });
        }
        line += chunk.matches('\n').count();
    }
    Ok(pieces)
}

fn piece(line: usize, whole: &'static str) -> Piece {
    let prefixed = PREFIXES.iter().find_map(|&(prefix, kind)| Some((kind, whole.strip_prefix(prefix)?)));
    let (kind, rest) = prefixed.unwrap_or((Kind::Caption, whole));
    let (code, text) = match kind {
        Kind::Beat | Kind::Repair | Kind::Remark => rest.split_once(": ").unwrap_or(("", rest)),
        Kind::Rule => rest.split_once(" @").map_or(("", rest), |(text, keys)| (keys, text)),
        Kind::Role => ("", rest.trim_end_matches('*')),
        _ => ("", rest),
    };
    Piece { line, kind, text, code }
}

/// Replaces each text by that of a translation, which has the same lines but no blocks.
fn translate(pieces: &mut [Piece], translation: &[Piece]) -> Result<(), String> {
    let mut texts = translation.iter();
    for piece in pieces.iter_mut().filter(|piece| !matches!(piece.kind, Kind::Block(_))) {
        let is_counterpart = |other: &&Piece| {
            other.kind == piece.kind && (other.code == piece.code || other.kind == Kind::Rule)
        };
        let missing = || format!("line {}: the translation has no such line here", piece.line);
        piece.text = texts.next().filter(is_counterpart).ok_or_else(missing)?.text;
    }
    texts
        .next()
        .map_or(Ok(()), |extra| Err(format!("line {} of the translation has no original", extra.line)))
}
