//! Dropped files and folders, copies of a course's lectures, and backups with pictures.

use super::own_material::picture;
use super::*;
use crate::common::seeds;
use crate::common::student::in_course;
use app::lecture::LectureFile;
use app::{TimeTab, Unpacker, foreign_format, picture_places};
use paxoscope::lesson::pictures::{Pictures, data_address, name_of, names};
use paxoscope::lesson::{CourseFile, Destination, Syllabus};
use proptest::prelude::*;

fn backup(state: &AppState) -> String {
    let mut state = state.clone();
    state.handle(Transfer::ExportBackup(paxoscope::protocol::Map::default()));
    state.requests.finished().last().expect("a download").text.to_string()
}

fn with_bytes(text: &str, places: Vec<(usize, &str)>, pictures: &Pictures) -> String {
    let mut file = text.to_owned();
    for (start, name) in places.into_iter().rev() {
        file.replace_range(start..start + name.len(), &data_address(name, &pictures[name]));
    }
    file
}

fn unpacked(file: &str, piece_length: usize) -> (String, Pictures) {
    let mut unpacker = Unpacker::default();
    let mut pictures = Pictures::new();
    let mut pieces = file.as_bytes().chunks(piece_length).peekable();
    while let Some(piece) = pieces.next() {
        for (name, bytes) in unpacker.push(piece, pieces.peek().is_none()).expect("a backup") {
            assert_eq!(pictures.insert(name, bytes), None, "a picture is given out once");
        }
    }
    (unpacker.into_text(), pictures)
}

proptest! {
    #![proptest_config(seeds::proptest(400))]

    /// A draft may mention a picture before any lecture does, and may have a `data:` address of its own.
    #[test]
    fn backup_restores_all_that_the_page_holds(
        contents in prop::collection::vec(prop::collection::vec(any::<u8>(), 1..300), 1..5),
        lectures in prop::collection::vec(prop::collection::vec((0..4_usize, "[a-zäß→\"\\\\ ]{0,9}"), 1..6), 1..5),
        piece_length in 1..2_000_usize,
    ) {
        let named = |bytes: Vec<u8>| (name_of("image/png", &bytes).expect("a known type"), bytes);
        let all: Vec<(String, Vec<u8>)> = contents.into_iter().map(named).collect();
        let mut state = at("#/");
        let mut used = Pictures::new();
        for items in &lectures {
            let mut item = |(index, words): &(usize, String)| {
                let (name, bytes) = &all[index % all.len()];
                used.insert(name.clone(), bytes.clone());
                format!("## A\n\nSee {words}.\n\n![a]({name})\n\n")
            };
            state.handle(Transfer::Import(lecture(&items.iter().map(&mut item).collect::<String>()).into()));
        }
        state.author.kept = format!("{} \"lectures\": [\" data:image/png;base64,QUJD", all[0].0).into();
        let text = backup(&state);

        let file = with_bytes(&text, picture_places(&text), &used);
        prop_assert_eq!(file.matches(";base64,").count(), used.len() + 1);
        let of_earlier_release = with_bytes(&text, names(&text).skip(1).collect(), &used);
        for file in [file, of_earlier_release] {
            let (slim, pictures) = unpacked(&file, piece_length);
            prop_assert_eq!(&pictures, &used);
            let mut restored = at("#/");
            restored.handle(Transfer::Import(slim.into()));
            prop_assert_eq!(backup(&restored), text.as_str());
        }
    }
}

#[test]
fn import_is_not_called_a_success_if_the_storage_refuses_it() {
    let mut state = at("#/");
    state.handle(Transfer::Import(backup(&outlined(WEEK)).into()));
    assert!(state.notice.as_deref().is_some_and(|notice| notice.starts_with("Imported")));
    state.handle(Transfer::StorageRefused(vec![app::Work::Lectures]));
    assert_eq!(state.notice.as_deref(), None);
    assert!(state.problem.is_some_and(|problem| problem.words().contains("Keep the file")));
}

#[test]
fn deck_is_named_with_a_way_to_export_its_slides() {
    let decks: [(&str, &[u8], &str); 6] = [
        ("deck.pdf", b"%PDF-1.7\n\xe2\xe3", "is a PDF"),
        ("download", b"%PDF-1.4", "is a PDF"),
        ("Week 6.PPTX", b"PK\x03\x04", "is a PowerPoint deck"),
        ("old.ppt", b"\xd0\xcf\x11\xe0", "is a PowerPoint deck"),
        ("talk.key", b"PK\x03\x04", "is a Keynote deck"),
        ("talk.odp", b"PK\x03\x04", "is a LibreOffice deck"),
    ];
    for (name, start, format) in decks {
        let advice = foreign_format(name, start).expect(name);
        assert!(advice.contains(format) && advice.contains("as pictures"), "{advice}");
    }
    assert!(foreign_format("slides.zip", b"PK\x03\x04").is_some_and(|advice| advice.contains("Unpack")));
    assert_eq!(foreign_format("pdf.md", b"---\ntitle: %PDF-"), None);
}

#[test]
fn dropped_picture_fills_the_places_that_name_its_file() {
    let body = "## A\n![A map](Slide1.png)\n## B\n![b](img/my%20fig.png \"t\") <img src=\"../Slide1.png\"> ![c](c.png)\n";
    let mut state = outlined(&lecture(body));
    let pictures = ["slide1.PNG", "my fig.png"].map(picture);
    state.handle(LectureAction::AddPictures(pictures.to_vec(), Vec::new()));
    let filled = body
        .replace("../Slide1.png", &pictures[0].name)
        .replace("Slide1.png", &pictures[0].name)
        .replace("img/my%20fig.png", &pictures[1].name);
    assert_eq!((source(&state), &state.problem), (lecture(&filled), &None));
    state.handle(app::Playback::Undo);
    assert_eq!(source(&state), lecture(body));
}

#[test]
fn picture_that_is_dropped_on_its_slide_appears_there() {
    let mut state = presented(&outlined(&lecture("## A\n## B\n![A map](a.png)\n")), "2/0");
    state.handle(Navigation::Arrive(state.address()));
    state.handle(LectureAction::AddPictures(vec![picture("a.png")], Vec::new()));
    assert!(state.address().ends_with("/2/0"));
    assert_eq!(backup(&state).matches("## B").count(), 1);
    let app::Page::Lesson(page) = &state.page else { panic!("a slide is a lesson") };
    assert!(format!("{:?}", page.played.lesson.parts).contains(&picture("a.png").name));
}

#[test]
fn folder_gives_each_lecture_its_own_pictures_and_names_a_faulty_one() {
    let file = |path: &str, source: String| LectureFile { path: path.to_owned(), source };
    let files = vec![
        file("ds/1/a.md", lecture("## One\n![a](fig.png)\n")),
        file("ds/2/a.md", lecture("## Two\n![a](../1/../2/fig.png)\n")),
        file("ds/3/a.md", "---\npaxoscope-lecture: 99\n---\n".to_owned()),
    ];
    let pictures = ["ds/1/fig.png", "ds/2/fig.png"].map(picture);
    let mut state = at("#/");
    state.handle(LectureAction::Import(files, pictures.to_vec(), Vec::new()));
    assert_eq!(state.address(), "#/lectures");
    let warning = state.problem.as_ref().expect("a warning").words();
    assert!(warning.contains("Opened 2 lectures. ds/3/a.md: "), "{warning}");
    let saved = backup(&state);
    for (title, picture) in ["One", "Two"].iter().zip(pictures) {
        assert!(saved.contains(&format!("## {title}\\n![a]({})", picture.name)), "{saved}");
    }
}

#[test]
fn copy_of_a_courses_lecture_keeps_its_pictures_and_links() {
    let destinations = [
        ("fig.svg".to_owned(), Destination::Picture("week 6/fig.svg".to_owned())),
        ("notes.md".to_owned(), Destination::Link("#/lesson/duel".to_owned())),
    ]
    .into();
    let mut syllabus = Syllabus {
        lectures: vec![("week6".to_owned(), lecture("## Map\n\n![A map](fig.svg) [a](notes.md)\n"))],
        ..Syllabus::default()
    };
    syllabus.files.insert("week6".to_owned(), CourseFile { destinations, ..CourseFile::default() });
    syllabus.addresses.insert("week 6/fig.svg".to_owned(), "paxoscope-picture-1.svg".to_owned());
    let mut state = in_course(syllabus, "#/lectures/week6");
    state.handle(LectureAction::Copy);
    assert!(source(&state).contains("![A map](<week 6/fig.svg>) [a](#/lesson/duel)"), "{}", source(&state));
    let stored = picture("week 6/fig.svg");
    state.handle(LectureAction::Adopt(vec![stored.clone()]));
    assert!(source(&state).contains(&format!("![A map](<{}>)", stored.name)), "{}", source(&state));
}

#[test]
fn dropped_lesson_opens_the_view_that_it_names() {
    let mut state = at("#/sandbox");
    for (beside, tab, has_grid) in [
        ("rules", TimeTab::Rules, false),
        ("ballots", TimeTab::Diagram, true),
        ("diagram", TimeTab::Diagram, false),
    ] {
        let lesson = format!(
            "---\nproposers: A wants x\nacceptors: a b c\nbeside: {beside}\n---\n## A\n```run\nA prepares\n```\n"
        );
        state.handle(Transfer::ImportFile { name: "a.md".to_owned(), text: lesson.into() });
        assert_eq!((state.time.tab, state.shows_grid()), (tab, has_grid), "{beside}");
    }
}
