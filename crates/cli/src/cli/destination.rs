//! Writes the files that commands make, without destroying anything else.
//!
//! A command asks a [`Guard`] for each [`Destination`] before it starts its work. The guard allows a new or empty file, or
//! an earlier output of the same kind. With `--force` it allows any file except the command's own inputs. A destination
//! is then replaced in one step, so a full disk leaves the old file as it was.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, ErrorKind, Read, Write};
use std::path::{Path, PathBuf};

use tempfile::{NamedTempFile, TempPath};

use crate::script::error::escaped;

/// The number of symbolic links that are followed to a file that doesn't exist yet.
const MAX_LINKS: usize = 40;

/// Decides which files one command may write.
pub struct Guard {
    inputs: BTreeSet<PathBuf>,
    outputs: BTreeSet<PathBuf>,
    is_forced: bool,
}

impl Guard {
    /// Makes the guard of a command that reads these files; `-` is the standard input.
    pub fn new(inputs: impl IntoIterator<Item = impl AsRef<Path>>, is_forced: bool) -> Guard {
        let locate =
            |path: &Path| if path == "-" { Path::new("/dev/stdin") } else { path }.canonicalize().ok();
        let inputs = inputs.into_iter().filter_map(|path| locate(path.as_ref())).collect();
        Guard { inputs, outputs: BTreeSet::new(), is_forced }
    }

    /// Like [`Guard::allow`], and also makes sure that the file's folder exists and can be written.
    pub fn claim(
        &mut self,
        path: &Path,
        check_earlier: impl FnOnce(&Path) -> Result<(), String>,
    ) -> Result<Destination, String> {
        let destination = self.allow(path, check_earlier)?;
        if !destination.is_stream {
            destination.create_draft().map_err(|error| destination.describe(&error))?;
        }
        Ok(destination)
    }

    /// Returns the destination at `path`, if the command may write it.
    ///
    /// `check_earlier` gets a file that is there already. It says why that is no earlier output of the same kind, as the
    /// rest of a sentence that begins with the file's name.
    pub fn allow(
        &mut self,
        path: &Path,
        check_earlier: impl FnOnce(&Path) -> Result<(), String>,
    ) -> Result<Destination, String> {
        let destination = Destination::new(path)?;
        let name = &destination.name;
        if destination.is_stream {
            return Ok(destination);
        }
        if self.inputs.contains(&destination.path) {
            return Err(format!("{name} is an input, so it is not replaced: choose another name"));
        }
        if !self.outputs.insert(destination.path.clone()) {
            return Err(format!("{name} is named for two outputs: choose another name for one of them"));
        }
        let checked = match fs::metadata(&destination.path) {
            Ok(_) if self.is_forced => Ok(()),
            Ok(old) if old.permissions().readonly() => Err("is read-only".into()),
            Ok(old) if old.len() > 0 => check_earlier(&destination.path),
            Ok(_) | Err(_) => Ok(()),
        };
        checked.map_err(|why| {
            format!("{name} {why}, so it is not replaced: choose another name, or add --force")
        })?;
        Ok(destination)
    }
}

/// Checks that a file begins as every output of its kind does. `kind` is a name such as "earlier history".
pub(crate) fn check_beginning(path: &Path, beginning: &str, kind: &str) -> Result<(), String> {
    let mut found = Vec::new();
    let read = File::open(path).and_then(|file| file.take(beginning.len() as u64).read_to_end(&mut found));
    read.map_err(|error| format!("cannot be read ({error})"))?;
    if found == beginning.as_bytes() { Ok(()) } else { Err(format!("exists and is no {kind}")) }
}

/// A file that a command writes.
pub struct Destination {
    /// The path as the user gave it, for messages.
    name: String,
    /// The path without symbolic links, so that a link stays one.
    path: PathBuf,
    /// Whether it is a pipe, a device or the standard output. Those are written to, and never replaced.
    is_stream: bool,
    is_private: bool,
}

impl Destination {
    /// Returns a destination that no guard has checked. That is only for a command whose job is to edit this file.
    pub fn new(path: &Path) -> Result<Destination, String> {
        let name = escaped(&path.display().to_string());
        let failed = |error: io::Error| format!("{name} cannot be written: {error}");
        if path.to_string_lossy().ends_with(std::path::is_separator) {
            return Err(failed(ErrorKind::IsADirectory.into()));
        }
        let is_device = match fs::metadata(path) {
            Ok(found) if found.is_dir() => return Err(failed(ErrorKind::IsADirectory.into())),
            Ok(found) => !found.is_file(),
            Err(error) if error.kind() == ErrorKind::NotFound => false,
            Err(error) => return Err(failed(error)),
        };
        let is_stream = is_device || ["/dev/stdout", "/dev/stderr"].iter().any(|stream| path == *stream);
        let path = if is_stream { path.into() } else { resolve(path).map_err(failed)? };
        Ok(Destination { name, path, is_stream, is_private: false })
    }

    /// Lets only the owner read the file, also if others could read the one that it replaces.
    pub(crate) fn set_private(&mut self, is_private: bool) {
        self.is_private = is_private;
    }

    /// Writes the file, or leaves the old one as it was.
    pub fn write(&self, content: &[u8]) -> Result<(), String> {
        let draft = self.write_draft(content).map_err(|error| self.describe(&error))?;
        self.replace_with(draft)
    }

    /// Writes the content beside the file. Returns `None` for a stream, which has got the content itself.
    fn write_draft(&self, content: &[u8]) -> io::Result<Option<TempPath>> {
        if self.is_stream {
            return File::options().append(true).open(&self.path)?.write_all(content).map(|()| None);
        }
        let mut draft = self.create_draft()?;
        if let Some(old) = fs::metadata(&self.path).ok().filter(|_| !self.is_private) {
            draft.as_file().set_permissions(old.permissions())?;
        }
        draft.as_file_mut().write_all(content)?;
        draft.as_file().sync_all()?;
        Ok(Some(draft.into_temp_path()))
    }

    fn create_draft(&self) -> io::Result<NamedTempFile> {
        let mut options = File::options();
        options.write(true).create_new(true);
        #[cfg(unix)]
        if self.is_private {
            std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
        }
        tempfile::Builder::new().prefix(".raftarium-").make_in(self.folder(), |path| options.open(path))
    }

    fn replace_with(&self, draft: Option<TempPath>) -> Result<(), String> {
        draft
            .map_or(Ok(()), |draft| draft.persist(&self.path))
            .map_err(|failure| self.describe(&failure.error))
    }

    fn folder(&self) -> &Path {
        self.path.parent().unwrap_or(&self.path)
    }

    fn describe(&self, error: &io::Error) -> String {
        format!("{} cannot be written: {error}", self.name)
    }
}

/// Writes files that belong together, and creates their folders. No file is replaced until all contents are on the disk.
pub fn write_all(files: &[(Destination, Vec<u8>)]) -> Result<(), String> {
    let mut drafts = Vec::new();
    for (file, content) in files {
        let draft = fs::create_dir_all(file.folder()).and_then(|()| file.write_draft(content));
        drafts.push((file, draft.map_err(|error| file.describe(&error))?));
    }
    drafts.into_iter().try_for_each(|(file, draft)| file.replace_with(draft))
}

/// Returns the absolute path of a file that need not exist, without symbolic links.
pub fn resolve(path: &Path) -> io::Result<PathBuf> {
    let mut path = std::path::absolute(path)?;
    for _ in 0..MAX_LINKS {
        let Ok(target) = path.read_link() else { break };
        path = path.with_file_name(target);
    }
    match (path.canonicalize(), path.parent().zip(path.file_name())) {
        (Err(error), Some((folder, name))) if error.kind() == ErrorKind::NotFound => {
            Ok(resolve(folder)?.join(name))
        }
        (resolved, _) => resolved,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_file_is_replaced_if_one_cannot_be_written() {
        let folder = tempfile::tempdir().unwrap();
        let [first, blocked] = ["first", "blocked"].map(|name| folder.path().join(name));
        fs::write(&first, "old").unwrap();
        let files = [first.clone(), blocked.join("second")]
            .map(|path| (Destination::new(&path).unwrap(), b"new".into()));
        fs::write(&blocked, "").unwrap();
        assert!(write_all(&files).unwrap_err().contains("second cannot be written"));
        assert_eq!(fs::read_to_string(first).unwrap(), "old");
        assert_eq!(crate::listing::list_temporary_folder(folder.path()).len(), 2, "no draft is left");
    }
}
