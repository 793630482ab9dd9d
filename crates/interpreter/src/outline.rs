//! The functions and field names of a script, for errors and cards.

use super::syntax_tree::{constants, field, first_link, last_link, line, walk};
use protocol::script::{Cause, Handler, Misspelling, ScriptError, limits};
use protocol::spelling::{Tolerance, suggestion};
use rhai::{AST, ASTNode, Expr, Map, Position, Stmt};
use std::collections::{BTreeMap, BTreeSet};

/// The most warnings about one script.
const MISSPELLINGS_MAX: usize = 3;

pub struct Outline {
    /// The functions in source order.
    pub functions: Vec<Function>,
    /// The keys of each map literal, in source order.
    pub literals: Vec<Vec<String>>,
    pub misspellings: Vec<Misspelling>,
}

pub struct Function {
    pub name: String,
    pub parameters: Vec<String>,
    pub line: Option<u32>,
}

type Fields = BTreeSet<(Position, String)>;

/// The places where fields occur. Rhai keeps functions in hash order, so everything is sorted by position.
#[derive(Default)]
struct Uses {
    /// The keys of each literal, and of the constant ones within it.
    literals: BTreeMap<Position, Vec<Vec<String>>>,
    /// The keys of the literals that initialize `disk`.
    on_disk: BTreeSet<String>,
    assigned: Fields,
    /// Every `.name`, whether it is read or assigned.
    mentioned: Fields,
    /// Those of them that follow `this` directly.
    of_this: Fields,
    /// The nodes that are nested deeper than the limit.
    too_deep: BTreeSet<Position>,
}

impl Outline {
    /// Fails if the code is nested too deeply.
    pub fn of(ast: &AST, source: &str) -> Result<Self, ScriptError> {
        let mut functions = BTreeMap::new();
        for function in ast.iter_fn_def() {
            let position = function.body.start_position();
            let name = function.name.to_string();
            let parameters = function.params.iter().map(ToString::to_string).collect();
            functions.insert((position, name.clone()), Function { name, parameters, line: line(position) });
        }
        let mut uses = Uses::default();
        walk(ast, &mut |path| uses.visit(path));
        if !uses.too_deep.is_empty() {
            return Err(ScriptError::at(uses.too_deep.into_iter().find_map(line), Cause::Nesting));
        }
        let misspellings = uses.misspellings();
        Ok(Outline {
            functions: functions.into_values().collect(),
            literals: uses
                .literals
                .into_iter()
                .flat_map(|(start, maps)| in_source_order(maps, source, start))
                .collect(),
            misspellings,
        })
    }

    pub fn definition(&self, handler: Handler) -> Option<&Function> {
        self.functions.iter().find(|function| {
            function.name == handler.name() && function.parameters.len() == handler.parameters().len()
        })
    }
}

impl Uses {
    /// Records the last node of `path`.
    fn visit(&mut self, path: &[ASTNode<'_>]) {
        let Some(node) = path.last() else { return };
        self.add(node);
        self.too_deep.extend((path.len() > limits::EXPRESSION_DEPTH).then(|| node.position()));
    }

    fn add(&mut self, node: &ASTNode<'_>) {
        match node {
            ASTNode::Expr(Expr::Map(map, position)) => {
                let (computed, literal) = &**map;
                let inner = constants(literal).into_iter().filter_map(|value| Some(keys(&value.try_cast()?)));
                self.literals.insert(*position, [keys(literal)].into_iter().chain(inner).collect());
                let disk = match computed.iter().find(|(key, _)| key.name == "disk") {
                    Some((_, Expr::Map(disk, _))) => Some(disk.1.clone()),
                    _ => literal.get("disk").and_then(|disk| disk.clone().try_cast()),
                };
                self.on_disk.extend(disk.iter().flat_map(keys));
            }
            ASTNode::Stmt(Stmt::Assignment(assignment)) => {
                self.assigned.extend(field(last_link(&assignment.1.lhs)));
            }
            ASTNode::Expr(Expr::Dot(chain, ..)) if matches!(chain.lhs, Expr::ThisPtr(_)) => {
                self.of_this.extend(field(first_link(&chain.rhs)));
            }
            ASTNode::Expr(link) => self.mentioned.extend(field(link)),
            _ => {}
        }
    }

    fn misspellings(&self) -> Vec<Misspelling> {
        let read = |fields: &Fields| {
            fields.difference(&self.assigned).map(|(_, name)| name.clone()).collect::<BTreeSet<_>>()
        };
        let mut known = read(&self.mentioned);
        let read_of_this = read(&self.of_this);
        known.extend(self.literals.values().flatten().flatten().cloned());
        let misspelling = |field @ (position, name): &(Position, String)| {
            let (name, similar) = if self.of_this.contains(field)
                && self.on_disk.contains(name)
                && !read_of_this.contains(name)
            {
                (format!("this.{name}"), format!("this.disk.{name}"))
            } else {
                (
                    name.clone(),
                    suggestion(name, known.iter().map(String::as_str), Tolerance::Typo)
                        .filter(|_| !known.contains(name))?
                        .to_owned(),
                )
            };
            Some(Misspelling { line: line(*position)?, name, similar })
        };
        self.assigned.iter().filter_map(misspelling).take(MISSPELLINGS_MAX).collect()
    }
}

fn keys(map: &Map) -> Vec<String> {
    map.keys().map(ToString::to_string).collect()
}

/// Sorts the keys of the maps in a literal as the student wrote them. Rhai keeps them in alphabetical order.
fn in_source_order(mut maps: Vec<Vec<String>>, source: &str, start: Position) -> Vec<Vec<String>> {
    let lines_before = source.split_inclusive('\n').take(start.line().unwrap_or(1) - 1);
    let rest = &source[lines_before.map(str::len).sum()..];
    let rest: String = rest.chars().skip(start.position().unwrap_or(1) - 1).collect();
    let is_key = |at: usize, key: &str| {
        let is_whole = !rest[..at].ends_with(|before: char| before.is_alphanumeric() || before == '_');
        is_whole && rest[at + key.len()..].trim_start_matches(['"', ' ']).starts_with(':')
    };
    let place = |key: &String| rest.match_indices(key.as_str()).map(|(at, _)| at).find(|&at| is_key(at, key));
    for keys in &mut maps {
        keys.sort_by_cached_key(place);
    }
    maps
}
