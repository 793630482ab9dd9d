//! Parses a source file, and lists what it imports and names.

use crate::common::source::{File, files};
use proc_macro2::{Delimiter, TokenStream, TokenTree};
use std::sync::LazyLock;
use syn::visit::{self, Visit};
use syn::{UseTree, Visibility};

#[derive(Clone, Debug, PartialEq)]
pub enum Kind {
    Import {
        name: String,
        is_reexport: bool,
    },
    Path,
    Macro,
    Method,
    Field,
    /// The type of an inherent `impl` block.
    Impl,
}

#[derive(Clone, Debug)]
pub struct Mention {
    pub kind: Kind,
    /// The path with `self`, `super` and imported names expanded, or else the member's name.
    pub path: String,
    pub is_in_tests: bool,
}

impl Mention {
    /// Whether the path has these whole segments in a row.
    pub fn has(&self, segments: &str) -> bool {
        format!("::{}::", self.path).contains(&format!("::{segments}::"))
    }

    /// Whether the path leads into a crate or module. A lone name may be a variable.
    pub fn is_within(&self, module: &str) -> bool {
        let is_import = matches!(self.kind, Kind::Import { .. });
        self.path
            .strip_prefix(module)
            .is_some_and(|rest| rest.starts_with("::") || rest.is_empty() && is_import)
    }
}

#[derive(Clone)]
pub struct Module {
    pub path: String,
    pub mentions: Vec<Mention>,
}

impl Module {
    pub fn parse(path: &str, text: &str) -> Self {
        let inside = path.split_once("src/").map_or(path, |(_, inside)| inside);
        let folders = inside.trim_end_matches(".rs").split('/').filter(|name| !["mod", "lib"].contains(name));
        let mut reader = Reader {
            module: ["crate"].into_iter().chain(folders).map(String::from).collect(),
            mentions: Vec::new(),
        };
        reader.visit_file(&syn::parse_file(text).unwrap_or_else(|error| panic!("{path}: {error}")));
        let mut module = Module { path: path.to_owned(), mentions: reader.mentions };
        let expanded = |mention: &Mention| {
            let (first, rest) = mention.path.split_once("::").filter(|_| mention.kind == Kind::Path)?;
            Some(Mention { path: format!("{}::{rest}", module.import(first)?), ..mention.clone() })
        };
        module.mentions = module
            .mentions
            .iter()
            .map(|mention| expanded(mention).unwrap_or_else(|| mention.clone()))
            .collect();
        module
    }

    /// The path that the file imports under a name.
    pub fn import(&self, wanted: &str) -> Option<&str> {
        let mut mentions = self.outside_tests();
        let import =
            mentions.find(|mention| matches!(&mention.kind, Kind::Import { name, .. } if name == wanted))?;
        Some(&import.path)
    }

    pub fn outside_tests(&self) -> impl Iterator<Item = &Mention> {
        self.mentions.iter().filter(|mention| !mention.is_in_tests)
    }
}

/// The modules at or below these paths.
pub fn modules(paths: &[&str]) -> Vec<&'static Module> {
    static ALL: LazyLock<Vec<Module>> = LazyLock::new(|| {
        let files = files(&["src", "crates", "cli", "xtask", "benches"], &[".rs"]);
        files.iter().map(|File { path, text }| Module::parse(path, text)).collect()
    });
    let found: Vec<_> =
        ALL.iter().filter(|module| paths.iter().any(|path| module.path.starts_with(path))).collect();
    assert!(!found.is_empty(), "{paths:?}");
    found
}

struct Reader {
    module: Vec<String>,
    mentions: Vec<Mention>,
}

impl Reader {
    fn note(&mut self, kind: Kind, segments: &[String]) {
        let is_relative = segments.len() > 1 && ["self", "super"].contains(&&*segments[0]);
        let mut path = if is_relative { self.module.clone() } else { Vec::new() };
        for segment in segments {
            match &**segment {
                "self" => {}
                "super" => _ = path.pop(),
                _ => path.push(segment.clone()),
            }
        }
        let is_in_tests = self.module.iter().any(|name| ["tests", "cross_checks"].contains(&&**name));
        self.mentions.push(Mention { kind, path: path.join("::"), is_in_tests });
    }

    fn read_use(&mut self, prefix: &[String], tree: &UseTree, is_reexport: bool) {
        let (last, name) = match tree {
            UseTree::Path(path) => {
                return self.read_use(&[prefix, &[path.ident.to_string()]].concat(), &path.tree, is_reexport);
            }
            UseTree::Group(group) => {
                return group.items.iter().for_each(|tree| self.read_use(prefix, tree, is_reexport));
            }
            UseTree::Name(name) if name.ident == "self" => {
                ("self".to_owned(), prefix[prefix.len() - 1].clone())
            }
            UseTree::Name(name) => (name.ident.to_string(), name.ident.to_string()),
            UseTree::Rename(rename) => (rename.ident.to_string(), rename.rename.to_string()),
            UseTree::Glob(_) => ("*".to_owned(), "*".to_owned()),
        };
        self.note(Kind::Import { name, is_reexport }, &[prefix, &[last]].concat());
    }

    /// A macro's input need not be Rust, so its paths are read from the tokens.
    fn read_tokens(&mut self, tokens: TokenStream) {
        let tokens: Vec<TokenTree> = tokens.into_iter().collect();
        let is = |at: usize, sign| matches!(tokens.get(at), Some(TokenTree::Punct(punct)) if punct.as_char() == sign);
        let mut segments = Vec::new();
        for (at, token) in tokens.iter().enumerate() {
            if let TokenTree::Group(group) = token {
                self.read_tokens(group.stream());
            }
            let TokenTree::Ident(name) = token else { continue };
            segments.push(name.to_string());
            if is(at + 1, ':') && is(at + 2, ':') && matches!(tokens.get(at + 3), Some(TokenTree::Ident(_))) {
                continue;
            }
            let is_call = matches!(tokens.get(at + 1), Some(TokenTree::Group(group)) if group.delimiter() == Delimiter::Parenthesis);
            let kind = match at > 0 && is(at - 1, '.') {
                true if is_call => Kind::Method,
                true => Kind::Field,
                false if is(at + 1, '!') => Kind::Macro,
                false => Kind::Path,
            };
            self.note(kind, &std::mem::take(&mut segments));
        }
    }
}

fn segments(path: &syn::Path) -> Vec<String> {
    path.segments.iter().map(|segment| segment.ident.to_string()).collect()
}

impl Visit<'_> for Reader {
    fn visit_item_mod(&mut self, item: &syn::ItemMod) {
        self.module.push(item.ident.to_string());
        visit::visit_item_mod(self, item);
        self.module.pop();
    }

    fn visit_item_use(&mut self, item: &syn::ItemUse) {
        self.read_use(&[], &item.tree, !matches!(item.vis, Visibility::Inherited));
    }

    fn visit_item_impl(&mut self, item: &syn::ItemImpl) {
        if let (None, syn::Type::Path(name)) = (&item.trait_, &*item.self_ty) {
            self.note(Kind::Impl, &segments(&name.path));
        }
        visit::visit_item_impl(self, item);
    }

    fn visit_path(&mut self, path: &syn::Path) {
        self.note(Kind::Path, &segments(path));
        visit::visit_path(self, path);
    }

    fn visit_macro(&mut self, call: &syn::Macro) {
        self.note(Kind::Macro, &segments(&call.path));
        self.read_tokens(call.tokens.clone());
    }

    fn visit_expr_method_call(&mut self, call: &syn::ExprMethodCall) {
        self.note(Kind::Method, &[call.method.to_string()]);
        visit::visit_expr_method_call(self, call);
    }

    fn visit_expr_field(&mut self, field: &syn::ExprField) {
        if let syn::Member::Named(name) = &field.member {
            self.note(Kind::Field, &[name.to_string()]);
        }
        visit::visit_expr_field(self, field);
    }
}
