//! Runs wasm-bindgen on a compiled module.

use super::digest;
use super::function_order::sort_functions;
use anyhow::{Context, Result};
use paxoscope_compile::{Profile, Program};
use std::path::Path;
use std::{fs, io};
use wasm_bindgen_cli_support::Bindgen;

/// The code that determines the result, apart from wasm-bindgen, whose version is part of the compiled page.
const RECIPE: &str = concat!(include_str!("module.rs"), include_str!("function_order.rs"));

const BINDINGS: &str = "bindings.js";
const BINARY: &str = "module.wasm";

/// A WebAssembly module that a browser can load.
#[derive(PartialEq)]
pub struct Module {
    /// The JavaScript that instantiates it.
    pub(super) bindings: Vec<u8>,
    pub(super) binary: Vec<u8>,
}

impl Module {
    /// Processes the compiler's output. That is slow, so the latest result is kept beside it.
    pub fn bind(folder: &Path, program: Program, profile: Profile) -> Result<Self> {
        let path = &folder.join(program.name()).with_extension("wasm");
        let compiled = fs::read(path).with_context(|| format!("cannot read {}", path.display()))?;
        let cache = path.with_extension("bound");
        let key = digest(&compiled) + &digest(RECIPE.as_bytes());
        if let Ok(module) = Self::load(&cache.join(&key)) {
            return Ok(module);
        }
        let module = Self::generate(compiled, program, profile)?;
        // The server and the tests may both get here. Either one's entry will do.
        module.store(&cache, &key).ok();
        Ok(module)
    }

    fn load(entry: &Path) -> io::Result<Self> {
        Ok(Module { bindings: fs::read(entry.join(BINDINGS))?, binary: fs::read(entry.join(BINARY))? })
    }

    /// Replaces the cache's one entry. It gets its name only once it is complete.
    fn store(&self, cache: &Path, key: &str) -> io::Result<()> {
        fs::remove_dir_all(cache).ok();
        let draft = cache.join(std::process::id().to_string());
        fs::create_dir_all(&draft)?;
        fs::write(draft.join(BINDINGS), &self.bindings)?;
        fs::write(draft.join(BINARY), &self.binary)?;
        fs::rename(draft, cache.join(key))
    }

    fn generate(compiled: Vec<u8>, program: Program, profile: Profile) -> Result<Self> {
        let is_published = profile == Profile::Web;
        let mut bindgen = Bindgen::new();
        // Only sorting needs readable names, and the quick module has many to demangle.
        bindgen.input_bytes(program.name(), compiled).web(true)?.demangle(is_published);
        let mut output = bindgen.generate_output()?;
        let mut binary = output.wasm_mut().emit_wasm();
        if is_published {
            binary = sort_functions(&binary)?;
        }
        Ok(Module { bindings: output.js().into(), binary })
    }
}
