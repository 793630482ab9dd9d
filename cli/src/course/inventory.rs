//! Lists for `dist` what becomes of each file of a course folder.

use super::{CourseFolder, LessonFile, lab, paths, pictures, settings, summary};
use paxoscope::lesson::{CourseFile, Syllabus};
use std::collections::BTreeMap;
use std::path::Path;

impl CourseFolder {
    /// Describes the published files that an earlier version of the site lacks, by path.
    fn published_since(&self, earlier: &Syllabus) -> BTreeMap<&str, String> {
        let origin =
            |listing: &CourseFile| [&listing.name, &listing.chapter].map(|name| paths::composed(name));
        // Another file may have had the same address.
        let had = |file: &LessonFile| {
            let old = earlier.files.get(&file.slug);
            old.is_some_and(|old| origin(old) == origin(&file.listing))
        };
        let files = self.files.iter().filter(|file| !had(file));
        let mut published: BTreeMap<&str, String> = files.map(|file| (&*file.path, file.address())).collect();
        let pictures = self.syllabus.addresses.keys().filter(|path| !earlier.addresses.contains_key(*path));
        published.extend(pictures.map(|path| (&**path, "a picture".to_owned())));
        for stage in self.syllabus.lab.keys().filter(|stage| !earlier.lab.contains_key(stage)) {
            let name = format!("{}/{}.rhai", lab::FOLDER, stage.key());
            // The folder may be a symbolic link, whose files are not listed.
            let path = self.paths.iter().find(|path| path.eq_ignore_ascii_case(&name));
            published
                .insert(path.map_or(lab::FOLDER, String::as_str), "starting code for the lab".to_owned());
        }
        published
    }

    /// Lists the files that the site in a folder does not have yet.
    pub fn additions(&self, site: &Path) -> String {
        let earlier =
            paxoscope_site::published_course(site).and_then(|json| serde_json::from_value(json).ok());
        let added = self.published_since(&earlier.unwrap_or_default());
        if added.is_empty() { String::new() } else { section("Published for the first time", &added) }
    }

    /// Says that speaker notes are left out, if any are.
    pub fn omitted_notes(&self) -> Option<String> {
        let count = self.files.iter().filter(|file| file.listing.lacks_notes).count();
        (count > 0).then(|| {
            format!(
                "note: The speaker notes are left out (files with notes: {count}). `serve` shows them on your computer, and \
                 publish-speaker-notes = true in {} publishes them.",
                settings::FILE
            )
        })
    }

    /// Lists the files that are published, and then the others with the reason.
    pub fn inventory(&self, folder: &Path) -> String {
        let published = self.published_since(&Syllabus::default());
        let reasons: BTreeMap<&str, &str> = self
            .diagnostics
            .iter()
            .filter_map(|diagnostic| Some((diagnostic.file(), diagnostic.reason_left_out()?)))
            .collect();
        let mut left_out: BTreeMap<&str, String> = BTreeMap::new();
        for path in &self.paths {
            if published.contains_key(&**path) {
                continue;
            }
            if let Some(reason) = reasons.get(&*folder.join(path).display().to_string()) {
                left_out.insert(path, (*reason).to_owned());
            } else {
                left_out.insert(path, self.general_reason(path));
            }
        }
        let skipped = "Names that start with a dot, node_modules and _site are skipped too.";
        [section("Published", &published), section("Not published", &left_out), format!("{skipped}\n")]
            .join("\n")
    }

    /// The reason for leaving out a file that has no diagnostic of its own.
    fn general_reason(&self, path: &str) -> String {
        if path == settings::FILE {
            "it holds the settings".to_owned()
        } else if pictures::is_picture(path) {
            self.privacy.withholds(path).unwrap_or_else(|| "no published text shows it".to_owned())
        } else if paths::file_name_of(path) == summary::FILE {
            "it is the table of contents".to_owned()
        } else if paths::is_markdown(path) {
            "it has an error or a sign of hidden text".to_owned()
        } else {
            "it is neither a lesson nor a picture".to_owned()
        }
    }
}

fn section(title: &str, files: &BTreeMap<&str, String>) -> String {
    let lines = files.iter().map(|(path, remark)| format!("  {path}: {remark}\n"));
    [format!("{title} ({}):\n", files.len())].into_iter().chain(lines).collect()
}
