//! Links that mail programs and course platforms have altered.

use app::{Route, Section};
use paxoscope::share::escaped;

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
            assert_eq!(link.parse::<Route>().expect(&link), clean.parse::<Route>().unwrap(), "{link}");
        }
    }
    for clean in ["#/learn", "#/reach/1:X,2:y,-"] {
        for link in mangled(clean) {
            assert_eq!(Section::parse(&link).expect(&link).address(), clean);
        }
    }
    assert_eq!("#/lesson/Duel/7".parse::<Route>(), "#/lesson/duel/7".parse::<Route>());
}

#[test]
fn repairs_never_guess() {
    assert!("#/run/1uYDv6YOMR".parse::<Route>().is_err() && "#/sandbox?aceptors=5".parse::<Route>().is_err());
    let value = "#/sandbox?protocol=attempt-1&servers=S1;S2;S3%20wants%20etc";
    assert_ne!(value.parse::<Route>().unwrap(), format!("{value}.").parse::<Route>().unwrap());
}
