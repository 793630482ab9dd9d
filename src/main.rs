//! The entry point of the WebAssembly module, which runs both in the page and in its workers.

fn main() {
    if web_sys::window().is_some() {
        paxoscope::ui::start();
    } else {
        paxoscope::worker::start();
    }
}
