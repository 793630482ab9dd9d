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
pub use address::escape::{escaped, unescaped};
pub use address::repair::{repaired, unwrapped, without_tracking};
pub use address::{heading_of, language_of, with_heading, with_language, without_language};
pub use errors::{file_warning, shortened, timing_error_words, too_large_words};
pub use file::encoding::{Decoder, EncodingError, decode_text, peek_text};
pub use file::json::NotJson;
pub use file::lint::ignored_settings;
pub use file::schema::{BadMember, read_event, write_event};
pub use file::{EVENTS_MAX, FILE_MAX, FileError, MOMENT_NAME_MAX, NAMES_MAX, parse_file, write_file};
pub use link::base64::{Alphabet, decode, encode};
pub use link::consequences::{OWN, link_consequences};
pub use link::lesson::{OWN_LINK, OwnPlace, parse_own_link, write_own_link};
pub use link::measurement::{parse_measurement, write_measurement};
pub use link::packed::{Unpacker, parse_packed, write_packed};
pub use link::qr::Qr;
pub use link::{LINK_MAX, LinkError, LinkTooLong, parse_link, parse_payload, write_link};
pub use public::public_source;
pub use run::{Run, RunError};
pub use spreadsheet::write_csv;
pub use trace::itf::write::{can_reopen_itf, itf_states_exceed, itf_warning, stream_itf, write_itf};
pub use trace::itf::{STATES_MAX, TraceError, parse_itf};
pub use trace::{write_events, write_shiviz, write_shiviz_file};

/// The maximum length of an imported node name, in characters.
pub const NAME_MAX: usize = 24;
