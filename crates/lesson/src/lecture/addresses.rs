//! The addresses by which a lecture's text refers to picture files, and their replacement.

use super::pictures::media_type;
use crate::SourceInfo;
use percent_encoding::percent_decode_str;
use unicode_normalization::UnicodeNormalization;

/// What comes before and after an address in Markdown, a link definition, HTML and Obsidian.
const BRACKETS: [(&str, &str); 10] = [
    ("](", ")"),
    ("](", " "),
    ("](<", ">"),
    ("]: ", "\n"),
    ("]: ", "\r"),
    ("]: ", " "),
    ("src=\"", "\""),
    ("src='", "'"),
    ("![[", "]]"),
    ("![[", "|"),
];

pub fn refers_to(source: &str, address: &str) -> bool {
    source.contains(address)
        && BRACKETS.iter().any(|(before, after)| source.contains(&format!("{before}{address}{after}")))
}

/// Replaces an address wherever the source refers to it.
pub fn redirected(source: &str, old: &str, new: &str) -> String {
    let replace = |source: String, &(before, after): &(&str, &str)| {
        let needs_angles = before == "](" && new.contains([' ', '(', ')']);
        let new = if needs_angles { format!("<{new}>") } else { new.to_owned() };
        source.replace(&format!("{before}{old}{after}"), &format!("{before}{new}{after}"))
    };
    BRACKETS.iter().fold(source.to_owned(), replace)
}

/// The names in a path, from the last, in a form in which they can be compared.
fn names_backwards(path: &str) -> Vec<String> {
    let mut names = Vec::new();
    for name in path.split(['/', '\\']).filter(|name| !["", "."].contains(name)) {
        if name == ".." {
            names.pop();
        } else {
            names.push(name.to_lowercase().nfc().collect());
        }
    }
    names.reverse();
    names
}

/// Pairs the addresses of a lecture's pictures with the files that they mean. `path` is the lecture's own among those
/// files, if it has one. Of several files with the right name, the one in the right folder wins.
pub fn matching_files(source: &str, path: &str, files: &[&str]) -> Vec<(String, usize)> {
    let folder = path.rsplit_once('/').map_or("", |(folder, _)| folder);
    let references = SourceInfo::read(source).references.into_iter();
    let addresses = references.filter(|reference| reference.is_picture).map(|reference| reference.to);
    let with_file = |address: String| {
        let wanted =
            names_backwards(&format!("{folder}/{}", percent_decode_str(&address).decode_utf8_lossy()));
        let likeness =
            |file: &&str| names_backwards(file).iter().zip(&wanted).take_while(|(a, b)| a == b).count();
        let (index, _) = files
            .iter()
            .map(likeness)
            .enumerate()
            .filter(|&(_, names)| names > 0)
            .max_by_key(|&(_, names)| names)?;
        Some((address, index))
    };
    let unstored = addresses.filter(|address| media_type(address).is_none() && refers_to(source, address));
    unstored.filter_map(with_file).collect()
}
