//! `serve` and `dist`: the page that the build script embedded.

use crate::arguments::Dist;
use anstream::println;
use anyhow::{Result, ensure};
use paxoscope_site::Site;
use paxoscope_site::serve::{Options, Server};

static FILES: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/page.rs"));

pub fn serve(options: &Options) -> Result<()> {
    let server = Server::bind(options)?;
    server.show(site()?)?;
    server.run()
}

pub fn dist(Dist { folder, single_file }: &Dist) -> Result<()> {
    let site = site()?;
    site.write(folder)?;
    if *single_file {
        site.write_single_file(folder)?;
    }
    println!("Wrote the page to {}. Any static host can serve it, from any path.", folder.display());
    Ok(())
}

fn site() -> Result<Site> {
    ensure!(
        !FILES.is_empty(),
        "this build does not include the page; build with --release, or use `cargo xtask`"
    );
    Ok(FILES.iter().copied().collect())
}
