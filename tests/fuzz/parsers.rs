//! Fuzzes the parser that the environment variable `PARSER` names.
#![no_main]

#[path = "../common/parsers.rs"]
mod parsers;

libfuzzer_sys::fuzz_target!(|text: &str| {
    let check = match std::env::var("PARSER").as_deref() {
        Ok("lesson") => parsers::lesson,
        Ok("script") => parsers::script,
        Ok("table") => parsers::table,
        Ok("link") => parsers::link,
        Ok("run-file") => parsers::run_file,
        Ok("formula") => parsers::formula,
        Ok("code") => parsers::code,
        _ => panic!("set PARSER to lesson, script, table, link, run-file, formula or code"),
    };
    check(text);
});
