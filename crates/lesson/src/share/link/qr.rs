//! QR codes for links, to be scanned from the back of a lecture room.

use qrcodegen::{QrCode, QrCodeEcc};
use std::fmt::Write as _;

/// A QR code.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Qr {
    /// The side length in modules, excluding the quiet zone of [`Qr::QUIET`] modules.
    pub size: i32,
    /// The dark modules as an SVG path, in module units from the top left.
    pub path: String,
}

impl Qr {
    /// The quiet zone that readers need on every side, in modules (ISO/IEC 18004, 5.3.8).
    pub const QUIET: i32 = 4;

    /// The largest size (version 15) that can be scanned from the back row when it fills the screen.
    pub const COARSE_MAX: i32 = 77;

    /// Encodes a text. Returns `None` if it exceeds the maximum capacity of 2,953 bytes.
    pub fn of(text: &str) -> Option<Self> {
        // Low error correction suffices, because a projected code cannot be damaged. Its larger modules scan from
        // further away.
        let code = QrCode::encode_text(text, QrCodeEcc::Low).ok()?;
        let size = code.size();
        let mut path = String::new();
        for y in 0..size {
            let mut x = 0;
            while x < size {
                let start = x;
                while code.get_module(x, y) {
                    x += 1;
                }
                if x > start {
                    // Writing to a string cannot fail.
                    let _ = write!(path, "M{start} {y}h{}v1h-{0}z", x - start);
                }
                x += 1;
            }
        }
        Some(Qr { size, path })
    }

    /// Formats the code as its size, a space and its path.
    pub fn write(&self) -> String {
        format!("{} {}", self.size, self.path)
    }

    /// Parses the output of [`Qr::write`].
    pub fn parse(text: &str) -> Option<Self> {
        let (size, path) = text.split_once(' ')?;
        Some(Qr { size: size.parse().ok()?, path: path.to_owned() })
    }
}
