//! Reads a course's starting code for the lab from `lab/STAGE.rhai`.

use super::diagnostic::{Diagnostic, Severity};
use super::paths::with_slashes;
use super::privacy::Privacy;
use paxoscope::protocol::script::{Config, LabStage, limits};
use paxoscope::text::script_error;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

pub const FOLDER: &str = "lab";

/// Returns the code by stage. No other file is published, so a solution in the folder stays private.
pub fn read(
    folder: &Path,
    privacy: &Privacy,
    diagnostics: &mut Vec<Diagnostic>,
) -> BTreeMap<LabStage, String> {
    let mut code = BTreeMap::new();
    let own_folder = folder.join(FOLDER);
    for path in [folder, &own_folder].into_iter().flat_map(scripts) {
        let inner = with_slashes(path.strip_prefix(folder).unwrap_or(&path));
        if let Some(why) = privacy.withholds(&inner) {
            diagnostics.push(Diagnostic::left_out(
                Severity::Note,
                &folder.join(&inner).display().to_string(),
                &why,
            ));
            continue;
        }
        let mut report = |severity, message| {
            diagnostics.push(Diagnostic::new(severity, &path.display().to_string(), message));
        };
        let name = path.file_stem().unwrap_or_default().to_string_lossy().to_lowercase();
        let Some(stage) = name.parse().ok().filter(|_| path.parent() == Some(&own_folder)) else {
            let stages = LabStage::all().map(LabStage::key).collect::<Vec<_>>().join(", ");
            let message = format!(
                "This file is not published. Starting code belongs in {FOLDER}/STAGE.rhai, where STAGE is one of {stages}. To keep the file private without this warning, start its name with _."
            );
            report(Severity::Warning, message);
            continue;
        };
        match crate::files::read(&path).map(|source| Config::new(&source, stage)) {
            Err(error) => report(Severity::Error, format!("{error:#}")),
            Ok(config) => {
                let program = config.program();
                // Starting code may be incomplete on purpose.
                if let Some(error) = program.error().filter(|error| error.is_syntax()) {
                    let is_usable = program.source().len() <= limits::SOURCE;
                    report(if is_usable { Severity::Warning } else { Severity::Error }, script_error(error));
                }
                code.insert(stage, program.source().to_owned());
            }
        }
    }
    code
}

/// Lists the Rhai files in a folder, except for hidden ones.
fn scripts(folder: &Path) -> Vec<PathBuf> {
    let entries = folder.read_dir().into_iter().flatten().flatten();
    let visible = entries.filter(|entry| !entry.file_name().to_string_lossy().starts_with(['.', '_', '#']));
    let mut paths: Vec<PathBuf> = visible.map(|entry| entry.path()).collect();
    paths.retain(|path| path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("rhai")));
    paths.sort();
    paths
}
