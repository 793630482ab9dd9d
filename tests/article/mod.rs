//! The reading edition.

use app::article::Edition;
use paxoscope::lesson::{Item, Syllabus, library, run};

#[test]
fn every_lesson_has_an_article_with_pictures_answers_and_live_links() {
    let edition = Edition::new(None);
    let home = edition.home();
    for lesson in library().iter() {
        let (slug, stops) = (&lesson.slug, run(lesson).expect("it holds").stops.len());
        let files = edition.articles(slug).expect(slug);
        assert_eq!(
            files.iter().map(|it| &*it.path).collect::<Vec<_>>(),
            [format!("read/{slug}.html"), format!("read/{slug}.de.html")]
        );
        assert!(files.iter().all(|file| home.contains(&format!("href=\"{}\"", file.path))), "{slug}");
        assert!(
            files[1].html.contains("<html lang=\"de\"") && files[1].html.contains("/0?lang=de\""),
            "{slug}"
        );
        let html = &files[0].html;
        let sections: Vec<&str> = html.split("<section").skip(1).collect();
        assert_eq!(sections.len(), lesson.parts.len(), "{slug}");
        for (section, part) in sections.iter().zip(&lesson.parts) {
            assert!(section.contains("<svg"), "{slug}: {}", part.title);
            let questions = part.items.iter().filter(|item| matches!(item, Item::Ask(_))).count();
            assert_eq!(
                section.matches("<summary>Answer</summary><p><b>Answer ").count(),
                questions,
                "{slug}"
            );
            assert!(
                part.notes.lines().filter(|it| it.len() > 80).all(|note| !section.contains(note)),
                "{slug}"
            );
        }
        for link in html.split(&format!("href=\"../#/lesson/{slug}/")).skip(1) {
            assert!(
                link.split('"').next().and_then(|it| it.parse().ok()).is_some_and(|stop: usize| stop < stops),
                "{slug}"
            );
        }
        assert!(["<script", "<style", " open=", "[article-"].iter().all(|it| !html.contains(it)), "{slug}");
    }
}

#[test]
fn course_text_stays_text_and_hidden_solutions_are_omitted() {
    let source = "---\ntitle: a\"><x>\nsummary: b\"><x>\nchapter: <x>\nproposers: A wants <x>\nacceptors: a\n---\n\n## \"><x>\n\n\
                  ```ask\nWhich?\n- no {a: promised = 7}\n- yes {a: promised = none}\n= BECAUSE\n```\n\n```run\nA prepares\n```\n";
    for hides_solutions in [false, true] {
        let mut course = Syllabus::default();
        (course.title, course.order, course.hides_solutions) =
            ("\"><x>".to_owned(), vec!["n".to_owned()], hides_solutions);
        course.sources.insert("n".to_owned(), source.to_owned());
        let edition = Edition::new(Some(course));
        let html = edition.articles("n").expect("a lesson").remove(0).html + &edition.home();
        assert!(
            !html.contains("<x>") && html.contains("name=\"description\" content=\"b&quot;&gt;&lt;x&gt;\"")
        );
        assert_eq!([html.contains("Answer 2 is correct"), html.contains("BECAUSE")], [!hides_solutions; 2]);
    }
}
