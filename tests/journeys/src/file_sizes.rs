//! Measures the page's files, raw and compressed.

use std::collections::BTreeMap;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::Mutex;

use flate2::Compression;
use flate2::write::GzEncoder;

use crate::listing::list_folder;
use crate::site::folder;

/// One file of the page.
#[derive(Clone, Debug)]
pub struct File {
    /// The path relative to the page's folder.
    pub name: String,
    bytes: Vec<u8>,
}

impl File {
    /// Returns the uncompressed size in bytes.
    pub fn raw_size(&self) -> usize {
        self.bytes.len()
    }

    /// Returns the size with maximum gzip compression.
    pub fn gzip_size(&self) -> usize {
        gzipped(&folder().join(&self.name), &self.bytes).len()
    }
}

/// Returns the page's files except the lessons, sorted by name.
pub fn files() -> Vec<File> {
    let paths = list_folder(folder()).chain(list_folder(folder().join("fonts")));
    let mut files: Vec<File> = paths.filter(|path| path.is_file()).map(|path| read(&path)).collect();
    files.sort_by(|a, b| a.name.cmp(&b.name));
    files
}

fn read(path: &Path) -> File {
    let bytes = std::fs::read(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    let name = path.strip_prefix(folder()).unwrap_or(path).to_string_lossy().replace('\\', "/");
    File { name, bytes }
}

/// Compresses a file with gzip. The result is cached, because compressing is slow.
pub(crate) fn gzipped(file: &Path, bytes: &[u8]) -> Vec<u8> {
    static GZIP_CACHE: Mutex<BTreeMap<PathBuf, Vec<u8>>> = Mutex::new(BTreeMap::new());
    if let Some(packed) = GZIP_CACHE.lock().expect("nothing breaks meanwhile").get(file) {
        return packed.clone();
    }
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(bytes).expect("memory can be written");
    let packed = encoder.finish().expect("memory can be written");
    GZIP_CACHE.lock().expect("nothing breaks meanwhile").insert(file.to_owned(), packed.clone());
    packed
}
