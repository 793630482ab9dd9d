//! The entry point of the search module: the model checker alone, compiled for speed.

fn main() {
    paxoscope::worker::start_search();
}
