//! The file format of a backup, and `raftarium backup`. [`founding`](super::founding) restores it.

use std::fs;
use std::io::Write;
use std::path::Path;

use super::calendar::Reading;
use super::client::{Client, LONG_TIMEOUT};
use super::storage::sync_folders;
use crate::live::settings::ClusterInfo;
use crate::live::{codec, gateway};
use crate::raft::Time;
use crate::sim::statement::ClientId;
use crate::store::Store;

/// A backup is this line and one [block](codec).
const FIRST_LINE: &[u8] = b"Raftarium backup\n";
/// The version of that block. Version 1 has no reading, and its store has no sessions. So its keys get the time that
/// they had left, and its request numbers are forgotten.
const VERSION: u8 = 2;

pub(super) struct Backup {
    pub cluster: ClusterInfo,
    pub store: Store,
    /// When it was taken, or `None` if it has version 1.
    pub reading: Option<Reading>,
}

/// Returns what a new cluster inherits from a store at the time `now`.
///
/// That includes the request numbers of clients that chose their own ids. The servers' own request numbers are left out:
/// the new servers count from the beginning again, so their requests would be taken for repetitions.
pub(super) fn inheritance(store: &Store, now: Time) -> Store {
    let mut store = store.data_at(now.0);
    store.retain_sessions(|client| gateway::owner(ClientId(client)).is_none());
    store
}

pub(super) fn encode(cluster: &ClusterInfo, store: &Store, reading: Reading) -> Vec<u8> {
    let contents = (cluster, inheritance(store, reading.time), reading);
    [FIRST_LINE, &codec::encode_version(VERSION, &contents)].concat()
}

fn decode(bytes: &[u8]) -> Result<Backup, String> {
    let mut block = bytes.strip_prefix(FIRST_LINE).ok_or("this is not a backup of Raftarium")?;
    let backup = if block.starts_with(&[1]) {
        codec::decode_version(1, &mut block).map(|(cluster, store)| Backup { cluster, store, reading: None })
    } else {
        codec::decode_version(VERSION, &mut block).map(|(cluster, store, reading)| Backup {
            cluster,
            store,
            reading: Some(reading),
        })
    };
    backup.map_err(|why| format!("the backup can't be read: {why}"))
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
