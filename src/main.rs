//! The page as a program, for Trunk. `cargo xtask` compiles the library itself as that program.

use paxoscope::main;
