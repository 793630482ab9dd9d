//! The check that every published file passes, whether it is a lesson, a picture or starting code.

use super::boundary::Boundary;
use super::generator::Generator;
use super::paths::covers;
use super::settings;

#[derive(Clone, Default)]
pub struct Privacy {
    pub boundary: Boundary,
    pub generator: Generator,
    /// The files and folders that `course.toml` calls private.
    pub listed: Vec<String>,
}

impl Privacy {
    /// Says why the file at a path stays private, if it does. A symbolic link is as private as its target.
    pub fn withholds(&self, path: &str) -> Option<String> {
        self.withholds_name(path).or_else(|| {
            let target = self.boundary.link_target(path)?;
            Some(private_target(&target, &self.withholds_name(&target)?))
        })
    }

    fn withholds_name(&self, path: &str) -> Option<String> {
        let is_listed = self.listed.iter().any(|name| covers(name, path));
        is_listed
            .then(|| format!("{} lists it as private", settings::FILE))
            .or_else(|| self.generator.hides(path))
            .or_else(|| self.boundary.withholds(path))
            .or_else(|| self.generator.excludes(path))
    }
}

pub fn private_target(target: &str, why: &str) -> String {
    format!("it is a symbolic link to {target}, and {why}. To publish it, replace the link by a copy")
}
