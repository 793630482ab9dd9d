//! The search as a WebAssembly module for browsers, without threads, input or output. Each call to `main` searches
//! every state once, and a panic reaches the caller as an error.

#[path = "../small.rs"]
mod small;

fn main() {
    small::search();
}
