//! Backups, and the two ways to found a new cluster with old data.
//!
//! The new cluster has a new id, so servers of the old one can never disturb it. It forgets the clients' request
//! numbers.

use std::fs;
use std::io::Write;
use std::path::{Component, Path, PathBuf};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::client::{Client, LONG_TIMEOUT};
use super::log;
use super::startup::{lacks_confirmed_writes, random_id, stopped_at};
use super::storage::{Folder, Identity, Storage, sync_folders};
use crate::host::store_at;
use crate::live::codec;
use crate::live::frame::Contact;
use crate::live::settings::ClusterInfo;
use crate::raft::configuration::Configuration;
use crate::raft::log::{Log, Prefix};
use crate::raft::server::{Durable, Snapshot};
use crate::raft::{Index, ServerId, Term};
use crate::store::Store;

/// A backup is this line and one [block](codec).
const FIRST_LINE: &[u8] = b"Raftarium backup\n";

#[derive(Serialize, Deserialize)]
struct Backup {
    cluster: ClusterInfo,
    store: Store,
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

/// Makes an empty folder the only server of a new cluster with the data of a backup. Returns what it holds.
///
/// # Errors
/// If the backup is damaged, a setting is invalid, or the folder holds a server.
pub fn restore(file: &Path, id: ServerId, folder: &Path, settings: &str) -> Result<String, String> {
    let backup = fs::read(file).map_err(|error| error.to_string()).and_then(|bytes| decode(&bytes));
    let Backup { mut cluster, store } = backup.map_err(|why| format!("{}: {why}", file.display()))?;
    cluster.settings = format!("{} {settings}", cluster.settings);
    cluster.parse_settings()?;
    create_cluster(&lock_empty(folder)?, id, cluster, &store)
}

/// Does the same with the disk of a stopped server, which it leaves as it is. Also returns the server's name.
///
/// Its whole log is applied, because an entry may have been committed without its knowing.
///
/// # Errors
/// If the old folder holds no readable disk or is in use, or the new one holds a server.
pub fn recover(old: &Path, new: &Path) -> Result<(ServerId, String), String> {
    if !Folder::disk_file(old).exists() {
        return Err(format!("{} holds no server", old.display()));
    }
    let folder = Folder::lock_to_read(old)?;
    if resolve(new).starts_with(&folder.path) {
        return Err(format!("{} is to stay as it is; choose a --dir outside it", old.display()));
    }
    let new = lock_empty(new)?;
    let scratch = tempfile::tempdir_in(&new.path)
        .map_err(|error| format!("the folder {} can't be written to: {error}", new.path.display()))?;
    let storage = Storage::open_copy(&folder, scratch.path())?;
    if lacks_confirmed_writes(&storage, &folder) {
        log(format_args!(
            "Warning: {} lacks writes that it had confirmed. Another survivor may have them.",
            old.display()
        ));
    }
    let stopped_at = stopped_at(&storage, &folder);
    let Storage { identity, disk, .. } = storage;
    let store =
        store_at(&disk, disk.log.last_index()).ok_or("the snapshot can't be read")?.data_at(stopped_at.0);
    let contents = create_cluster(&new, identity.server, identity.cluster, &store)?;
    Ok((
        identity.server,
        format!(
            "{contents}; its log ended at index {} of term {}",
            disk.log.last_index(),
            disk.log.last_term()
        ),
    ))
}

/// Returns the canonical form of a path whose folders need not exist yet.
fn resolve(path: &Path) -> PathBuf {
    std::path::absolute(path).unwrap_or_default().components().fold(PathBuf::new(), |mut path, part| {
        if part == Component::ParentDir {
            path.pop();
        } else {
            path.push(part);
        }
        path.canonicalize().unwrap_or(path)
    })
}

fn lock_empty(folder: &Path) -> Result<Folder, String> {
    let folder = Folder::lock(folder)?;
    if folder.has_disk() {
        return Err(format!("{} holds a server already; choose an empty --dir", folder.path.display()));
    }
    Ok(folder)
}

fn create_cluster(folder: &Folder, id: ServerId, old: ClusterInfo, store: &Store) -> Result<String, String> {
    let mut store = store.data_at(0);
    // A snapshot must cover at least one entry.
    store.apply_nothing(store.applied() + 1, 0);
    let configuration = Arc::new(Configuration { voters: [id].into(), ..Configuration::default() });
    let prefix = Prefix { index: Index(store.applied()), term: Term(1), configuration };
    let snapshot = Some(Arc::new(Snapshot { prefix: prefix.clone(), data: store.to_snapshot().into() }));
    let disk = Durable { current_term: Term(1), voted_for: None, log: Log::after(prefix), snapshot };
    let contacts = [(id, Contact { disk_id: random_id(), ..Contact::default() })].into();
    folder.create_disk(
        &Identity { cluster: ClusterInfo { id: random_id(), ..old }, server: id, contacts },
        disk,
    )?;
    Ok(describe(&store))
}

fn describe(store: &Store) -> String {
    let keys = store.key_count();
    format!("{keys} {} at revision {}", if keys == 1 { "key" } else { "keys" }, store.revision())
}
