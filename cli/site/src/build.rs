//! Builds the page: `cargo build`, wasm-bindgen, and the assets that `index.html` lists for Trunk.

use super::function_order::sort_functions;
use super::{CONTENT_SECURITY_POLICY, INDEX, Site, attribute, digest};
use anyhow::{Context, Result, bail, ensure};
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};
use wasm_bindgen_cli_support::Bindgen;

/// The compilation target of the page.
pub const TARGET: &str = "wasm32-unknown-unknown";

/// The files and folders that the page is built from.
pub const SOURCES: [&str; 7] = ["src", "static", "build", "build.rs", INDEX, "Cargo.toml", "Cargo.lock"];

/// How the page is compiled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Profile {
    /// Optimized, for publishing.
    Web,
    /// Incremental, for development.
    Quick,
}

/// Builds the page of the repository at `root`, with `target` as Cargo's target directory.
pub fn build(root: &Path, target: &Path, profile: Profile) -> Result<Site> {
    let toolchain =
        env::var("RUSTUP_TOOLCHAIN").map(|name| format!(" --toolchain {name}")).unwrap_or_default();
    ensure!(
        has_target(root)?,
        "the WebAssembly target is missing; add it with: rustup target add {TARGET}{toolchain}"
    );
    let mut site = Site::default();
    let [bindings, module] = site.insert_module(&compile(root, target, profile)?, profile)?;
    let length = site.bytes(&module)?.len();

    let (mut index, mut styles) = (String::new(), String::new());
    let read =
        |path: &Path| fs::read_to_string(path).with_context(|| format!("cannot read {}", path.display()));
    for line in read(&root.join(INDEX))?.lines() {
        let path = root.join(attribute(line, "href").unwrap_or_default());
        match attribute(line, "data-trunk rel") {
            None => writeln!(index, "{line}")?,
            Some("css") => styles += &read(&path)?,
            Some("copy-file" | "copy-dir") => site.copy(&path, path.parent().unwrap_or(root))?,
            Some("rust") => {}
            Some(other) => bail!("{INDEX}: unsupported asset type `{other}`"),
        }
    }
    let styles = site.insert_hashed("css", styles.as_bytes());
    let head = format!(
        r#"<meta http-equiv="Content-Security-Policy" content="{CONTENT_SECURITY_POLICY}" />
    <link rel="stylesheet" href="{styles}" />
    <link rel="modulepreload" href="{bindings}" />
    <link rel="preload" href="{module}" as="fetch" crossorigin fetchpriority="low" data-size="{length}" />
    <title>"#
    );
    site.insert(INDEX, index.replacen("<title>", &head, 1));
    site.with_offline_cache()
}

/// Whether the toolchain can compile for [`TARGET`].
pub fn has_target(root: &Path) -> Result<bool> {
    Ok(sysroot(root)?.join("lib/rustlib").join(TARGET).is_dir())
}

fn compile(root: &Path, target: &Path, profile: Profile) -> Result<PathBuf> {
    const BINARY: &str = "paxoscope-page";
    let profile = match profile {
        Profile::Web => "web",
        Profile::Quick => "quick",
    };
    // Panic messages contain source paths, which must not reveal the builder's folders.
    let cargo_home =
        env::var_os("CARGO_HOME").map(PathBuf::from).or_else(|| Some(env::home_dir()?.join(".cargo")));
    let folders = cargo_home.into_iter().chain([sysroot(root)?, root.to_owned(), target.to_owned()]);
    let flags: Vec<String> =
        folders.map(|folder| format!("--remap-path-prefix={}=", folder.display())).collect();
    let status = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()))
        .current_dir(root)
        .args(["build", "--bin", BINARY, "--features=full"])
        .args(["--target", TARGET, "--profile", profile, "--target-dir"])
        .arg(target)
        .env("CARGO_ENCODED_RUSTFLAGS", flags.join("\x1f"))
        .status()
        .context("cannot run cargo")?;
    ensure!(status.success(), "the page does not compile");
    Ok(target.join(TARGET).join(profile).join(BINARY).with_extension("wasm"))
}

fn sysroot(root: &Path) -> Result<PathBuf> {
    let mut rustc = Command::new(env::var_os("RUSTC").unwrap_or_else(|| "rustc".into()));
    let output = rustc.current_dir(root).args(["--print", "sysroot"]).output().context("cannot run rustc")?;
    Ok(str::from_utf8(&output.stdout)?.trim().into())
}

impl Site {
    /// Runs wasm-bindgen, and returns the names of the bindings and the binary.
    fn insert_module(&mut self, path: &Path, profile: Profile) -> Result<[String; 2]> {
        let mut output = Bindgen::new().input_path(path).web(true)?.generate_output()?;
        let mut module = output.wasm_mut().emit_wasm();
        if profile == Profile::Web {
            module = sort_functions(&module)?;
        }
        Ok([self.insert_hashed("js", output.js().as_bytes()), self.insert_hashed("wasm", &module)])
    }

    /// Adds a file under a name that changes with its contents, and returns that name.
    fn insert_hashed(&mut self, extension: &str, contents: &[u8]) -> String {
        let name = format!("paxoscope-{}.{extension}", digest(contents));
        self.insert(&name, contents);
        name
    }
}
