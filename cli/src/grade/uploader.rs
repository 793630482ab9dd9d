//! Reads who uploaded a file from the name that Moodle or Canvas has given it. A student cannot choose that part.
//!
//! The patterns are those of Moodle's `mod/assign/classes/downloader.php` and Canvas's `lib/content_zipper.rb`.

use regex_lite::Regex;
use std::sync::LazyLock;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum System {
    Moodle,
    Canvas,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Uploader {
    pub system: System,
    /// Moodle's participant number within the assignment, or Canvas's user id.
    pub id: String,
    /// `None` if grading is anonymous.
    pub name: Option<String>,
}

/// What Moodle calls everyone in anonymous grading.
const ANONYMOUS: [&str; 3] = ["Participant", "Teilnehmerin", "Teilnehmer"];

impl Uploader {
    /// Reads a file or folder name such as `Jane Doe_12_assignsubmission_file`.
    fn in_moodle(name: &str) -> Option<Self> {
        let (prefix, _) = name.split_once("_assignsubmission_")?;
        let (name, id) = prefix.rsplit_once('_').filter(|(_, id)| id.parse::<u64>().is_ok())?;
        let is_anonymous = ANONYMOUS.contains(&&*name.replace(|c: char| !c.is_alphabetic(), ""));
        Some(Uploader {
            system: System::Moodle,
            id: id.to_owned(),
            name: (!is_anonymous).then(|| name.to_owned()),
        })
    }

    /// Reads a file name such as `doejane_LATE_12_345_work.json`.
    fn in_canvas(name: &str) -> Option<Self> {
        static ANONYMOUS: LazyLock<Regex> = LazyLock::new(|| pattern(r"^(?:LATE_)?anon_([0-9A-Za-z]+)_\d+_"));
        static NAMED: LazyLock<Regex> =
            LazyLock::new(|| pattern(r"^([^ .A-Z]+?)(?:_LATE|_late)?_(\d+)_(?:\d+_.|text\.html|link\.html)"));
        if let Some(found) = ANONYMOUS.captures(name) {
            return Some(Uploader { system: System::Canvas, id: format!("anon_{}", &found[1]), name: None });
        }
        let found = NAMED.captures(name)?;
        Some(Uploader { system: System::Canvas, id: found[2].to_owned(), name: Some(found[1].to_owned()) })
    }

    /// Reads a path. The outermost name counts, because the student has chosen whatever follows it.
    pub fn in_path(path: &str) -> Option<Self> {
        let file = path.rsplit('/').next()?;
        let folder = path.strip_suffix(file)?.split('/').find_map(Uploader::in_moodle);
        // If a file's name fits both patterns, the one that ends first is the system's.
        let before_moodle = file.split("_assignsubmission_").next()?;
        folder.or_else(|| Uploader::in_canvas(before_moodle)).or_else(|| Uploader::in_moodle(file))
    }

    pub fn label(&self) -> String {
        self.name.clone().unwrap_or_else(|| format!("Participant {}", self.id))
    }
}

fn pattern(text: &str) -> Regex {
    Regex::new(text).expect("the pattern is valid")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn uploader_is_the_part_that_the_system_wrote() {
        let read = |path| {
            Uploader::in_path(path)
                .map(|uploader| format!("{:?} {} {}", uploader.system, uploader.id, uploader.label()))
        };
        for (path, expected) in [
            ("all/Jane Doe_12_assignsubmission_file/a.json", "Moodle 12 Jane Doe"),
            ("Jane Doe_12_assignsubmission_file_/bob_1_2_a.json", "Moodle 12 Jane Doe"),
            ("Jane Doe_12_assignsubmission_file_Bob_13_assignsubmission_file_a.json", "Moodle 12 Jane Doe"),
            ("jane_12_assignsubmission_file_1_2_a.json", "Moodle 12 jane"),
            ("Teilnehmerin_12_assignsubmission_file/a.json", "Moodle 12 Participant 12"),
            ("doejane_12_345_a_6_7_b.json", "Canvas 12 doejane"),
            ("doejane_LATE_12_345_Bob_13_assignsubmission_file_a.json", "Canvas 12 doejane"),
            ("müllerzoë_12_text.html", "Canvas 12 müllerzoë"),
            ("LATE_anon_xY3z_345_a.json", "Canvas anon_xY3z Participant anon_xY3z"),
        ] {
            assert_eq!(read(path).as_deref(), Some(expected), "{path}");
        }
        assert_eq!(read("week_1_2_files/paxoscope-1001.json"), None);
    }
}
