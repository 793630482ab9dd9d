//! Reads the fonts that `static/fonts/README.md` describes.

use base64::prelude::{BASE64_STANDARD, Engine as _};
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

fn main() -> io::Result<()> {
    let folder = Path::new("../../static/fonts");
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("Cargo sets this variable"));
    println!("cargo::rerun-if-changed={}", folder.display());
    fs::write(out.join("regular_advances.rs"), advances(&folder.join("inter-regular.ttf"))?)?;
    fs::write(out.join("bold_advances.rs"), advances(&folder.join("inter-bold.ttf"))?)?;
    fs::write(out.join("fonts.css"), style_sheet(folder)?)
}

/// Returns the style sheet that embeds the fonts in an exported picture.
fn style_sheet(folder: &Path) -> io::Result<String> {
    let mut sheet = String::new();
    for (file, weight) in [("inter-regular.woff2", 400), ("inter-bold.woff2", 700)] {
        let font = BASE64_STANDARD.encode(fs::read(folder.join(file))?);
        let _ = write!(
            sheet,
            "@font-face{{font-family:paxo-sans;font-weight:{weight};font-display:swap;\
             src:url(data:font/woff2;base64,{font})}}"
        );
    }
    Ok(sheet)
}

/// Returns a Rust slice of a font's characters in order, each with its advance in thousandths of an em.
fn advances(file: &Path) -> io::Result<String> {
    let bytes = fs::read(file)?;
    let face = ttf_parser::Face::parse(&bytes, 0).map_err(io::Error::other)?;
    let entry = |character| {
        let advance = u32::from(face.glyph_hor_advance(face.glyph_index(character)?)?);
        Some((character, (1000 * advance).div_ceil(face.units_per_em().into())))
    };
    // Our subset ends before the East Asian scripts.
    let entries: Vec<_> = (' '..'\u{2e80}').filter_map(entry).collect();
    Ok(format!("&{entries:?}"))
}
