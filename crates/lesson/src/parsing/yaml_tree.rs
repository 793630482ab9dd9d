//! YAML as a tree. Unlike the library's own, it keeps each key's position and each scalar's spelling, so `1.10` stays `1.10`.

use crate::source::Place;
use std::collections::BTreeMap;
use std::str::Chars;
use yaml_rust2::parser::{Event, Parser};
use yaml_rust2::scanner::TScalarStyle;

const DEPTH_MAX: usize = 16;
/// The limit on the size of a tree, in bytes of text. A few aliases could otherwise fill the memory.
const SIZE_MAX: usize = 200_000;

#[derive(Clone, Debug)]
pub(super) enum Node {
    /// Text on one line. It is empty for `null`.
    Scalar(String),
    Sequence(Vec<Node>),
    Mapping(Vec<Entry>),
}

#[derive(Clone, Debug)]
pub(super) struct Entry {
    pub key: String,
    /// The position of the key in the parsed text.
    pub place: Place,
    pub value: Node,
}

impl Node {
    pub fn text(&self) -> Option<&str> {
        if let Node::Scalar(text) = self { Some(text) } else { None }
    }
}

/// Parses a document that consists of one mapping.
pub(super) fn mapping(yaml: &str) -> Option<Vec<Entry>> {
    let mut loader = Loader { parser: Parser::new_from_str(yaml), anchors: BTreeMap::new(), size: 0 };
    match loader.children(0)?.pop()? {
        (Node::Mapping(entries), _) => Some(entries),
        _ => None,
    }
}

struct Loader<'a> {
    parser: Parser<Chars<'a>>,
    /// Each anchored node with its size.
    anchors: BTreeMap<usize, (Node, usize)>,
    size: usize,
}

impl Loader<'_> {
    /// Reads nodes up to the end of their parent.
    fn children(&mut self, depth: usize) -> Option<Vec<(Node, Place)>> {
        let mut nodes = Vec::new();
        while depth <= DEPTH_MAX && self.size <= SIZE_MAX {
            let (event, mark) = self.parser.next_token().ok()?;
            let before = self.size;
            let (node, anchor) = match event {
                Event::Scalar(text, style, anchor, _) => {
                    self.size += text.len();
                    let is_null = style == TScalarStyle::Plain && ["~", "null"].contains(&&*text);
                    (
                        Node::Scalar(if is_null { String::new() } else { text.trim().replace('\n', " ") }),
                        anchor,
                    )
                }
                Event::SequenceStart(anchor, _) => (
                    Node::Sequence(self.children(depth + 1)?.into_iter().map(|(node, _)| node).collect()),
                    anchor,
                ),
                Event::MappingStart(anchor, _) => {
                    let entry = |[(key, place), (value, _)]: &[(Node, Place); 2]| {
                        Some(Entry { key: key.text()?.to_owned(), place: *place, value: value.clone() })
                    };
                    (
                        Node::Mapping(
                            self.children(depth + 1)?
                                .as_chunks()
                                .0
                                .iter()
                                .map(entry)
                                .collect::<Option<_>>()?,
                        ),
                        anchor,
                    )
                }
                Event::Alias(anchor) => {
                    let (node, size) = self.anchors.get(&anchor)?;
                    self.size += size;
                    (node.clone(), 0)
                }
                Event::SequenceEnd | Event::MappingEnd | Event::StreamEnd => return Some(nodes),
                _ => continue,
            };
            self.size += 1;
            if anchor > 0 {
                self.anchors.insert(anchor, (node.clone(), self.size - before));
            }
            nodes.push((node, Place { line: mark.line(), column: mark.col() + 1 }));
        }
        None
    }
}
