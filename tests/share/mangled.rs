//! Links that mail programs and course platforms have altered.

use paxoscope::app::Section;
use paxoscope::share::{escaped, parse_route};

fn mangled(clean: &str) -> Vec<String> {
    let ends =
        [".", ")", ").", "%3E", "%20", "/", "?fbclid=IwAR0", "&fbclid=IwAR0", "?utm_source=a&utm_medium=b."];
    let others = [format!("#{}", escaped(&clean[1..])), clean.replace('&', "&amp;")];
    ends.map(|end| [clean, end].concat()).into_iter().chain(others).collect()
}

#[test]
fn mangled_links_open_the_same_page_as_clean_ones() {
    for clean in
        ["#/run/1uYDv6YOMRkkg", "#/lesson/duel/7", "#/own/XY9-_", "#/sandbox?acceptors=5&rejections=answered"]
    {
        for link in mangled(clean) {
            assert_eq!(parse_route(&link).expect(&link), parse_route(clean).unwrap(), "{link}");
        }
    }
    for clean in ["#/learn", "#/reach/1:X,2:y,-"] {
        for link in mangled(clean) {
            assert_eq!(Section::parse(&link).expect(&link).address(), clean);
        }
    }
    assert_eq!(parse_route("#/lesson/Duel/7"), parse_route("#/lesson/duel/7"));
}

#[test]
fn repairs_never_guess() {
    assert!(parse_route("#/run/1uYDv6YOMR").is_err() && parse_route("#/sandbox?aceptors=5").is_err());
    let value = "#/sandbox?protocol=attempt-1&servers=S1;S2;S3%20wants%20etc";
    assert_ne!(parse_route(value).unwrap(), parse_route(&format!("{value}.")).unwrap());
}
