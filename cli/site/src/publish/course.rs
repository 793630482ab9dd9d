//! Turns the page into the site of a course.

use crate::{INDEX, Site, attribute, digest};
use anyhow::Result;
use html_escape::{encode_double_quoted_attribute, encode_safe};
use serde_json::Value;
use std::path::Path;

/// The start of the data block from which the page reads its course. Browsers do not run it, so the policy allows it.
pub(super) const COURSE_TAG: &str = r#"<script type="application/json" id="course">"#;

const MANIFEST: &str = "manifest.json";

/// The start of the file name of every picture.
pub(super) const PICTURE_PREFIX: &str = "paxoscope-picture-";

/// Returns the name under which a site stores a picture. It changes with the contents.
pub fn picture_name(extension: &str, contents: &[u8]) -> String {
    format!("{PICTURE_PREFIX}{}.{extension}", digest(contents))
}

/// Returns the course that [`Site::with_course`] gave to the site in a folder.
pub fn published_course(folder: &Path) -> Option<Value> {
    syllabus_in(&std::fs::read_to_string(folder.join(INDEX)).ok()?).ok()
}

fn syllabus_in(page: &str) -> Result<Value> {
    let block = page.split_once(COURSE_TAG).and_then(|(_, rest)| rest.split_once("</script>"));
    let (json, _) = block.unwrap_or_default();
    Ok(serde_json::from_str(json)?)
}

impl Site {
    /// Adds a course: a serialized `paxoscope::lesson::Syllabus`, and its pictures under their [`picture_name`]s.
    pub fn with_course<'a>(
        self,
        syllabus: &Value,
        pictures: impl IntoIterator<Item = (&'a str, &'a [u8])>,
    ) -> Result<Self> {
        let mut site = self.without_offline_cache()?.without_articles()?;
        let [title, description] =
            ["title", "description"].map(|key| syllabus[key].as_str().unwrap_or_default());
        let block = format!("{COURSE_TAG}{}</script>\n</body>", syllabus.to_string().replace('<', "\\u003c"));
        let rewrite = |line: &str| match attribute(line, "name") {
            Some("description") if !description.is_empty() => {
                format!(
                    "<meta name=\"description\" content=\"{}\" />\n",
                    encode_double_quoted_attribute(description)
                )
            }
            _ => line.replace(">Paxoscope</", &format!(">{}</", encode_safe(title))),
        };
        let index: String = site.text(INDEX)?.split_inclusive('\n').map(rewrite).collect();
        site.insert(INDEX, index.replacen("</body>", &block, 1));

        let mut manifest: Value = serde_json::from_slice(site.bytes(MANIFEST)?)?;
        for (key, text) in [("name", title), ("short_name", title), ("description", description)] {
            manifest[key] = text.into();
        }
        site.insert(MANIFEST, serde_json::to_vec_pretty(&manifest)?);
        for (name, bytes) in pictures {
            site.insert(name, bytes);
        }
        site.state_size_of_pictures()?;
        site.with_offline_cache()
    }

    /// Lets the page say how much saving the pictures for offline use would download.
    fn state_size_of_pictures(&mut self) -> Result<()> {
        let pictures = self.files().filter(|(name, _)| name.starts_with(PICTURE_PREFIX));
        let megabytes = pictures.map(|(_, bytes)| bytes.len()).sum::<usize>().div_ceil(1_000_000);
        if megabytes > 0 {
            let tag = format!("<meta name=\"picture-megabytes\" content=\"{megabytes}\" />\n</head>");
            let index = self.text(INDEX)?.replacen("</head>", &tag, 1);
            self.insert(INDEX, index);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::publish::single_file::{OLD_BROWSERS, PACKED};
    use serde_json::json;

    const HOSTILE: &str = r#"</title></script></head><link rel="stylesheet" href="x"> http-equiv & Co"#;

    fn course(title: &str, picture: &[u8]) -> Result<Site> {
        let page = include_str!("../../../../index.html")
            .lines()
            .filter(|line| !line.contains("<link") && !line.contains(crate::WORKER_TAG));
        let page = page.collect::<Vec<_>>().join("\n");
        let mut site = Site::from_iter([(INDEX, page.as_bytes()), (MANIFEST, b"{}")]);
        for name in PACKED.into_iter().chain([OLD_BROWSERS, "start.js", "crash.js", crate::LICENSES]) {
            site.insert(name, "");
        }
        let name = picture_name("png", picture);
        let syllabus = json!({ "title": title, "description": title, "addresses": { "a.png": name } });
        site.with_offline_cache()?.with_course(&syllabus, [(&*name, picture)])
    }

    #[test]
    fn title_stays_text_in_the_site_and_in_the_single_file() -> Result<()> {
        let site = course(HOSTILE, b"")?;
        for page in [site.text(INDEX)?, &site.single_file()?] {
            assert_eq!(syllabus_in(page)?["title"], HOSTILE);
            for tag in ["<title>&lt;", "</title>", "</head>", "name=\"description\""] {
                assert_eq!(page.matches(tag).count(), 1, "{tag}");
            }
            assert!(!page.contains("<link rel=\"stylesheet\" href"));
        }
        Ok(())
    }

    #[test]
    fn single_file_contains_the_pictures() -> Result<()> {
        let syllabus = syllabus_in(&course("A", b"abc")?.single_file()?)?;
        assert_eq!(syllabus["addresses"]["a.png"], "data:image/png;base64,YWJj");
        Ok(())
    }

    #[test]
    fn retitled_site_is_replaced_with_its_pictures() -> Result<()> {
        let folder = tempfile::tempdir()?;
        course("A", b"old")?.write(folder.path())?;
        let new = course("B", b"new")?;
        new.write(folder.path())?;
        assert_eq!(Site::read(folder.path())?.0, new.0);
        assert!(new.text("offline.js")?.contains(&new.digests().get(INDEX).map_or_default(Value::to_string)));
        Ok(())
    }
}
