//! The `paxoscope` command.

mod arguments;
mod articles;
mod check;
mod course;
mod explore;
mod export;
mod fenced_run;
mod files;
mod grade;
mod lessons;
mod outputs;
mod page;
mod reach;
#[cfg(test)]
mod reference;
mod sandbox;
mod simulate;

use anstream::eprintln;
use arguments::Command;
use std::process::ExitCode;

fn main() -> ExitCode {
    let done = |()| ExitCode::SUCCESS;
    let result = match arguments::parse() {
        Command::New(options) => course::create(&options.folder).map(done),
        Command::Serve(options) => page::serve(&options).map(done),
        Command::Dist(options) => page::dist(&options).map(done),
        Command::Lessons(options) => lessons::run(&options),
        Command::Export(options) => export::run(&options).map(done),
        Command::Reach(options) => reach::run(&options).map(done),
        Command::Simulate(options) => simulate::run(&options).map(done),
        Command::Check(options) => check::run(&options),
        Command::Grade(options) => grade::run(&options),
        Command::Explore(options) => explore::run(&options),
    };
    result.unwrap_or_else(|error| {
        eprintln!("error: {error:#}");
        ExitCode::FAILURE
    })
}
