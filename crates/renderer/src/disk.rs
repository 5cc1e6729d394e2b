//! The files that the renderer reads and writes. Compiled to WebAssembly, it has no file system of its own.

use std::fs;
use std::path::{Path, PathBuf};

use crate::text_file;

/// A file system. Each error says what went wrong, but doesn't repeat the path.
pub trait Disk {
    /// Returns the paths of all that is in a folder.
    fn list(&self, folder: &Path) -> Result<Vec<PathBuf>, String>;

    fn is_folder(&self, path: &Path) -> bool;

    /// Reads a file. Of a file with more than `max_bytes`, it may return only one byte too many.
    fn read(&self, file: &Path, max_bytes: usize) -> Result<Vec<u8>, String>;

    /// Writes a file, and creates its folder if necessary.
    fn write(&self, file: &Path, text: &str) -> Result<(), String>;
}

/// The operating system's files.
pub struct OwnDisk;

impl Disk for OwnDisk {
    fn list(&self, folder: &Path) -> Result<Vec<PathBuf>, String> {
        let paths = fs::read_dir(folder).and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect());
        paths.map_err(|error| format!("cannot be read: {error}"))
    }

    fn is_folder(&self, path: &Path) -> bool {
        path.is_dir()
    }

    fn read(&self, file: &Path, max_bytes: usize) -> Result<Vec<u8>, String> {
        text_file::read_beyond(file, max_bytes)
    }

    fn write(&self, file: &Path, text: &str) -> Result<(), String> {
        let created = file.parent().map_or(Ok(()), fs::create_dir_all);
        created.and_then(|()| fs::write(file, text)).map_err(|error| format!("cannot be written: {error}"))
    }
}
