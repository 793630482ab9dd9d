//! A lecturer's pictures, captions and notes.

use super::*;
use app::lecture::NewPicture;
use paxoscope::lesson::pictures::{data_address, name_of, names, unbundle};
use paxoscope::share::write_own_link;

pub(super) fn picture(file_name: &str) -> NewPicture {
    NewPicture {
        name: name_of("image/png", file_name.as_bytes()).expect("a known type"),
        file_name: file_name.to_owned(),
        is_new: true,
    }
}

#[test]
fn pictures_become_slides_in_the_order_of_their_names() {
    let mut state = outlined(&lecture("## First\n## Last"));
    state.handle(LectureAction::Select(1));
    state.handle(LectureAction::AddPictures(
        ["Slide10.PNG", "slide2 \"<!--.png", "Slide1.png"].map(picture).into(),
        Vec::new(),
    ));
    type_in(&mut state, Field::Description { item: 2, picture: 0 }, "a [map](x) %% <b>");
    assert!(source(&state).contains(r"![a \[map\](x) \%\% \<b\>](picture-"));
    let slides = walk(&mut presented(&state, "0/0"), "PageDown");
    assert_eq!(titles(&slides), ["First", "Slide1.png", "slide2 \"<!--.png", "Slide10.PNG", "Last"]);
}

#[test]
fn too_many_pictures_change_nothing() {
    let mut state = outlined(WEEK);
    state.handle(LectureAction::AddPictures(vec![picture("a.png"); 100], Vec::new()));
    assert!(state.problem.is_some());
    assert_eq!(source(&state), WEEK);
}

#[test]
fn stored_name_depends_only_on_the_bytes() {
    const NAME: &str = "picture-995dc9bbdf1939fa.png";
    let (text, pictures) =
        unbundle(&format!("data: ![ä]({}) ![](data:image/png;base64,A)", data_address(NAME, b"123456789")));
    assert!(text.starts_with(&format!("data: ![ä]({NAME}) ")));
    assert_eq!((names(&text).count(), pictures.len(), &pictures[NAME][..]), (2, 1, &b"123456789"[..]));
}

#[test]
fn caption_is_on_its_step_alone_at_any_pace() {
    let mut state = outlined(&lecture("## Run\n```show\nrun: #/run/10INn6YOQTkulWQA\npace: quick\n```"));
    state.handle(LectureAction::Select(1));
    type_in(&mut state, Field::Caption(2), "One promise");
    let slides = walk(&mut presented(&state, "1/0"), "PageDown");
    let told: Vec<_> = slides
        .iter()
        .map(|slide| (slide.session().expect("a run").history.position(), report(slide).story))
        .collect();
    assert_eq!(told, [(0, String::new()), (2, "One promise".to_owned()), (8, String::new())]);
}

#[test]
fn students_get_the_same_slides_without_any_notes() {
    let lesson =
        write_own_link("## Part\nText <!-- SECRET -->\n```notes\nSECRET\n```\n").expect("a short lesson");
    let mut state = outlined(&format!(
        "---\npaxoscope-lecture: 1\ntodo: SECRET\n---\nSECRET\n## A\nText %% SECRET %%\n~~~ Notes\nSECRET\n~~~\n\
         ## B\n```show\nlesson: two-proposers # SECRET\nto: 1\n```\n```reword notes of part 1\nSECRET\n```\n\
         ## C\n```show\nlesson: {lesson}\n```\n"
    ));
    state.handle(LectureAction::DownloadForStudents);
    let public = state.requests.finished().last().expect("a download").text.to_string();
    let [own, theirs] = [state, outlined(&public)].map(|outline| {
        walk(&mut presented(&outline, "0/0"), "PageDown").iter().map(report).collect::<Vec<_>>()
    });
    assert!(own.last().expect("a slide").notes.concat().contains("SECRET"));
    assert!(!format!("{public}{theirs:?}").contains("SECRET"), "{public}");
    assert!(own.iter().map(|slide| &slide.story).eq(theirs.iter().map(|slide| &slide.story)));
}
