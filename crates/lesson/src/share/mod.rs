//! Import and export: routes, links, run files and traces for other tools.
//!
//! A [`Run`] is a cluster and a tree of events; links, files and traces are encodings of it. All input is untrusted.
//! The parsers enforce size limits before allocating and replay every event, reporting an invalid one by its number.

mod errors;
mod file;
mod keys;
mod link;
mod migration;
mod public;
mod address;
mod run;
mod spreadsheet;
mod trace;

pub use address::cluster::{ClusterError, default_cluster, parse_cluster, write_cluster};
pub use address::escape::escaped;
pub(crate) use address::{
    escape::unescaped,
    heading_of,
    repair::{repaired, unwrapped, without_tracking},
    without_language,
};
pub use address::{language_of, with_heading, with_language};
pub use errors::file_warning;
pub use errors::{shortened, too_large_words};
pub(crate) use file::encoding::Decoder;
pub use file::encoding::{EncodingError, decode_text, peek_text};
pub use file::json::NotJson;
pub use file::lint::ignored_settings;
pub use file::schema::BadMember;
pub(crate) use file::schema::{read_event, write_event};
pub use file::{EVENTS_MAX, FILE_MAX, FileError, MOMENT_NAME_MAX, NAMES_MAX, parse_file, write_file};
pub use link::base64::{Alphabet, decode, encode};
pub use link::consequences::OWN;
pub(crate) use link::consequences::link_consequences;
pub use link::lesson::{OWN_LINK, OwnPlace, parse_own_link, write_own_link};
pub(crate) use link::packed::Unpacker;
pub use link::packed::{parse_packed, write_packed};
pub(crate) use link::parse_payload;
pub use link::qr::Qr;
pub use link::{LINK_MAX, LinkError, LinkTooLong, parse_link, write_link};
pub use public::public_source;
pub use run::{Run, RunError};
pub use spreadsheet::write_csv;
pub(crate) use trace::itf::write::itf_states_exceed;
pub use trace::itf::write::{can_reopen_itf, itf_warning, stream_itf, write_itf};
pub use trace::itf::{STATES_MAX, TraceError, parse_itf};
pub use trace::{write_events, write_shiviz, write_shiviz_file};
pub use {
    errors::timing_error_words,
    link::measurement::{parse_measurement, write_measurement},
};

/// The maximum length of an imported node name, in characters.
pub const NAME_MAX: usize = 24;
