//! Embeds the contents of `static/`: messages, translations, lessons, and the font with its widths.

#[path = "build/clutter.rs"]
mod clutter;
#[path = "build/fonts.rs"]
mod fonts;
#[path = "build/language.rs"]
mod language;
#[path = "build/lessons.rs"]
mod lessons;
#[path = "build/texts.rs"]
mod texts;

use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

fn main() -> io::Result<()> {
    if env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|arch| arch == "wasm32") {
        // The lab's interpreter recurses. The default stack of 1 MB would leave its deepest programs little margin.
        println!("cargo::rustc-link-arg=-zstack-size=4194304");
        // wasm-bindgen reads this section, which the `quick` profile would strip.
        println!("cargo::rustc-link-arg=--keep-section=target_features");
    }
    let files =
        PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").expect("Cargo sets this variable")).join("static");
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("Cargo sets this variable"));
    let translations = write_languages(&files.join("text"), &out)?;
    write_fonts(&files.join("fonts"), &out)?;
    if let Err(problem) = write_lessons(&files, &translations, &out) {
        println!("cargo::error={problem}");
    }
    Ok(())
}

fn write_fonts(folder: &Path, out: &Path) -> io::Result<()> {
    rerun_if_changed(folder);
    fs::write(out.join("regular_advances.rs"), fonts::advances(&folder.join("inter-regular.ttf"))?)?;
    fs::write(out.join("bold_advances.rs"), fonts::advances(&folder.join("inter-bold.ttf"))?)?;
    fs::write(out.join("fonts.css"), fonts::style_sheet(folder)?)
}

/// Writes the table of languages, English first. Returns the translated lessons with their language tags.
fn write_languages(languages: &Path, out: &Path) -> io::Result<Vec<(String, lessons::Lesson)>> {
    rerun_if_changed(languages);
    let mut directories = entries(languages)?;
    directories.retain(|path| path.is_dir());
    directories.sort_by_key(|path| name(path) != "en");
    let (mut sources, mut translations) = (String::new(), Vec::new());
    for directory in directories {
        let (tag, messages) = (name(&directory), read_messages(&directory)?);
        let name = messages.lines().find_map(|line| line.strip_prefix("language-name = ")).unwrap_or(&tag);
        let (lessons, translated) = read_translations(&directory)?;
        let phrases = lessons.phrases();
        let _ = writeln!(
            sources,
            "Source {{ tag: {tag:?}, name: {name:?}, messages: {messages:?}, phrases: &{phrases:?} }},"
        );
        translations.extend(translated.into_iter().map(|lesson| (tag.clone(), lesson)));
    }
    fs::write(out.join("languages.rs"), format!("&[{sources}]"))?;
    Ok(translations)
}

/// Reads a language's lesson titles from `titles.txt`, and its pseudo-code and specification comments from `code.txt`.
/// Also returns the translated lessons.
fn read_translations(directory: &Path) -> io::Result<(language::Lessons, Vec<lessons::Lesson>)> {
    let titles = directory.join("titles.txt");
    let source = if titles.exists() { fs::read_to_string(&titles)? } else { String::new() };
    let mut translations = language::titles(&source).map_err(io::Error::other)?;
    let code = directory.join("code.txt");
    if code.exists() {
        let files = directory.join("../..");
        let mut rules = read_file(&files, "rules.txt").map_err(io::Error::other)?;
        rules += &read_file(&files, "spec/Paxos.tla").map_err(io::Error::other)?;
        translations.code = language::code(&fs::read_to_string(code)?, &rules).map_err(io::Error::other)?;
    }
    let folder = directory.join("lessons");
    let mut translated = Vec::new();
    for path in if folder.exists() { entries(&folder)? } else { Vec::new() } {
        let slug = name(&path).trim_end_matches(".md").to_owned();
        translated.push(lessons::Lesson { slug, source: fs::read_to_string(&path)? });
    }
    Ok((translations, translated))
}

/// Writes the sources of lessons and scenarios, and the group of each scenario.
fn write_lessons(files: &Path, translations: &[(String, lessons::Lesson)], out: &Path) -> Result<(), String> {
    let write =
        |name: &str, text: &str| fs::write(out.join(name), text).map_err(|error| format!("{name}: {error}"));
    let list = read_file(files, "lessons.txt")?;
    let names: Vec<&str> = lessons::names(&list).collect();
    let lessons = read_lessons(files, "lessons", &names)?;
    let mut pack = texts::Pack::default();
    write("library.rs", &pack.add(&lessons, translations))?;
    let list = read_file(files, "starts.txt")?;
    let (groups, slugs): (Vec<&str>, Vec<&str>) = lessons::groups(&list)?.into_iter().unzip();
    // Lessons and scenarios are looked up by slug in the same tables, so slugs must be unique across both.
    if let Some(slug) = slugs.iter().find(|slug| names.contains(slug)) {
        return Err(format!("static/starts.txt: there is a lesson called {slug}"));
    }
    let scenarios = read_lessons(files, "starts", &slugs)?;
    write("start_groups.rs", &format!("&{groups:?}"))?;
    write("start_library.rs", &pack.add(&scenarios, translations))?;
    if let Some((tag, stray)) =
        translations.iter().find(|(_, it)| !names.contains(&&*it.slug) && !slugs.contains(&&*it.slug))
    {
        return Err(format!("static/text/{tag}/lessons/{}.md translates no lesson", stray.slug));
    }
    write("translations.rs", &pack.translations())?;
    write("sources.txt", &pack.text)
}

fn read_file(files: &Path, name: &str) -> Result<String, String> {
    rerun_if_changed(&files.join(name));
    fs::read_to_string(files.join(name)).map_err(|error| format!("static/{name}: {error}"))
}

/// Reads the named lessons from a folder. Any other file in the folder is an error.
fn read_lessons(files: &Path, folder: &str, slugs: &[&str]) -> Result<Vec<lessons::Lesson>, String> {
    let path = files.join(folder);
    rerun_if_changed(&path);
    for path in entries(&path).map_err(|error| format!("static/{folder}: {error}"))? {
        let file = name(&path);
        if !slugs.iter().any(|slug| file.strip_suffix(".md") == Some(slug)) {
            return Err(format!("static/{folder}/{file} is not in the list static/{folder}.txt"));
        }
    }
    let lesson = |slug: &&str| {
        if !slug.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-') {
            return Err(format!(
                "static/{folder}/{slug}.md: use only lowercase letters, digits and dashes in the name"
            ));
        }
        let source = read_file(files, &format!("{folder}/{slug}.md"))?;
        Ok(lessons::Lesson { slug: (*slug).to_owned(), source })
    };
    slugs.iter().map(lesson).collect()
}

/// Concatenates the Fluent files in a directory and its subdirectories.
fn read_messages(directory: &Path) -> io::Result<String> {
    let mut messages = String::new();
    for path in entries(directory)? {
        if path.is_dir() {
            messages += &read_messages(&path)?;
        } else if path.extension().is_some_and(|extension| extension == "ftl") {
            messages += &fs::read_to_string(path)?;
            messages.push('\n');
        }
    }
    Ok(messages)
}

/// Lists a directory in sorted order, so that builds are reproducible.
fn entries(directory: &Path) -> io::Result<Vec<PathBuf>> {
    let mut paths =
        fs::read_dir(directory)?.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()?;
    paths.retain(|path| !clutter::is_clutter(path));
    paths.sort();
    Ok(paths)
}

fn name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

fn rerun_if_changed(path: &Path) {
    println!("cargo::rerun-if-changed={}", path.display());
}
