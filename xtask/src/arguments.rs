//! The command line. Usage errors exit with 2.

use clap::{Args, Parser, Subcommand};
use paxoscope_site::build::Profile;
use std::ffi::OsString;
use std::path::PathBuf;

/// Build, test and measure Paxoscope
#[derive(Parser)]
#[command(bin_name = "cargo xtask", args_override_self = true)]
pub struct Arguments {
    #[command(subcommand)]
    pub task: Option<Task>,
}

#[derive(Subcommand)]
pub enum Task {
    /// Build and serve the page, and reload it when a source file changes
    Serve(Serve),
    /// Build the page into dist/
    Dist(Dist),
    /// Run the checks
    Test(Test),
    /// Run lessons and check their expectations
    Lessons(Forwarded),
    /// Export a run as a picture, a trace or a link
    Export(Forwarded),
    /// Search every schedule of a protocol, or every state of the specification
    Explore(Forwarded),
    /// Decide whether Paxos can leave the acceptors with these last votes
    Reach(Forwarded),
    /// Write archives of the page and the command into target/release-page/
    Release(Release),
    /// Write static/licenses.txt, the notices of the crates and fonts that Paxoscope contains
    Licenses,
    /// Take screenshots
    Shots(Shots),
    /// Record the README's animation
    Animation(Animation),
    /// Run benchmarks
    Bench(Bench),
    /// Retired Trunk hooks
    #[command(hide = true, alias = "pack-lessons")]
    Shrink,
}

#[derive(Args)]
#[command(disable_help_flag = true)]
pub struct Forwarded {
    /// Arguments of the paxoscope command; see --help
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    arguments: Vec<OsString>,
}

#[derive(Args, Default)]
pub struct Build {
    /// Compile the page incrementally; it is larger and slower
    #[arg(long)]
    pub quick: bool,
}

impl Build {
    pub fn profile(&self) -> Profile {
        if self.quick { Profile::Quick } else { Profile::Web }
    }
}

#[derive(Args)]
pub struct Serve {
    #[command(flatten)]
    pub server: paxoscope_site::serve::Options,
    /// Compile the optimized page that `dist` publishes; each rebuild takes minutes
    #[arg(long, conflicts_with = "quick")]
    pub release: bool,
    /// The default
    #[arg(long, hide = true)]
    quick: bool,
}

#[derive(Args)]
pub struct Dist {
    /// Also write paxoscope.html, which opens without a server
    #[arg(long)]
    pub single_file: bool,
    /// Use a page that is already built
    #[arg(long, value_name = "DIR")]
    pub page: Option<PathBuf>,
    #[command(flatten)]
    pub build: Build,
}

#[expect(clippy::struct_excessive_bools, reason = "command-line flags")]
#[derive(Args, Default)]
pub struct Test {
    /// Add all seeds, soak tests, all browsers, external tools and installation
    #[arg(long)]
    pub full: bool,
    /// Skip the stages that need a browser
    #[arg(long)]
    pub no_browser: bool,
    /// Run only this stage and its prerequisites (repeatable)
    #[arg(long, value_name = "STAGE")]
    pub only: Vec<String>,
    /// Continue after a stage fails
    #[arg(long)]
    pub keep_going: bool,
    /// Ignored
    #[arg(long, hide = true)]
    pub minutes: Option<u64>,
    /// List the stages
    #[arg(long)]
    pub list: bool,
    /// Arguments for the browser tests, such as test names
    pub filter: Vec<OsString>,
    #[command(flatten)]
    pub build: Build,
}

#[derive(Args)]
pub struct Release {
    /// Use a page that is already built
    #[arg(long, value_name = "DIR")]
    pub page: Option<PathBuf>,
}

#[derive(Args)]
pub struct Shots {
    /// The folder to write to
    #[arg(default_value = "shots")]
    pub out: PathBuf,
    /// The screens to take (default: all)
    pub screens: Vec<OsString>,
    /// The screens to take, if no folder is given
    #[arg(last = true, value_name = "SCREENS")]
    pub more_screens: Vec<OsString>,
    /// Use a page that is already built
    #[arg(long, value_name = "DIR")]
    pub page: Option<PathBuf>,
}

#[derive(Args)]
pub struct Animation {
    /// The animated PNG to write
    #[arg(default_value = "docs/images/duel-animation.png")]
    pub out: PathBuf,
    /// Use a page that is already built
    #[arg(long, value_name = "DIR")]
    pub page: Option<PathBuf>,
}

#[derive(Args)]
pub struct Bench {
    /// The measurement to run (default: all except `check`)
    pub subject: Option<crate::bench::Subject>,
    /// With `page`: only the rows whose title contains this text
    #[arg(long, value_name = "TEXT")]
    pub row: Option<String>,
    /// Use a page that is already built
    #[arg(long, value_name = "DIR")]
    pub page: Option<PathBuf>,
}
