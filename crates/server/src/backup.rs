//! The file format of a backup, and `raftarium backup`. [`founding`](super::founding) restores it.

use std::fs;
use std::io::Write;
use std::path::Path;

use serde::{Deserialize, Serialize};

use super::client::{Client, LONG_TIMEOUT};
use super::storage::sync_folders;
use crate::live::codec;
use crate::live::settings::ClusterInfo;
use crate::store::Store;

/// A backup is this line and one [block](codec).
const FIRST_LINE: &[u8] = b"Raftarium backup\n";

#[derive(Serialize, Deserialize)]
pub(super) struct Backup {
    pub cluster: ClusterInfo,
    pub store: Store,
}

pub(super) fn encode(cluster: ClusterInfo, store: Store) -> Vec<u8> {
    [FIRST_LINE, &codec::encode(&Backup { cluster, store })].concat()
}

fn decode(bytes: &[u8]) -> Result<Backup, String> {
    let mut block = bytes.strip_prefix(FIRST_LINE).ok_or("this is not a backup of Raftarium")?;
    codec::decode(&mut block).map_err(|why| format!("the backup can't be read: {why}"))
}

/// Writes a backup of a running cluster, and returns what it holds.
///
/// # Errors
/// If the server isn't ready or the file can't be written. An existing file is never replaced.
pub fn download(client: &Client, address: &str, file: &Path) -> Result<String, String> {
    if file.exists() {
        return Err(format!("{} exists already; choose another name", file.display()));
    }
    let bytes = client.get(address, "/backup", LONG_TIMEOUT)?;
    let contents = describe(&decode(&bytes)?.store);
    let write = || -> std::io::Result<()> {
        let mut draft = tempfile::NamedTempFile::new_in(std::path::absolute(file)?.with_file_name(""))?;
        draft.write_all(&bytes)?;
        draft.as_file().sync_all()?;
        draft.persist_noclobber(file)?;
        sync_folders(file)
    };
    write().map(|()| contents).map_err(|error| format!("{} can't be written: {error}", file.display()))
}

/// Reads a backup's file.
pub(super) fn read(file: &Path) -> Result<Backup, String> {
    let backup = fs::read(file).map_err(|error| error.to_string()).and_then(|bytes| decode(&bytes));
    backup.map_err(|why| format!("{}: {why}", file.display()))
}

pub(super) fn describe(store: &Store) -> String {
    let keys = store.key_count();
    format!("{keys} {} at revision {}", if keys == 1 { "key" } else { "keys" }, store.revision())
}
