//! Import and export: routes, links, run files and traces for other tools.
//!
//! A [`Run`] is a cluster and a tree of events; links, files and traces are encodings of it. All input is untrusted.
//! The parsers enforce size limits before allocating and replay every event, reporting an invalid one by its number.

mod errors;
mod file;
mod keys;
mod link;
mod marked;
mod migration;
mod public;
mod route;
mod run;
mod spreadsheet;
mod trace;

pub use errors::file_warning;
pub use errors::{shortened, too_large_words};
pub use file::encoding::{EncodingError, decode_text};
pub use file::json::NotJson;
pub use file::lint::ignored_settings;
pub use file::schema::BadMember;
pub(crate) use file::schema::{read_event, write_event};
pub use file::{EVENTS_MAX, FILE_MAX, FileError, MOMENT_NAME_MAX, NAMES_MAX, parse_file, write_file};
pub use link::base64::{Signs, decode, encode};
pub use link::consequences::OWN;
pub(crate) use link::consequences::{linear_run, link_consequences};
pub use link::lesson::{OWN_LINK, OwnPlace, parse_own_link, write_own_link};
pub(crate) use link::packed::Unpacker;
pub use link::packed::{parse_packed, write_packed};
pub use link::qr::Qr;
pub use link::{LINK_MAX, LinkError, LinkTooLong, parse_link, write_link};
#[doc(hidden)]
pub use marked::MarkedRun;
pub use public::public_source;
pub use route::cluster::{ClusterError, default_cluster, parse_cluster, write_cluster};
pub use route::escape::escaped;
pub use route::{
    Route, RouteError, is_of_others, is_same_place, language_of, parse_route, with_heading, with_language,
    write_route,
};
pub(crate) use route::{
    escape::unescaped,
    heading_of,
    repair::{repaired, unwrapped},
};
pub use run::{Run, RunError};
#[doc(hidden)]
pub use spreadsheet::write_csv;
pub(crate) use trace::itf::write::itf_states_exceed;
pub use trace::itf::write::{can_reopen_itf, itf_warning, stream_itf, write_itf};
pub use trace::itf::{STATES_MAX, TraceError, parse_itf};
pub use trace::{write_events, write_shiviz, write_shiviz_file};
#[doc(hidden)]
pub use {
    errors::timing_error_words,
    link::measurement::{parse_measurement, write_measurement},
};

/// The maximum length of an imported node name, in characters.
pub const NAME_MAX: usize = 24;

#[expect(deprecated, reason = "released names")]
pub use crate::compat::lesson::{
    PACKED_VERSION, pack_lesson, pack_own_lesson, unpack_lesson, unpack_own_lesson,
};
