//! Runs wasm-bindgen on the compiled page.

use super::function_order::sort_functions;
use super::{digest, write};
use anyhow::{Context, Result};
use paxoscope_compile::Profile;
use std::fs;
use std::path::Path;
use wasm_bindgen_cli_support::Bindgen;

/// The code that determines the result, apart from wasm-bindgen, whose version is part of the compiled page.
const RECIPE: &str = concat!(include_str!("module.rs"), include_str!("function_order.rs"));

/// A WebAssembly module that a browser can load.
#[doc(hidden)]
#[derive(PartialEq)]
pub struct Module {
    /// The JavaScript that instantiates it.
    pub(super) bindings: Vec<u8>,
    pub(super) binary: Vec<u8>,
}

impl Module {
    /// Processes the compiler's output. That is slow, so the latest result is kept beside it.
    pub fn bind(path: &Path, profile: Profile) -> Result<Self> {
        let compiled = fs::read(path).with_context(|| format!("cannot read {}", path.display()))?;
        let cache = path.with_extension("bound");
        let key = digest(&compiled) + &digest(RECIPE.as_bytes());
        let bindings_file = cache.join(format!("{key}.js"));
        let binary_file = cache.join(format!("{key}.wasm"));
        if let Ok(bindings) = fs::read(&bindings_file)
            && let Ok(binary) = fs::read(&binary_file)
        {
            return Ok(Module { bindings, binary });
        }
        let module = Self::generate(compiled, profile)?;
        fs::remove_dir_all(&cache).ok();
        write(&bindings_file, &module.bindings)?;
        write(&binary_file, &module.binary)?;
        Ok(module)
    }

    fn generate(compiled: Vec<u8>, profile: Profile) -> Result<Self> {
        let is_published = profile == Profile::Web;
        let mut bindgen = Bindgen::new();
        // Only sorting needs readable names, and the quick module has many to demangle.
        bindgen.input_bytes("paxoscope-page", compiled).web(true)?.demangle(is_published);
        let mut output = bindgen.generate_output()?;
        let mut binary = output.wasm_mut().emit_wasm();
        if is_published {
            binary = sort_functions(&binary)?;
        }
        Ok(Module { bindings: output.js().into(), binary })
    }
}
