//! The worker's module, `src/worker.rs`, as the page sees it.

use super::downloads::Failure;
use super::{dom, network};
use js_sys::{Array, Function, Promise, Reflect, WebAssembly};
use std::cell::Cell;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

#[wasm_bindgen]
extern "C" {
    fn import(address: &str) -> Promise;

    /// The module's JavaScript bindings.
    type Bindings;
    #[wasm_bindgen(method, js_name = "default")]
    fn init(this: &Bindings, options: &JsValue) -> Promise;
    #[wasm_bindgen(method, getter, js_name = Runner)]
    fn runner_class(this: &Bindings) -> Function;

    pub type Runner;
    #[wasm_bindgen(method, catch)]
    pub fn handle(this: &Runner, request: &str) -> Result<(), JsValue>;
    /// Fails if the runner has crashed.
    #[wasm_bindgen(method, catch)]
    pub fn free(this: &Runner) -> Result<(), JsValue>;
}

thread_local! {
    static FAILED_IMPORTS: Cell<u32> = const { Cell::new(0) };
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Addresses {
    bindings: String,
    module: String,
}

/// Returns the addresses that `index.html` gives.
pub fn addresses() -> Option<Addresses> {
    let tag = dom::find("meta[name=worker]")?;
    Some(Addresses {
        bindings: tag.get_attribute("data-bindings")?,
        module: tag.get_attribute("data-module")?,
    })
}

pub struct WorkerModule {
    bindings_url: String,
    bindings: Bindings,
    compiled: JsValue,
}

impl WorkerModule {
    pub async fn load(addresses: &Addresses) -> Result<Self, Failure> {
        let bytes = network::get_bytes(&addresses.module).await?;
        // Some hosts answer every unknown path with a page.
        let compiled = JsFuture::from(WebAssembly::compile(&bytes)).await.map_err(|_| Failure::Replaced)?;
        // Browsers remember a failed import, so each retry needs another address.
        let bindings_url = format!("{}#{}", absolute(&addresses.bindings), FAILED_IMPORTS.get());
        let Ok(bindings) = JsFuture::from(import(&bindings_url)).await else {
            FAILED_IMPORTS.set(FAILED_IMPORTS.get() + 1);
            return Err(Failure::Unreachable);
        };
        Ok(WorkerModule { bindings_url, bindings: bindings.unchecked_into(), compiled })
    }

    /// The first message to `static/worker.js`.
    pub fn start_message(&self) -> JsValue {
        Array::of2(&self.bindings_url.as_str().into(), &self.compiled).into()
    }

    /// Starts the module on the page's thread. It passes each reply to `send`.
    pub async fn run_here(&self, send: &JsValue) -> Result<Runner, JsValue> {
        const SLICE_MS: f64 = 8.0;
        let options = js_sys::Object::new();
        Reflect::set(&options, &"module_or_path".into(), &self.compiled)?;
        JsFuture::from(self.bindings.init(&options)).await?;
        Ok(Reflect::construct(&self.bindings.runner_class(), &Array::of2(&SLICE_MS.into(), send))?
            .unchecked_into())
    }
}

fn absolute(address: &str) -> String {
    let page = super::window().location().href().unwrap_or_default();
    web_sys::Url::new_with_base(address, &page).map_or_else(|_| address.to_owned(), |url| url.href())
}
