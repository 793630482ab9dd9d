//! Lists the built-in content of `static/` for `src/content.rs`.

#[path = "../../build/clutter.rs"]
mod clutter;
#[path = "../../build/content.rs"]
mod content;

use std::fmt::Write as _;
use std::path::Path;
use std::{env, fs, io};

const STATIC: &str = "../../static";
const DOWNLOADS: &str = "PAXOSCOPE_DOWNLOADS_CONTENT";
const FOLDERS: [&str; 5] = ["answers", "constructions", "lessons", "starts", "text"];

fn main() -> io::Result<()> {
    // Only this repository sets the variable (`.cargo/config.toml`). Other programs get all files, even in a browser.
    println!("cargo::rerun-if-env-changed={DOWNLOADS}");
    let is_for_browsers = env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|arch| arch == "wasm32");
    let is_for_the_page = is_for_browsers && env::var_os(DOWNLOADS).is_some();
    let mut paths = Vec::new();
    for folder in FOLDERS {
        println!("cargo::rerun-if-changed={STATIC}/{folder}");
        list(folder, &mut paths)?;
    }
    paths.sort();
    let mut rows = String::new();
    for path in &paths {
        let text = fs::read_to_string(Path::new(STATIC).join(path))?;
        let embedded = (!is_for_the_page || content::is_in_module(path)).then_some(&text);
        let _ = writeln!(rows, "File::new({path:?}, {:?}, {embedded:?}),", head(path, &text));
    }
    let out = env::var_os("OUT_DIR").expect("Cargo sets this variable");
    fs::write(Path::new(&out).join("files.rs"), format!("static FILES: [File; {}] = [{rows}];", paths.len()))
}

fn list(folder: &str, paths: &mut Vec<String>) -> io::Result<()> {
    for entry in fs::read_dir(Path::new(STATIC).join(folder))? {
        let entry = entry?;
        let path = format!("{folder}/{}", entry.file_name().to_string_lossy());
        if clutter::is_clutter(&entry.path()) {
            continue;
        }
        if entry.path().is_dir() {
            list(&path, paths)?;
        } else {
            paths.push(path);
        }
    }
    Ok(())
}

/// See `File::head`.
fn head<'a>(path: &str, text: &'a str) -> &'a str {
    const FRONT_MATTER_END: &str = "\n---\n";
    if path.contains("lessons/") || path.starts_with("starts/") {
        text.find(FRONT_MATTER_END).map_or(text, |end| &text[..end + FRONT_MATTER_END.len()])
    } else {
        text.lines().find_map(|line| line.strip_prefix("language-name = ")).unwrap_or_default()
    }
}
