//! Keeps the released surface of `app` from growing. It serves the page, yet each visible item becomes a promise.

use crate::common::source::{File, files};

/// Counts the items that are `pub` and not `#[doc(hidden)]`.
fn visible_items(file: &File) -> usize {
    const KINDS: [&str; 7] = ["fn", "struct", "enum", "const", "type", "trait", "static"];
    let (mut count, mut is_hidden) = (0, false);
    for line in file.text.lines().map(str::trim) {
        let kind = line.strip_prefix("pub ").and_then(|rest| rest.split(' ').next());
        count += usize::from(!is_hidden && kind.is_some_and(|kind| KINDS.contains(&kind)));
        is_hidden = line == "#[doc(hidden)]" || is_hidden && line.starts_with(['#', '/']);
    }
    count
}

#[test]
fn app_gains_no_visible_items() {
    const RELEASED: usize = 361;
    let count: usize = files(&["src/app"], &[".rs"]).iter().map(visible_items).sum();
    assert!(count <= RELEASED, "{count} items are visible; make new ones `pub(crate)` or `#[doc(hidden)]`");
}

#[test]
fn only_visible_items_are_counted() {
    let text = "pub fn a() {}\n#[doc(hidden)]\n#[must_use]\npub fn b() {}\npub(crate) fn c() {}\npub struct D {\npub e: u8,\n}";
    assert_eq!(visible_items(&File { path: String::new(), text: text.into() }), 2);
}
