//! Watches files and folders for changes.

use anyhow::{Context, Result};
use notify::{Config, Event, PollWatcher, RecommendedWatcher, RecursiveMode, Watcher};
use std::collections::BTreeSet;
use std::io::{Write as _, stderr};
use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, Receiver, Sender};
use std::time::Duration;

/// Saving a file causes a burst of events. A change is reported once there has been none for this long.
const QUIET: Duration = Duration::from_millis(150);

const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// How changes are detected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Method {
    /// The system's notifications, or polling where they are known to fail.
    Automatic,
    Poll,
}

/// Stops watching when it is dropped, which ends its [`Changes`].
pub(crate) type Guard = Box<dyn Watcher>;

/// Yields once for each burst of changes.
pub(crate) struct Changes(Receiver<()>);

impl Iterator for Changes {
    type Item = ();

    fn next(&mut self) -> Option<()> {
        self.0.recv().ok()?;
        while self.0.recv_timeout(QUIET).is_ok() {}
        Some(())
    }
}

/// Watches files, and folders with all their contents.
pub(crate) fn watch(paths: &[PathBuf], method: Method) -> Result<(Guard, Changes)> {
    let resolve =
        |path: &PathBuf| path.canonicalize().with_context(|| format!("cannot watch {}", path.display()));
    let paths: Vec<PathBuf> = paths.iter().map(resolve).collect::<Result<_>>()?;
    let (sender, changes) = mpsc::channel();
    let is_wsl = std::env::var_os("WSL_DISTRO_NAME").is_some();
    if method == Method::Automatic && !(is_wsl && paths.iter().any(|path| is_windows_drive(path))) {
        match start::<RecommendedWatcher>(&paths, sender.clone()) {
            Ok(guard) => return Ok((guard, Changes(changes))),
            Err(error) => warn(&format!("polling for changes, because notifications failed: {error}")),
        }
    }
    Ok((start::<PollWatcher>(&paths, sender).context("cannot watch for changes")?, Changes(changes)))
}

/// Whether a path in WSL is on a Windows drive, where changes by Windows programs cause no notification.
fn is_windows_drive(path: &Path) -> bool {
    path.strip_prefix("/mnt").is_ok_and(|rest| rest.iter().next().is_some_and(|drive| drive.len() == 1))
}

fn start<W: Watcher + 'static>(paths: &[PathBuf], changes: Sender<()>) -> notify::Result<Guard> {
    let (roots, mut reported) = (paths.to_vec(), BTreeSet::new());
    let handle = move |event: notify::Result<Event>| {
        let is_change = match event {
            Ok(event) => {
                let is_watched = |path: &PathBuf| roots.iter().any(|it| path.starts_with(it));
                event.need_rescan() || !event.kind.is_access() && event.paths.iter().any(is_watched)
            }
            // An error may hide a change. Polling repeats a lasting error at every scan.
            Err(error) => {
                let message = format!("changes may be missed: {error}");
                let is_new = reported.insert(message.clone());
                if is_new {
                    warn(&message);
                }
                is_new
            }
        };
        if is_change {
            changes.send(()).ok();
        }
    };
    let mut watcher = W::new(handle, Config::default().with_poll_interval(POLL_INTERVAL))?;
    for path in paths {
        // Editors replace a file when they save it, so it is watched through its folder.
        match path.parent().filter(|_| path.is_file()) {
            Some(folder) => watcher.watch(folder, RecursiveMode::NonRecursive)?,
            None => watcher.watch(path, RecursiveMode::Recursive)?,
        }
    }
    Ok(Box::new(watcher))
}

fn warn(message: &str) {
    writeln!(stderr(), "warning: {message}").ok();
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;

    /// Only a failing test waits this long.
    const PATIENCE: Duration = Duration::from_secs(30);

    #[test]
    fn both_methods_see_a_replaced_file_and_a_new_one_in_a_subfolder() -> Result<()> {
        for method in [Method::Automatic, Method::Poll] {
            let root = tempfile::tempdir()?;
            let [file, draft, folder] = ["index.html", "draft", "src"].map(|name| root.path().join(name));
            fs::write(&file, "old")?;
            fs::create_dir_all(folder.join("deep"))?;
            let (_guard, changes) = watch(&[file.clone(), folder.clone()], method)?;
            fs::write(folder.join("deep/new.rs"), "")?;
            changes.0.recv_timeout(PATIENCE)?;
            let (_guard, changes) = watch(std::slice::from_ref(&file), method)?;
            fs::write(&draft, "new")?;
            fs::File::options()
                .write(true)
                .open(&draft)?
                .set_modified(fs::metadata(&file)?.modified()? + PATIENCE)?;
            fs::rename(&draft, &file)?;
            changes.0.recv_timeout(PATIENCE)?;
        }
        Ok(())
    }

    #[test]
    fn neighbour_of_a_watched_file_is_no_change() -> Result<()> {
        let root = tempfile::tempdir()?;
        let file = root.path().join("index.html");
        fs::write(&file, "")?;
        let (guard, changes) = watch(&[file], Method::Automatic)?;
        fs::write(root.path().join("notes.txt"), "")?;
        std::thread::sleep(QUIET);
        drop(guard);
        assert_eq!(changes.count(), 0);
        Ok(())
    }

    #[test]
    #[cfg(unix)]
    fn lasting_errors_are_changes_only_once() -> Result<()> {
        let root = tempfile::tempdir()?;
        for name in [".#a.md", ".#b.md"] {
            std::os::unix::fs::symlink("nowhere", root.path().join(name))?;
        }
        let (guard, changes) = watch(&[root.path().to_owned()], Method::Poll)?;
        std::thread::sleep(3 * POLL_INTERVAL);
        drop(guard);
        assert!(changes.0.try_iter().count() <= 2);
        Ok(())
    }

    #[test]
    fn missing_folder_is_named() {
        let error = watch(&["no-such-course".into()], Method::Poll).err().expect("an error");
        assert_eq!(error.to_string(), "cannot watch no-such-course");
    }

    #[test]
    fn only_drive_letters_are_windows_drives() {
        let paths = ["/mnt/c/Users/course", "/mnt/data/course", "/home/c"];
        assert_eq!(paths.map(|path| is_windows_drive(Path::new(path))), [true, false, false]);
    }
}
