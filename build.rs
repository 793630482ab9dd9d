//! Sets the linker's options for the page and its worker.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if std::env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|arch| arch == "wasm32") {
        // The lab's interpreter recurses. The default stack of 1 MB would leave its deepest programs little margin.
        println!("cargo::rustc-link-arg=-zstack-size=4194304");
        // wasm-bindgen reads this section, which the `quick` profile would strip.
        println!("cargo::rustc-link-arg=--keep-section=target_features");
    }
}
