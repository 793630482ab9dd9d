//! The page. It must not use the library `paxoscope`, which would link the interpreter.

mod ui;

fn main() {
    ui::start();
}
